package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Stages;
import dev.glomers.runtime.StorageException;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

/** Tests that a node logs what a callback throws, handled or not, and no ordinary failure. */
class CallbackExceptionsTest {
  private static final String BUG = "java.lang.NullPointerException: planted";
  private static final String LINE = "CallbackExceptionsTest.fail(CallbackExceptionsTest.java:";

  record Generate() {}

  record GenerateOk(long id) {}

  record Ts() {}

  record TsOk(long ts) {}

  interface Misspelled {
    record TsOk(long time) {}
  }

  /** Provides a handler with stages that complete in later events. */
  private record Calls(Collaborators node) {
    CompletionStage<TsOk> ok() {
      return node.bus().request("lin-tso", new Ts(), TsOk.class);
    }

    CompletionStage<TsOk> timeout() {
      return node.bus().request("n1", new Ts(), TsOk.class);
    }

    CompletionStage<Optional<Long>> missing() {
      return node.store("lin-kv").read("missing", Long.class);
    }

    CompletionStage<TsOk> bug() {
      return ok().thenApply(reply -> fail());
    }

    CompletionStage<TsOk> failingWith(RuntimeException exception) {
      return ok().thenApply(
              reply -> {
                throw exception;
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

  private static CompletionStage<TsOk> plainBug() {
    return CompletableFuture.completedFuture(0).thenApply(unused -> fail());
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

  static Stream<Named<Consumer<Calls>>> throwing() {
    Function<Throwable, TsOk> fallback = failure -> new TsOk(0);
    return Stream.of(
        code("thenRun", calls -> calls.ok().thenRun(() -> fail())),
        code("chain", calls -> calls.bug().thenCompose(reply -> calls.ok()).thenRun(() -> {})),
        code("inner stage", calls -> calls.ok().thenCompose(reply -> calls.bug())),
        code("complete stage", calls -> NonBlockingFuture.done().thenRun(() -> fail())),
        code("whenComplete", calls -> calls.ok().whenComplete((reply, failure) -> fail())),
        code("only observed", calls -> calls.bug().whenComplete((reply, failure) -> {})),
        code("rethrown", calls -> calls.bug().exceptionally(CallbackExceptionsTest::rethrow)),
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
        code("exceptionally", calls -> calls.bug().thenApply(ok -> ok).exceptionally(fallback)),
        code("retry", calls -> calls.bug().exceptionallyCompose(failure -> calls.ok())),
        code("refusal", calls -> calls.bug().exceptionally(CallbackExceptionsTest::refuse)),
        code(
            "thenCombine",
            calls -> calls.ok().thenCombine(calls.bug(), (a, b) -> a).exceptionally(fallback)),
        code("executor", calls -> calls.ok().thenRunAsync(() -> fail(), Runnable::run)),
        code(
            "delay",
            calls -> calls.node().scheduler().delay(Duration.ofSeconds(1)).thenRun(() -> fail())),
        code("plain future", calls -> calls.ok().thenCompose(ok -> plainBug())),
        code(
            "insist on a plain future",
            calls -> calls.node().store("lin-kv").insist(() -> plainBug())),
        code(
            "plain future after a failure",
            calls ->
                Stages.all(
                    List.of(CompletableFuture.failedStage(new TimeoutException()), plainBug()))),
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
    return Stream.of(
        code("ignored timeout", calls -> calls.timeout().thenRun(() -> fail())),
        code(
            "rethrown timeout",
            calls -> calls.timeout().exceptionally(CallbackExceptionsTest::rethrow)),
        code("refusal", calls -> calls.timeout().exceptionally(CallbackExceptionsTest::refuse)),
        code("error reply", calls -> calls.node().store("lin-kv").cas("k", 1, 2).thenRun(() -> {})),
        code(
            "own error 12",
            calls -> calls.failingWith(new RpcException(ErrorCode.MALFORMED_REQUEST, "refused"))),
        code("full disk", calls -> calls.failingWith(new StorageException.Full("full"))),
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
  @MethodSource("throwing")
  void exceptionIsLoggedOnceWithItsLine(Consumer<Calls> code) {
    assertThat(logAfter(code)).singleElement().asString().startsWith("n0: ").contains(BUG, LINE);
  }

  /** Each of these throws in the code of a library, which a method reference or a lambda calls. */
  static Stream<Named<Consumer<Calls>>> throwingInLibrary() {
    return Stream.of(
        code("thenApply", calls -> calls.missing().thenApply(Optional::orElseThrow)),
        code("thenAccept", calls -> calls.ok().thenAccept(List.<TsOk>of()::add)),
        code("thenCompose", calls -> calls.ok().thenCompose(ok -> null)),
        code("Json.as", calls -> calls.ok().thenRun(() -> Json.of(List.of()).as(TsOk.class))));
  }

  @ParameterizedTest
  @MethodSource("throwingInLibrary")
  void exceptionOfALibraryHasTheLineOfItsCallback(Consumer<Calls> code) {
    assertThat(logAfter(code))
        .singleElement()
        .asString()
        .containsPattern(" at \\S+throwingInLibrary\\S+CallbackExceptionsTest.java:\\d+");
  }

  @Test
  void callbackOfTheRuntimeDoesNotGetTheLineOfItsFirstUse() {
    Consumer<Calls> code =
        calls -> {
          calls.node().store("lin-kv").update("first", Long.class, old -> 1L);
          calls.node().store("lin-kv").update("second", Long.class, Optional::orElseThrow);
        };

    assertThat(logAfter(code)).singleElement().asString().doesNotContain("Test.java");
  }

  @Test
  void replyThatDoesNotFitItsRecordIsLogged() {
    assertThat(
            logAfter(
                calls -> calls.node().bus().request("lin-tso", new Ts(), Misspelled.TsOk.class)))
        .singleElement()
        .asString()
        .contains("does not fit the record TsOk: time: missing");
  }

  @Test
  void onlyTheFirstExceptionOfEachPlaceIsLogged() {
    Consumer<Calls> code =
        calls -> {
          for (String text : List.of("one", "two", "three")) {
            calls.ok().thenRun(() -> Integer.parseInt(text));
            calls.ok().thenRun(() -> Long.parseLong(text));
          }
        };

    assertThat(logAfter(code)).hasSize(2).allMatch(line -> line.contains("\"one\""));
  }

  @Test
  void exceptionThatFailsTheReplyInALaterEventIsAlsoAFailureOfTheHandler() {
    assertThat(logOf(calls -> allOf(calls.bug(), calls.timeout())))
        .satisfiesExactly(
            line -> assertThat(line).contains("callback failed: " + BUG),
            line -> assertThat(line).contains("handler failed: " + BUG));
  }

  @Test
  void delayCompletesAfterItsDuration() {
    List<Duration> times = new ArrayList<>();
    logAfter(
        calls -> {
          Scheduler scheduler = calls.node().scheduler();
          Duration start = scheduler.now();
          scheduler
              .delay(Duration.ofMillis(250))
              .thenRun(() -> times.add(scheduler.now().minus(start)));
        });

    assertThat(times).containsExactly(Duration.ofMillis(250));
  }

  @ParameterizedTest
  @MethodSource("silent")
  void ordinaryFailureIsNotLogged(Consumer<Calls> code) {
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
  void transcriptCountsTheExceptionsOfAllNodes() {
    OfficialTest test = OfficialTest.of("unique-ids").nodeCount(2).rate(10).timeLimit(1).build();
    Transcript transcript = new Transcript();
    Simulation.of(test, CallbackExceptionsTest::failingAfterStart).run(1, transcript);

    assertThat(transcript.errors()).isEmpty();
    assertThat(transcript.exceptions().values())
        .singleElement()
        .satisfies(
            tally -> {
              assertThat(tally.count()).isEqualTo(2);
              assertThat(tally.first().text()).isEqualTo(BUG);
              assertThat(tally.first().frames().get(0)).contains(LINE);
            });
  }
}
