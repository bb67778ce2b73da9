package dev.glomers.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.glomers.Suite;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the real event loop, inbox and writer in a world that a seed draws: slow handlers and
 * timers, stalls of the process, a slow reader of the output, calls from another thread, an error,
 * and the end of the input. The description of each assertion states an invariant. All times are
 * milliseconds.
 */
class EventLoopPropertyTest {
  record Ask(int id) {}

  record AskOk(List<Integer> content) {}

  record Note(List<Integer> content) {}

  record Body(String type, Optional<Integer> inReplyTo, Optional<List<Integer>> content) {}

  record Line(String dest, Body body) {}

  static IntStream seeds() {
    return IntStream.range(0, Suite.choose(60, 100, 500));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void realNodeKeepsItsInvariants(int seed) {
    World world = new World(seed);

    Throwable end = catchThrowable(() -> world.process.run(world, Duration.ofDays(1)));

    assertThat(end).as("an Error ends the node, and nothing else does").isSameAs(world.thrownError);
    if (end == null) {
      assertThat(world.unanswered).as("each reply is written, or logged as withheld").isEmpty();
      assertThat(world.unwrittenNotes).as("no message to a peer is withheld").isEmpty();
    }
  }

  /** Counts for how long one kind of work has been ready without getting a turn. */
  private static final class Starvation {
    int waited;

    void step(boolean isReady, int limit, String kind) {
      waited = isReady ? waited + 1 : 0;
      if (waited > limit) {
        throw new AssertionError(kind + " must get a turn within " + limit + " ms");
      }
    }
  }

  /** Alternates between a time in which something works and a time in which it does not. */
  private record Outages(int up, int down) {
    boolean isUp(int now) {
      return now % (up + down) < up;
    }
  }

  /**
   * A client's request.
   *
   * @param mayDateFrom the earliest send time that a node may assume. It cannot tell a request that
   *     follows a stall closely from a request that has waited through that stall.
   */
  private record Request(int sentAt, int mayDateFrom) {}

  private static final class World implements SteppedProcess.Environment, Challenge {
    private static final int INPUT_DURATION = 20_000;
    private static final int HORIZON = 50_000_000;
    private static final int SLACK = 150;
    private static final int MAX_CATCH_UP = 300;
    private static final Pattern WITHHELD = Pattern.compile("withheld a reply.*\"id\":(\\d+)");

    final SteppedProcess process = new SteppedProcess(this);
    final Map<Integer, Request> unanswered = new HashMap<>();
    final Queue<Integer> unwrittenNotes = new ArrayDeque<>();
    Error thrownError;

    private final SplittableRandom random;
    private final int startTime;
    private final int longestHandler;
    private final int longestTimer;
    private final int requestInterval;
    private final Outages stalls;
    private final Outages reader;
    private final boolean hasWorker;
    private final boolean throwsError;

    private final Starvation messages = new Starvation();
    private final Starvation timers = new Starvation();
    private final Starvation output = new Starvation();
    private final Queue<Integer> timerDueTimes = new PriorityQueue<>();
    private final Queue<Integer> recentRunningTimes = new ArrayDeque<>(List.of(0));
    private final Queue<Runnable> workerTasks = new ArrayDeque<>();
    private int initializedAt = -1;
    private int requestCount;
    private int handledCount;
    private int noteCount;

    World(int seed) {
      random = new SplittableRandom(seed);
      startTime = oneOf(0, 0, 0, random.nextInt(8000));
      longestHandler = oneOf(1, 1, 60, 700, 6000);
      longestTimer = oneOf(1, 1, 120, 900);
      requestInterval = oneOf(50, 500) + longestHandler / 4;
      stalls = new Outages(oneOf(60, 200, 7000), oneOf(0, 0, 350, random.nextInt(7000)));
      reader = new Outages(oneOf(503, 9001), oneOf(0, 0, random.nextInt(7000)));
      hasWorker = random.nextBoolean();
      throwsError = random.nextInt(10) == 0;
      sendFromClient("'type':'init','msg_id':0,'node_id':'n0','node_ids':['n0','n1']");
    }

    private int oneOf(int... choices) {
      return choices[random.nextInt(choices.length)];
    }

    private void sendFromClient(String fields) {
      process.writeInput("{'src':'c1','dest':'n0','body':{" + fields + "}}");
    }

    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(Ask.class, this::handle);
      sendNote();
      process.work(startTime);
      for (int count = random.nextInt(3); count > 0; count--) {
        startRepeatingTimer();
      }
    }

    private void startRepeatingTimer() {
      AtomicBoolean canceled = new AtomicBoolean();
      Runnable task =
          () -> {
            assertThat(canceled).as("a canceled timer does not run").isFalse();
            workInTimer();
          };
      Scheduler.Timer timer = process.scheduler().every(Duration.ofMillis(oneOf(20, 500)), task);
      if (hasWorker && random.nextBoolean()) {
        workerTasks.add(
            () -> {
              timer.cancel();
              canceled.set(true);
            });
      }
    }

    private void workInTimer() {
      timers.waited = 0;
      process.work(1 + random.nextInt(longestTimer));
    }

    private void startTimer(int delay, Runnable action) {
      Integer due = process.millis() + delay;
      timerDueTimes.add(due);
      Runnable task =
          () -> {
            assertThat(process.millis()).as("no timer runs early").isGreaterThanOrEqualTo(due);
            timerDueTimes.remove(due);
            workInTimer();
            action.run();
          };
      process.scheduler().after(Duration.ofMillis(delay), task);
    }

    private CompletionStage<AskOk> handle(Ask ask) {
      assertThat(ask.id()).as("messages are handled in order").isEqualTo(++handledCount);
      messages.waited = 0;
      sendNote();
      process.work(random.nextInt(longestHandler));
      List<Integer> content = new ArrayList<>(List.of(ask.id()));
      CompletableFuture<AskOk> reply = new CompletableFuture<>();
      Runnable answer =
          () -> {
            reply.complete(new AskOk(content));
            content.clear();
          };
      switch (random.nextInt(hasWorker ? 6 : 3)) {
        case 0 -> reply.complete(new AskOk(content));
        case 1 -> startTimer(oneOf(0, 100, random.nextInt(6000)), answer);
        case 2 -> requestInVain(answer);
        case 3 -> workerTasks.add(answer);
        case 4 -> workerTasks.add(() -> startTimer(0, answer));
        default -> workerTasks.add(() -> requestInVain(answer));
      }
      return reply;
    }

    /** Sends a request that times out, and continues in a stage that no handler returns. */
    private void requestInVain(Runnable next) {
      List<Integer> content = nextNoteContent();
      CompletionStage<AskOk> reply = process.bus().request("n1", new Note(content), AskOk.class);
      content.clear();
      reply.exceptionally(
          timeout -> {
            timers.waited = 0;
            next.run();
            if (throwsError) {
              thrownError = new StackOverflowError("planted");
              throw thrownError;
            }
            return null;
          });
    }

    private void sendNote() {
      List<Integer> content = nextNoteContent();
      process.bus().send("n1", new Note(content));
      content.clear();
    }

    private List<Integer> nextNoteContent() {
      unwrittenNotes.add(++noteCount);
      return new ArrayList<>(List.of(noteCount));
    }

    @Override
    public boolean step() {
      int now = process.millis();
      if (now > HORIZON) {
        throw new AssertionError("the node must answer init, and exit after its input has ended");
      }
      if (initializedAt >= 0) {
        stepClients(now);
      }
      if (!stalls.isUp(now)) {
        return false;
      }
      recentRunningTimes.add(now);
      if (recentRunningTimes.size() > MAX_CATCH_UP + SLACK) {
        recentRunningTimes.remove();
      }
      if (initializedAt >= 0 && !workerTasks.isEmpty() && random.nextInt(50) == 0) {
        stepWorker();
      }
      // A stall during a timer counts as that timer's time, and so lengthens the messages' turn.
      int limit =
          2 * longestHandler
              + 3 * longestTimer
              + 2 * Math.min(stalls.up(), stalls.down())
              + 2 * SLACK;
      messages.step(handledCount < requestCount, limit, "messages");
      timers.step(!timerDueTimes.isEmpty() && timerDueTimes.element() <= now, limit, "timers");
      output.step(!unwrittenNotes.isEmpty() && isReadingOutput(), SLACK, "the output");
      return true;
    }

    private void stepClients(int now) {
      if (now > initializedAt + INPUT_DURATION) {
        process.endInput();
      } else if (random.nextInt(requestInterval) == 0) {
        int id = ++requestCount;
        unanswered.put(id, new Request(now, recentRunningTimes.element()));
        sendFromClient("'type':'ask','msg_id':%d,'id':%d".formatted(id, id));
      }
    }

    private void stepWorker() {
      Runnable step =
          () -> {
            if (!unanswered.isEmpty()) {
              sendNote();
            }
            workerTasks.remove().run();
          };
      CompletableFuture.runAsync(step, task -> EventLoop.startDaemon("worker", task)).join();
    }

    @Override
    public boolean isReadingOutput() {
      return reader.isUp(process.millis());
    }

    @Override
    public void onOutput(String text) {
      output.waited = 0;
      Body body = Json.ofTrustedText(text).as(Line.class).body();
      if (body.type().equals("init_ok")) {
        initializedAt = process.millis();
      } else if (body.type().equals("note")) {
        assertThat(body.content())
            .as("messages leave in the order of the calls, with their content of that time")
            .contains(List.of(unwrittenNotes.remove()));
      } else {
        int id = body.inReplyTo().orElseThrow();
        assertThat(body.content()).as("a reply keeps its content").contains(List.of(id));
        assertThat(process.millis() - unanswered.remove(id).sentAt())
            .as("no reply goes to a client that has timed out")
            .isLessThan(5000);
      }
    }

    @Override
    public void onLog(String line) {
      Matcher withheld = WITHHELD.matcher(line);
      if (withheld.find()) {
        Request request = unanswered.remove(Integer.valueOf(withheld.group(1)));
        assertThat(process.millis() - request.mayDateFrom())
            .as("only a reply that may be late is withheld")
            .isGreaterThanOrEqualTo(4500);
      } else {
        assertThat(line).as("nothing else fails").contains("the event loop");
      }
    }
  }
}
