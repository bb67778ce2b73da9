package dev.glomers.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.StorageException;
import dev.glomers.runtime.host.Messenger;
import dev.glomers.runtime.host.Node;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class EventLoopTest {
  private static final String INIT =
      message("'type':'init','msg_id':1,'node_id':'n1','node_ids':['n1']");
  private static final Duration ONE_MINUTE = Duration.ofMinutes(1);
  private static final Challenge PING_CHALLENGE =
      (cluster, on) -> on.request(Ping.class, ping -> new PingOk());

  private final AtomicLong skippedNanos = new AtomicLong();
  private final RealScheduler scheduler =
      new RealScheduler(() -> System.nanoTime() + skippedNanos.get());
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final List<String> initSteps = new CopyOnWriteArrayList<>();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private LongSupplier processStartNanos = System::nanoTime;
  private @Nullable EventLoop loop;

  record Ping() {}

  record PingOk() {}

  private String output() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private static String message(String body) {
    return "{'src':'c1','dest':'n1','body':{%s}}\n".formatted(body).replace('\'', '"');
  }

  private static InputStream input(String... lines) {
    return new ByteArrayInputStream(String.join("", lines).getBytes(StandardCharsets.UTF_8));
  }

  private static String ping(int msgId) {
    return message("'type':'ping','msg_id':" + msgId);
  }

  private Inbox newInbox(InputStream in) {
    return new Inbox(new LineReader(in, 1 << 20), log::add, System::nanoTime, processStartNanos);
  }

  /** Runs the challenge in an event loop on the given streams, until the loop ends. */
  private void run(
      Challenge challenge, InputStream in, OutputStream output, Duration drainTimeout) {
    LineWriter writer = new LineWriter(output, scheduler::now, log::add);
    Node node = new Node(challenge, new Messenger(scheduler, writer), log::add);
    Inbox inbox = newInbox(in);
    EventLoop.startDaemon("reader", inbox::readUntilEnd);
    loop =
        new EventLoop(
            node, scheduler, inbox, writer, log::add, start -> initSteps.add(start.nodeId()));
    loop.run(drainTimeout);
  }

  @Test
  void joinOnAnIncompleteStageIsLoggedEvenIfACallbackSwallowsTheException() {
    run(
        (cluster, on) ->
            on.request(
                Ping.class,
                ping -> {
                  NonBlockingFuture.done().thenRun(() -> new NonBlockingFuture<>().join());
                  return new PingOk();
                }),
        input(INIT, ping(2)),
        out,
        ONE_MINUTE);
    assertThat(log)
        .singleElement()
        .asString()
        .contains("join() at ", "blocks the event loop", "thenCompose");
    assertThat(output()).contains("ping_ok");
  }

  @Test
  void exceptionThatACallbackSwallowsInTheLastEventIsLogged() {
    Runnable fail =
        () -> {
          throw new IllegalStateException("bug");
        };
    run((cluster, on) -> NonBlockingFuture.done().thenRun(fail), input(INIT), out, ONE_MINUTE);
    assertThat(log)
        .singleElement()
        .asString()
        .startsWith("n1: callback failed: java.lang.IllegalStateException: bug at ")
        .contains("(EventLoopTest.java:");
  }

  @Test
  void repeatedExceptionIsLoggedOnceAndCountedAtTheExit() {
    Challenge failing = (cluster, on) -> on.request(Ping.class, ping -> Integer.parseInt("x"));

    run(failing, input(INIT, ping(2), ping(3), ping(4)), out, ONE_MINUTE);

    assertThat(log)
        .satisfiesExactly(
            first -> assertThat(first).startsWith("n1: handler failed: java.lang.NumberFormat"),
            count -> assertThat(count).contains("3 times in all", "(EventLoopTest.java:"));
  }

  @Test
  void errorThatACallbackSwallowsEndsTheLoop() {
    Error error = new StackOverflowError();
    Runnable fail =
        () -> {
          throw error;
        };
    Challenge swallowing = (cluster, on) -> NonBlockingFuture.done().thenRun(fail);
    assertThatThrownBy(() -> run(swallowing, input(INIT), out, ONE_MINUTE)).isSameAs(error);
  }

  @Test
  void errorInAHandlersOwnStageEndsTheLoop() {
    Error error = new StackOverflowError();
    Challenge failing =
        (cluster, on) -> on.request(Ping.class, ping -> CompletableFuture.failedStage(error));
    assertThatThrownBy(() -> run(failing, input(INIT, ping(2)), out, ONE_MINUTE)).isSameAs(error);
  }

  @Test
  void bufferedMessageIsHandledOnTheEventLoopIfAnotherThreadCreatesItsReceiver() {
    List<Thread> handlingThreads = new CopyOnWriteArrayList<>();
    CompletableFuture<String> receiver = new CompletableFuture<>();
    Challenge threaded =
        (cluster, on) -> {
          on.message(
              Ping.class,
              receiver,
              (target, src, ping) -> handlingThreads.add(Thread.currentThread()));
          on.message(
              PingOk.class,
              (src, ok) -> EventLoop.startDaemon("worker", () -> receiver.complete("ready")));
        };
    run(
        threaded,
        input(INIT, message("'type':'ping'"), message("'type':'ping_ok'")),
        out,
        ONE_MINUTE);
    assertThat(handlingThreads).containsExactly(Thread.currentThread());
  }

  @Test
  void bufferedMessageFailsWithItsReceiver() {
    CompletableFuture<String> receiver = new CompletableFuture<>();
    Challenge failing =
        (cluster, on) -> {
          on.message(Ping.class, receiver, (target, src, ping) -> {});
          on.message(
              PingOk.class, (src, ok) -> receiver.completeExceptionally(new IOException("lost")));
        };
    run(
        failing,
        input(INIT, message("'type':'ping'"), message("'type':'ping_ok'")),
        out,
        ONE_MINUTE);
    assertThat(log).singleElement().asString().contains("handler failed", "lost");
  }

  @Test
  void loopWaitsForAnExitTask() {
    Challenge saving =
        (cluster, on) ->
            on.beforeExit("save", () -> delayedReply().thenRun(() -> log.add("saved")));
    run(saving, input(INIT), out, ONE_MINUTE);
    assertThat(log).containsExactly("saved");
  }

  @Test
  void exitTaskThatOutlastsTheDrainTimeoutIsLogged() {
    run(
        (cluster, on) -> on.beforeExit("save", CompletableFuture::new),
        input(INIT),
        out,
        Duration.ZERO);
    assertThat(log).containsExactly("n1: exits before it could save");
  }

  @Test
  void eventThatOutlastsSeveralSamplesIsLoggedOnce() {
    run(
        (cluster, on) -> {
          Monitor monitor = Objects.requireNonNull(loop).newMonitor();
          for (long nanos = 0; nanos < ONE_MINUTE.toNanos(); ) {
            nanos += monitor.runOnce();
          }
        },
        input(INIT),
        out,
        ONE_MINUTE);
    assertThat(log).singleElement().asString().contains("has occupied the event loop");
  }

  @Test
  void loopRepliesToEveryRequestBeforeItExitsAtTheEndOfInput() {
    StringBuilder pings = new StringBuilder();
    for (int i = 2; i < 5_000; i++) {
      pings.append(ping(i));
    }
    run(PING_CHALLENGE, input(INIT, pings.toString()), out, ONE_MINUTE);
    assertThat(output().lines()).hasSize(4_999);
    assertThat(log).isEmpty();
  }

  @Test
  void slowFirstStartDoesNotMakeRequestsCountAsTimedOut() {
    processStartNanos = () -> System.nanoTime() - ONE_MINUTE.toNanos();
    run(PING_CHALLENGE, input(INIT, ping(2), ping(3)), out, ONE_MINUTE);
    assertThat(output().lines()).hasSize(3);
  }

  @Test
  void replyIsWithheldIfItsRequestMayHaveWaitedThroughASlowRestart() {
    processStartNanos = () -> System.nanoTime() - Duration.ofSeconds(5).toNanos();
    run(PING_CHALLENGE, input(initWithId(700), ping(2)), out, ONE_MINUTE);
    assertThat(output().lines()).singleElement().asString().contains("init_ok");
    assertThat(log).singleElement().asString().contains("withheld a reply");
  }

  @Test
  void requestsBehindAFullPipeHaveWaitedThroughASlowRestartToo() {
    InputStream twoBatches =
        new SequenceInputStream(input(initWithId(700), ping(2)), input(ping(3)));
    long sixSecondsAgo = -Duration.ofSeconds(6).toNanos();
    Inbox inbox =
        new Inbox(new LineReader(twoBatches, 1 << 20), log::add, () -> 0, () -> sixSecondsAgo);
    inbox.readUntilEnd();
    assertThat(List.of(inbox.poll(), inbox.poll()))
        .allMatch(batch -> batch.arrivalNanos() == sixSecondsAgo);
  }

  @Test
  void deadlineOfARestartsInitCountsFromTheStartOfTheProcess() {
    processStartNanos = () -> System.nanoTime() - ONE_MINUTE.toNanos();
    run(PING_CHALLENGE, input(initWithId(700)), out, ONE_MINUTE);
    assertThat(output()).isEmpty();
    assertThat(log).singleElement().asString().contains("withheld a reply", "init");
  }

  @Test
  void initCallbackRunsOnceAndBeforeTheChallengeStarts() {
    Challenge recording = (cluster, on) -> initSteps.add("started");
    run(recording, input(initWithId(0), initWithId(1)), out, ONE_MINUTE);
    assertThat(initSteps).containsExactly("n1", "started");
  }

  /**
   * Returns an init line with the envelope id that Maelstrom adds. A low id signals a new test, and
   * a high id signals a restart.
   */
  private static String initWithId(int id) {
    return "{\"id\":" + id + "," + INIT.substring(1);
  }

  @Test
  void loopFinishesPendingRequestsAfterTheInputEnds() {
    run(
        (cluster, on) -> on.request(Ping.class, ping -> delayedReply()),
        input(INIT, ping(2), ping(3)),
        out,
        ONE_MINUTE);
    assertThat(output()).contains("\"in_reply_to\":2", "\"in_reply_to\":3");
  }

  private CompletionStage<PingOk> delayedReply() {
    CompletableFuture<PingOk> reply = new CompletableFuture<>();
    scheduler.after(Duration.ofMillis(1), () -> reply.complete(new PingOk()));
    return reply.minimalCompletionStage();
  }

  @Test
  void loopAbandonsAPendingRequestAfterTheDrainTimeout() {
    run(
        (cluster, on) -> on.request(Ping.class, ping -> new CompletableFuture<PingOk>()),
        input(INIT, ping(2)),
        out,
        Duration.ofMillis(1));
    assertThat(output().lines()).hasSize(1);
    assertThat(log).singleElement().asString().contains("exits before", "1 of its messages");
  }

  @Test
  void repliesAreFlushedWhileTheInputIsStillOpen() throws IOException, InterruptedException {
    PipedOutputStream stdin = new PipedOutputStream();
    PipedInputStream in = new PipedInputStream(stdin);
    PipedOutputStream nodeOutput = new PipedOutputStream();
    BufferedReader stdout =
        new BufferedReader(
            new InputStreamReader(new PipedInputStream(nodeOutput), StandardCharsets.UTF_8));
    Thread loop = new Thread(() -> run(PING_CHALLENGE, in, nodeOutput, ONE_MINUTE));
    loop.start();

    stdin.write(INIT.getBytes(StandardCharsets.UTF_8));
    stdin.flush();
    assertThat(stdout.readLine()).contains("init_ok");
    stdin.write(ping(2).getBytes(StandardCharsets.UTF_8));
    stdin.flush();
    assertThat(stdout.readLine()).contains("ping_ok");
    stdin.close();
    loop.join();
  }

  @Test
  void loopExitsSilentlyWhenTheOutputPipeIsBroken() throws IOException {
    try (PipedOutputStream stdin = new PipedOutputStream();
        InputStream in = new PipedInputStream(stdin)) {
      stdin.write(INIT.getBytes(StandardCharsets.UTF_8));
      stdin.flush();
      OutputStream closed =
          new OutputStream() {
            @Override
            public void write(int b) throws IOException {
              throw new IOException("Broken pipe");
            }
          };
      // The loop must return although its input is still open.
      run(PING_CHALLENGE, in, closed, ONE_MINUTE);
    }
    assertThat(log).isEmpty();
  }

  @Test
  void exceptionInATimerIsLoggedAndLaterTimersStillRun() {
    CompletableFuture<PingOk> reply = new CompletableFuture<>();
    run(
        (cluster, on) -> {
          on.request(Ping.class, ping -> reply);
          scheduler.after(
              Duration.ZERO,
              () -> {
                throw new IllegalStateException("bug");
              });
          scheduler.after(Duration.ofMillis(1), () -> reply.complete(new PingOk()));
        },
        input(INIT, ping(2)),
        out,
        ONE_MINUTE);
    assertThat(log)
        .singleElement()
        .asString()
        .startsWith("n1: timer failed: java.lang.IllegalStateException: bug at ")
        .contains("(EventLoopTest.java:");
    assertThat(output()).contains("ping_ok");
  }

  @Test
  void taskPostedByAnotherThreadRunsWithoutFurtherInput() throws IOException {
    PipedOutputStream stdin = new PipedOutputStream();
    CompletableFuture<PingOk> reply = new CompletableFuture<>();
    run(
        (cluster, on) -> {
          on.request(Ping.class, ping -> reply);
          EventLoop.startDaemon(
              "other",
              () ->
                  scheduler.after(
                      Duration.ZERO,
                      () -> {
                        reply.complete(new PingOk());
                        close(stdin);
                      }));
        },
        openInput(stdin, INIT, ping(2)),
        out,
        ONE_MINUTE);
    assertThat(output()).contains("ping_ok");
  }

  /** Returns a stream that yields the lines and then stays open until the pipe is closed. */
  private static InputStream openInput(PipedOutputStream stdin, String... lines)
      throws IOException {
    InputStream in = new PipedInputStream(stdin);
    stdin.write(String.join("", lines).getBytes(StandardCharsets.UTF_8));
    stdin.flush();
    return in;
  }

  private static void close(PipedOutputStream stdin) {
    try {
      stdin.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void storageFailureEndsTheLoopWithoutAnsweringPendingRequests() throws IOException {
    InputStream in = openInput(new PipedOutputStream(), INIT, ping(2));
    CompletableFuture<PingOk> reply = new CompletableFuture<>();
    assertThatThrownBy(
            () ->
                run(
                    (cluster, on) -> {
                      on.request(Ping.class, ping -> reply);
                      scheduler.after(
                          Duration.ZERO,
                          () -> {
                            throw new StorageException("the journal is lost");
                          });
                    },
                    in,
                    out,
                    ONE_MINUTE))
        .hasMessage("the journal is lost");
    assertThat(output()).doesNotContain("ping_ok");
  }

  @Test
  void readErrorIsLoggedAndEndsTheLoop() {
    InputStream broken =
        new InputStream() {
          @Override
          public int read() throws IOException {
            throw new IOException("Input/output error");
          }

          @Override
          public int read(byte[] block, int offset, int length) throws IOException {
            return read();
          }
        };
    run(PING_CHALLENGE, broken, out, ONE_MINUTE);
    assertThat(log).containsExactly("cannot read: java.io.IOException: Input/output error");
  }

  @Test
  void malformedLinesAreLoggedAndLaterRequestsAreStillServed() {
    run(PING_CHALLENGE, input("garbage\n", INIT, "\n", "{}\n", ping(2)), out, ONE_MINUTE);
    assertThat(output().lines()).hasSize(2);
    assertThat(log).hasSize(3);
  }

  @Test
  void messageBehindOneSlowHandlerIsHandledBeforeATimeout() {
    List<String> events = new ArrayList<>();
    Challenge slow =
        (cluster, on) -> {
          on.message(PingOk.class, (src, ok) -> events.add("message"));
          scheduler.after(Duration.ofSeconds(1), () -> events.add("timeout"));
          skippedNanos.addAndGet(Duration.ofSeconds(2).toNanos());
        };
    run(slow, input(INIT, message("'type':'ping_ok'")), out, ONE_MINUTE);
    assertThat(events).containsExactly("message", "timeout");
  }

  @Test
  void failedExitTaskIsLoggedWithItsCauseAndNotAwaited() {
    CompletionStage<?> failed = CompletableFuture.failedStage(new IOException("no space"));
    run((cluster, on) -> on.beforeExit("save", () -> failed), input(INIT), out, ONE_MINUTE);
    assertThat(log).last().asString().contains("exits before it could save", "no space");
  }
}
