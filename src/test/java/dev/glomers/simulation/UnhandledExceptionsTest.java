package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Stages;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a node logs each unhandled exception of a callback once, and no other failure. */
class UnhandledExceptionsTest {
  private static final String BUG = "java.lang.NullPointerException: planted";
  private static final String LINE = "UnhandledExceptionsTest.fail(UnhandledExceptionsTest.java:";

  record Generate() {}

  record GenerateOk(long id) {}

  record Ts() {}

  record TsOk(long ts) {}

  /** Provides a handler with stages that complete in later events. */
  private record Calls(Collaborators node) {
    CompletionStage<TsOk> ok() {
      return node.bus().request("lin-tso", new Ts(), TsOk.class);
    }

    CompletionStage<TsOk> timeout() {
      return node.bus().request("n1", new Ts(), TsOk.class);
    }

    CompletionStage<TsOk> bug() {
      return ok().thenApply(reply -> fail());
    }

    /** Fails with an exception that a correct node may use to ask for a retry. */
    CompletionStage<TsOk> conflict() {
      return ok().thenApply(
              reply -> {
                throw new IllegalStateException("conflict");
              });
    }

    CompletionStage<Integer> failingOnce() {
      AtomicInteger attempts = new AtomicInteger();
      return node.store("lin-kv")
          .insist(() -> ok().thenApply(reply -> attempts.incrementAndGet() > 1 ? 1 : fail()));
    }

    <T> CompletionStage<T> withoutRetry(CompletionStage<T> stage) {
      return node.store("lin-kv").repeat(() -> stage, error -> false);
    }
  }

  @SuppressWarnings("TypeParameterUnusedInFormals") // It takes the place of any callback's result.
  private static <T> T fail() {
    throw new NullPointerException("planted");
  }

  private static TsOk refuse(Throwable ignored) {
    throw new RpcException(ErrorCode.ABORT, "refused");
  }

  private static TsOk rethrow(Throwable failure) {
    throw RpcException.from(failure);
  }

  private static CompletionStage<Void> allOf(CompletionStage<?> first, CompletionStage<?> second) {
    return CompletableFuture.allOf(first.toCompletableFuture(), second.toCompletableFuture());
  }

  private static Named<Consumer<Calls>> code(String name, Consumer<Calls> code) {
    return named(name, code);
  }

  static Stream<Named<Consumer<Calls>>> unhandled() {
    return Stream.of(
        code("thenRun", calls -> calls.ok().thenRun(() -> fail())),
        code("chain", calls -> calls.bug().thenCompose(reply -> calls.ok()).thenRun(() -> {})),
        code("inner stage", calls -> calls.ok().thenCompose(reply -> calls.bug())),
        code("complete stage", calls -> NonBlockingFuture.done().thenRun(() -> fail())),
        code("whenComplete", calls -> calls.ok().whenComplete((reply, failure) -> fail())),
        code("only observed", calls -> calls.bug().whenComplete((reply, failure) -> {})),
        code("rethrown", calls -> calls.bug().exceptionally(UnhandledExceptionsTest::rethrow)),
        code(
            "passed on", calls -> calls.bug().exceptionallyCompose(CompletableFuture::failedStage)),
        code("timeout, handle", calls -> calls.timeout().handle((reply, failure) -> fail())),
        code("timeout, exceptionally", calls -> calls.timeout().exceptionally(failure -> fail())),
        code("timeout, whenComplete", calls -> calls.timeout().whenComplete((ok, error) -> fail())),
        code("store", calls -> calls.node().store("lin-kv").write("k", 1).thenRun(() -> fail())),
        code("insist", Calls::failingOnce),
        code("repeat", calls -> calls.withoutRetry(calls.bug())),
        code("Stages.all", calls -> Stages.all(List.of(calls.ok(), calls.bug()))),
        code(
            "Stages.all has failed before",
            calls ->
                Stages.all(List.of(calls.timeout(), calls.timeout().handle((a, b) -> fail())))),
        code("allOf", calls -> allOf(calls.ok(), calls.bug())),
        code("timer", calls -> calls.node().scheduler().after(Duration.ZERO, () -> fail())),
        code(
            "fork",
            calls -> {
              CompletionStage<TsOk> shared = calls.bug();
              shared.thenRun(() -> {});
              shared.thenRun(() -> {});
            }));
  }

