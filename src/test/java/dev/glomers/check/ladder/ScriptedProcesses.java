package dev.glomers.check.ladder;

import dev.glomers.guest.process.StderrFilter;
import dev.glomers.part.OfficialTest;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.session.TestRunner;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Broadcast nodes that a check takes for real processes, although they run in virtual time. A
 * script chooses their behavior for each run, so a repetition can differ from the run that it
 * repeats.
 */
final class ScriptedProcesses implements NodesUnderTest.Real {
  /** What the nodes do in one run. Late nodes leave a request unanswered, as starved ones would. */
  enum Behavior {
    CORRECT,
    LATE,
    LOSES_A_VALUE,
    LOSES_A_VALUE_WHILE_LATE,
    INVENTS_A_VALUE,
    INVENTS_A_VALUE_WHILE_LATE;

    boolean losesValue() {
      return this == LOSES_A_VALUE || this == LOSES_A_VALUE_WHILE_LATE;
    }

    boolean inventsValue() {
      return this == INVENTS_A_VALUE || this == INVENTS_A_VALUE_WHILE_LATE;
    }

    boolean isLate() {
      return this == LATE || this == LOSES_A_VALUE_WHILE_LATE || this == INVENTS_A_VALUE_WHILE_LATE;
    }
  }

  /**
   * A run that is about to start.
   *
   * @param number counts the runs of the same test and seed, from 1
   * @param isAlone whether the check has stopped its other runs for this one
   */
  record Attempt(OfficialTest test, long seed, int number, boolean isAlone) {
    @Override
    public String toString() {
      return "run %d of %s with seed %d".formatted(number, test.options(), seed);
    }
  }

  /** A run that has reached its end. */
  record Finished(Attempt attempt, Behavior behavior, boolean hadFullRecovery) {}

  private static final double MAX_RATE = 20;

  private final Function<Attempt, Behavior> script;

  /** A run that is alone takes place on the thread of the check. */
  private final Thread threadOfCheck = Thread.currentThread();

  private final Map<List<Object>, Integer> attemptCounts = new ConcurrentHashMap<>();
  private final Queue<Finished> finished = new ConcurrentLinkedQueue<>();

  ScriptedProcesses(Function<Attempt, Behavior> script) {
    this.script = script;
  }

  List<Finished> finishedRuns() {
    return List.copyOf(finished);
  }

  @Override
  public TestRunner runner(UnaryOperator<Simulation> adjustment, StderrFilter stderr) {
    return (test, seed, trace) -> {
      int number = attemptCounts.merge(List.of(test.options(), seed), 1, Integer::sum);
      Attempt attempt =
          new Attempt(test, seed, number, Thread.currentThread().equals(threadOfCheck));
      Behavior behavior = script.apply(attempt);
      Phases phases = new Phases();
      OfficialTest cheaper = test.but().rate(Math.min(test.rate(), MAX_RATE)).build();
      Run run =
          adjustment
              .apply(Simulation.of(cheaper, node -> new Node(node, behavior, phases)))
              .run(seed, Trace.all(trace, phases));
      finished.add(new Finished(attempt, behavior, phases.hadFullRecovery));
      return run;
    };
  }

  @Override
  public Optional<String> buildHash() {
    return Optional.empty();
  }

  /** Notices when the recovery of a run has ended, and how long it has lasted. */
  private static final class Phases implements Trace {
    private long recoveryStartNanos = -1;
    private boolean hasRecovered;
    private boolean hadFullRecovery;

    @Override
    public void phase(long timeNanos, String name) {
      if (name.equals(RECOVERY_PHASE)) {
        recoveryStartNanos = timeNanos;
      } else if (recoveryStartNanos >= 0) {
        hasRecovered = true;
        hadFullRecovery =
            Duration.ofNanos(timeNanos - recoveryStartNanos).compareTo(ShortRun.RECOVERY) > 0;
      }
    }
  }

  /** Floods its values. Only a final read invents a value, so that no run ends early. */
  private static final class Node implements Challenge {
    record Topology() {}

    record TopologyOk() {}

    record Broadcast(int message) {}

    record BroadcastOk() {}

    record Read() {}

    record ReadOk(List<Integer> messages) {}

    record Gossip(int message) {}

    private final Collaborators collaborators;
    private final Behavior behavior;
    private final Phases phases;
    private final List<Integer> values = new ArrayList<>();

    Node(Collaborators collaborators, Behavior behavior, Phases phases) {
      this.collaborators = collaborators;
      this.behavior = behavior;
      this.phases = phases;
    }

    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(Topology.class, unused -> new TopologyOk());
      on.request(
          Broadcast.class,
          request -> {
            values.add(request.message());
            Gossip gossip = new Gossip(request.message());
            cluster.peers().forEach(peer -> collaborators.bus().send(peer, gossip));
            return new BroadcastOk();
          });
      on.message(Gossip.class, (sender, gossip) -> values.add(gossip.message()));
      on.request(Read.class, unused -> read(cluster.index()));
    }

    /** The first node has the bad data, and the second node is late. */
    private CompletionStage<ReadOk> read(int nodeIndex) {
      List<Integer> listed = new ArrayList<>(values);
      if (nodeIndex == 0 && behavior.losesValue() && !listed.isEmpty()) {
        listed.remove(/* index */ 0);
      }
      if (phases.hasRecovered) {
        if (nodeIndex == 1 && behavior.isLate()) {
          return new CompletableFuture<>();
        } else if (nodeIndex == 0 && behavior.inventsValue()) {
          listed.add(-1);
        }
      }
      return CompletableFuture.completedFuture(new ReadOk(listed));
    }
  }
}
