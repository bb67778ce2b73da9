package dev.glomers.check.ladder;

import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.RecordedRun;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.session.nodes.Budget;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.world.StormGuard;
import dev.glomers.simulation.world.Violation;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A small, slow run of nodes that have flooded each other, which shows whether their traffic is
 * bounded. Without latency, even a single message that circulates stops the virtual clock.
 *
 * <p>The <i>depth</i> of a message is the length of the chain of messages that caused it. A deep
 * message is part of a loop, whereas heavy but finite traffic stays shallow.
 */
final class StormProbe {
  private static final int LATENCY_MILLIS = 50;

  /**
   * Makes the nodes react at different times. If all computed a huge wave at once, the storm guard
   * would end the run before any of them had sent its share.
   */
  private static final int JITTER_MILLIS = 10;

  private static final double RATE = 10;
  private static final int SHORT_SECONDS = 2;
  private static final int LONG_SECONDS = 8;

  /** A correct node would have to send thousands of messages for each operation to reach this. */
  private static final int MAX_MESSAGES_PER_SECOND = 30_000;

  /** A value reaches 25 nodes in fewer hops than this, even along a line. */
  private static final int LOOP_DEPTH = 40;

  /** A message of this depth comes neither from a timer, nor is it the reply to such a message. */
  private static final int FORWARDED_DEPTH = 3;

  /** A node reacts to a message within this time, even if the simulator stalls it. */
  private static final long REACTION_NANOS = TimeUnit.MILLISECONDS.toNanos(LATENCY_MILLIS / 2);

  /** Only the first messages of beans get source lines, because stack traces are slow. */
  private static final int DETAILED_MESSAGES = 5000;

  private static final int SHOWN_MESSAGES = 8;

  /** Timers that double pile up to a million within far fewer events than this. */
  private static final int MAX_EVENTS_UNTIL_PILE_UP = 5_000_000;

  /** Timers that double only every ten seconds pile up to a million within this time. */
  private static final double SECONDS_UNTIL_PILE_UP = 200;

  final OfficialTest test;
  final Transcript transcript = new Transcript();
  private final Simulation simulation;
  private final BeanGuard guard = new BeanGuard();
  private final RecordedRun recorded;

  private final Map<RecordedMessage, RecordedMessage> causes;

  /** The depth of each message, by its ID. */
  private final int[] depths;

  /** The first messages of a loop, beginning with the message that started the loop. */
  private record Loop(String summary, List<Long> messageIds) implements Evidence {
    @Override
    public List<Operation> operations() {
      return List.of();
    }
  }

  /** Ends a run of beans that has too many messages in one second. Timers do not count. */
  private static final class BeanGuard implements Trace {
    private long second;
    private int messagesInSecond;
    private int handledEvents;

    @Override
    public void sent(long timeNanos, Packet packet) {
      if (TimeUnit.NANOSECONDS.toSeconds(timeNanos) != second) {
        second = TimeUnit.NANOSECONDS.toSeconds(timeNanos);
        messagesInSecond = 0;
      }
      messagesInSecond += packet.involvesClient() ? 0 : 1;
    }

    /** This method runs after a bean's handler, so the bean cannot catch the exception. */
    @Override
    public void handled(long timeNanos, String node, Supplier<Map<String, Object>> state) {
      handledEvents++;
      if (messagesInSecond > MAX_MESSAGES_PER_SECOND) {
        throw new Violation(CommonAnomalies.STORM.toAnomaly(new Evidence.Text("a flood")));
      }
    }
  }

  private StormProbe(Simulation stormy, long seed, int seconds) {
    test = slowedDown(stormy.test(), seconds).build();
    simulation = stormy.testing(test).withDetailsOnlyAt(this::canAffordStackTracesAt);
    recorded = new RecordedRun(simulation.run(seed, Trace.all(transcript, guard)), transcript);
    causes = guessCauses(recorded.messages());
    depths = new int[recorded.messages().size()];
    for (RecordedMessage message : recorded.messages()) {
      recorded.causeOf(message).ifPresent(known -> causes.put(message, known));
      int depthOfCause = Optional.ofNullable(causes.get(message)).map(this::depthOf).orElse(0);
      depths[(int) message.id()] = message.isBetweenServers() ? depthOfCause + 1 : 0;
    }
  }

  private static OfficialTest.Builder slowedDown(OfficialTest original, int seconds) {
    return original
        .but()
        .latency(LATENCY_MILLIS)
        .with(TestOption.JITTER, JITTER_MILLIS)
        .rate(Math.min(RATE, original.rate()))
        .timeLimit(seconds);
  }

  /**
   * Runs beans without a limit on the events in each second, and returns that run if their timers
   * multiply until a million events are waiting. Timers that only fire often never pile up.
   */
  static Optional<Run> findMultiplyingTimers(Simulation stormy, long seed) {
    Trace endAfterMaxEvents =
        new Trace() {
          private int events;

          @Override
          public void handled(long timeNanos, String node, Supplier<Map<String, Object>> state) {
            if (++events > MAX_EVENTS_UNTIL_PILE_UP) {
              throw new Violation(CommonAnomalies.STORM.toAnomaly(new Evidence.Text("a flood")));
            }
          }
        };
    OfficialTest patient =
        slowedDown(stormy.test(), SHORT_SECONDS)
            .with(TestOption.RECOVERY, SECONDS_UNTIL_PILE_UP)
            .build();
    return Optional.of(stormy.testing(patient).run(seed, endAfterMaxEvents))
        .filter(run -> run.anomalies().stream().anyMatch(StormGuard::isPileUpByTimers));
  }