  static Stream<Named<Consumer<Calls>>> silent() {
    Function<Throwable, TsOk> fallback = failure -> new TsOk(0);
    return Stream.of(
        code("ignored timeout", calls -> calls.timeout().thenRun(() -> fail())),
        code(
            "rethrown timeout",
            calls -> calls.timeout().exceptionally(UnhandledExceptionsTest::rethrow)),
        code("exceptionally", calls -> calls.bug().thenApply(ok -> ok).exceptionally(fallback)),
        code("observed", calls -> calls.bug().whenComplete((a, b) -> {}).exceptionally(fallback)),
        code("retry", calls -> calls.bug().exceptionallyCompose(failure -> calls.ok())),
        code("refusal", calls -> calls.bug().exceptionally(UnhandledExceptionsTest::refuse)),
        code(
            "inner stage",
            calls -> calls.ok().thenCompose(ok -> calls.bug()).exceptionally(fallback)),
        code(
            "failed retry",
            calls ->
                calls.timeout().exceptionallyCompose(e -> calls.bug()).exceptionally(fallback)),
        code(
            "complete stage",
            calls ->
                NonBlockingFuture.done().<TsOk>thenApply(ok -> fail()).exceptionally(fallback)),
        code("repeat", calls -> calls.withoutRetry(calls.bug()).exceptionally(fallback)),
        code("Stages.all", calls -> Stages.all(List.of(calls.bug())).handle((ok, failure) -> 0)),
        code("retry by whenComplete", calls -> calls.conflict().whenComplete((ok, error) -> {})),
        code("allOf", calls -> allOf(calls.ok(), calls.conflict()).exceptionally(error -> null)),
        code(
            "thenCombine",
            calls -> calls.ok().thenCombine(calls.conflict(), (a, b) -> a).exceptionally(fallback)),
        code(
            "chain from a plain future",
            calls ->
                CompletableFuture.completedFuture(0)
                    .thenCompose(unused -> calls.conflict())
                    .exceptionally(fallback)),
        code(
            "own timeout",
            calls ->
                calls.ok().toCompletableFuture().completeExceptionally(new TimeoutException())),
        code(
            "failure after the result",
            calls ->
                NonBlockingFuture.done()
                    .toCompletableFuture()
                    .completeExceptionally(new IllegalStateException("too late"))),
        code(
            "canceled", calls -> calls.ok().thenRun(() -> {}).toCompletableFuture().cancel(false)));
  }

  static Stream<Named<Function<Calls, CompletionStage<?>>>> returned() {
    return Stream.of(
        named("stage", Calls::bug),
        named("allOf, which fails later", calls -> allOf(calls.bug(), calls.timeout())),
        named(
            "fork",
            calls -> {
              CompletionStage<TsOk> shared = calls.bug();
              shared.thenRun(() -> {});
              return shared;
            }));
  }

  /** Returns the log of a node whose peer is unreachable, after one request to a handler. */
  private static List<String> logOf(Function<Calls, ?> handler) {
    TestCluster<Challenge> cluster =
        new TestCluster<>(
            2,
            node ->
                (members, on) ->
                    on.request(Generate.class, request -> handler.apply(new Calls(node))));
    cluster.cut(0, 1);
    cluster.request(0, new Generate());
    cluster.run(Duration.ofSeconds(30));
    return cluster.logged();
  }

  private static List<String> logAfter(Consumer<Calls> code) {
    return logOf(
        calls -> {
          code.accept(calls);
          return new GenerateOk(1);
        });
  }

  @ParameterizedTest
  @MethodSource("unhandled")
  void unhandledExceptionIsLoggedOnceWithItsLine(Consumer<Calls> code) {
    assertThat(logAfter(code)).singleElement().asString().startsWith("n0: ").contains(BUG, LINE);
  }

  @Test
  void ownExceptionThatNothingReceivesIsLogged() {
    assertThat(logAfter(Calls::conflict)).singleElement().asString().contains("conflict");
  }

  @Test
  void ownExceptionInTheActionOfWhenCompleteIsLogged() {
    Consumer<Calls> code =
        calls ->
            calls
                .ok()
                .whenComplete(
                    (reply, failure) -> {
                      throw new IllegalStateException("in the action");
                    });

    assertThat(logAfter(code)).singleElement().asString().contains("in the action");
  }

  @ParameterizedTest
  @MethodSource("silent")
  void handledExceptionOrOrdinaryFailureIsNotLogged(Consumer<Calls> code) {
    assertThat(logAfter(code)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("returned")
  void exceptionInAHandlersStageIsLoggedOnce(Function<Calls, CompletionStage<?>> handler) {
    assertThat(logOf(handler)).singleElement().asString().contains(BUG, LINE);
  }

  private static Challenge failingAfterStart(Collaborators node) {
    return (cluster, on) -> {
      on.request(Generate.class, request -> new GenerateOk(node.scheduler().random().nextLong()));
      new Calls(node).bug();
    };
  }

  @Test
  void transcriptHasEachExceptionWithItsNodeAndItsLine() {
    OfficialTest test = OfficialTest.of("unique-ids").nodeCount(2).rate(10).timeLimit(1).build();
    Transcript transcript = new Transcript();
    Simulation.of(test, UnhandledExceptionsTest::failingAfterStart).run(1, transcript);
    assertThat(transcript.errors())
        .allMatch(error -> error.text().equals(BUG) && error.frames().get(0).contains(LINE))
        .extracting(Transcript.LogEntry::node)
        .containsExactlyInAnyOrder("n0", "n1");
  }
}