  /**
   * A bean's timers take stack traces too. Beans therefore get stack traces only while their timers
   * and messages together average at most {@link #MAX_MESSAGES_PER_SECOND}.
   */
  private boolean canAffordStackTracesAt(long timeNanos) {
    long maxEvents = MAX_MESSAGES_PER_SECOND * (TimeUnit.NANOSECONDS.toSeconds(timeNanos) + 1);
    return transcript.messages().size() < DETAILED_MESSAGES && guard.handledEvents <= maxEvents;
  }

  /**
   * Ties each message to the request that had just reached its sender, because neither Rust nor a
   * goroutine that works off a queue reports causes. If a message has ever been sent without such a
   * request, a timer sends its type, and no message of that type gets a cause.
   */
  private static Map<RecordedMessage, RecordedMessage> guessCauses(List<RecordedMessage> messages) {
    Queue<RecordedMessage> arrivals = new PriorityQueue<>(RecordedMessage.BY_ARRIVAL);
    messages.stream().filter(message -> message.inReplyTo() == null).forEach(arrivals::add);
    Map<String, RecordedMessage> latestByReceiver = new HashMap<>();
    Map<RecordedMessage, RecordedMessage> guesses = new HashMap<>();
    Set<String> typesOfTimers = new HashSet<>();
    for (RecordedMessage message : messages) {
      while (!arrivals.isEmpty() && arrivals.element().arrivedBefore(message)) {
        latestByReceiver.put(arrivals.element().dest(), arrivals.remove());
      }
      RecordedMessage latest = latestByReceiver.get(message.src());
      if (latest != null && message.sentNanos() - latest.arrivedNanos() < REACTION_NANOS) {
        guesses.put(message, latest);
      } else if (message.isBetweenServers()) {
        typesOfTimers.add(message.type());
      }
    }
    guesses.keySet().removeIf(message -> typesOfTimers.contains(message.type()));
    return guesses;
  }

  static boolean endedInStorm(Run run) {
    return run.anomalies().stream().anyMatch(CommonAnomalies.STORM::matches);
  }

  /** Probes the nodes of a simulation that has ended in a storm. */
  static StormProbe run(Simulation stormy, boolean runsBeans, long seed) {
    // The simulator's limit counts a bean's timers too, so the BeanGuard limits a bean's messages.
    // If beans exceed even their storm limit, the probe ends early and may find nothing.
    int limit = runsBeans ? Budget.OF_BEANS.stormLimit() : MAX_MESSAGES_PER_SECOND;
    return new StormProbe(stormy.limitingEventsPerSecond(limit), seed, SHORT_SECONDS);
  }

  /**
   * Returns whether too many messages, and not the timers of beans, have ended this probe's run.
   */
  private boolean endedInFlood() {
    // A module reports no handled events, and the simulator's limit counts only its messages.
    return guard.messagesInSecond > MAX_MESSAGES_PER_SECOND
        || (guard.handledEvents == 0 && endedInStorm(recorded.run()));
  }

  /**
   * Returns this probe's run with the anomaly {@link CommonAnomalies#STORM}, if the traffic grows
   * without bound. Either the messages multiply, or more requests leave more loops behind.
   */
  Optional<Run> findUnboundedGrowth() {
    Run run = recorded.run();
    String growth;
    if (endedInFlood()) {
      // Heavy traffic from timers is bounded, even if a few other messages are forwarded.
      if (2 * countMessagesAtEnd(FORWARDED_DEPTH) < countMessagesAtEnd(/* minDepth= */ 1)) {
        return Optional.empty();
      }
      growth =
          "the messages multiply, to more than %,d in one second"
              .formatted(MAX_MESSAGES_PER_SECOND);
    } else {
      long few = countMessagesAtEnd(LOOP_DEPTH);
      if (few == 0) {
        return Optional.empty();
      }
      StormProbe longer = new StormProbe(simulation, run.seed(), LONG_SECONDS);
      if (!longer.endedInFlood() && longer.countMessagesAtEnd(LOOP_DEPTH) < 2 * few) {
        return Optional.empty();
      }
      growth = "further requests start further loops";
    }
    Evidence loop = describeDeepestChain("the nodes pass messages on without end, and " + growth);
    return Optional.of(run.without(anomaly -> true).with(CommonAnomalies.STORM.toAnomaly(loop)));
  }

  /** Returns this probe's run with the weakness {@code busy-loop}, if the run has a loop. */
  Optional<Run> findBusyLoop() {
    if (depthOf(deepestMessage()) < LOOP_DEPTH) {
      return Optional.empty();
    }
    Evidence loop =
        describeDeepestChain("the nodes answer each message with another, without a pause");
    return Optional.of(
        recorded.run().without(anomaly -> true).with(CommonAnomalies.BUSY_LOOP.toAnomaly(loop)));
  }

  /** Returns the number of messages of at least some depth in the last second of the run. */
  private long countMessagesAtEnd(int minDepth) {
    List<RecordedMessage> messages = recorded.messages();
    long fromNanos = messages.get(messages.size() - 1).sentNanos() - TimeUnit.SECONDS.toNanos(1);
    return messages.stream()
        .filter(message -> message.sentNanos() > fromNanos && depthOf(message) >= minDepth)
        .count();
  }

  private Evidence describeDeepestChain(String summary) {
    Stream<RecordedMessage> chain = Stream.iterate(deepestMessage(), Objects::nonNull, causes::get);
    return new Loop(
        summary, chain.map(RecordedMessage::id).sorted().limit(SHOWN_MESSAGES).toList());
  }

  private RecordedMessage deepestMessage() {
    return Collections.max(recorded.messages(), Comparator.comparingInt(this::depthOf));
  }

  private int depthOf(RecordedMessage message) {
    return depths[(int) message.id()];
  }
}
