package dev.glomers.simulation.world;

import dev.glomers.history.Anomaly;
import dev.glomers.history.SkippedCheck;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.host.Node;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.world.InvariantViolation.BrokenInvariant;
import dev.glomers.simulation.world.InvariantViolation.ConditionFalse;
import dev.glomers.simulation.world.InvariantViolation.FinalValueChanged;
import dev.glomers.simulation.world.InvariantViolation.NodeEvent;
import dev.glomers.simulation.world.InvariantViolation.NumberDecreased;
import dev.glomers.simulation.world.InvariantViolation.PeerOverestimated;
import dev.glomers.simulation.world.InvariantViolation.SequencesDiverged;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@link Invariants} that nodes state about their own state, after every event that a
 * node handles. The first broken invariant ends the run with a {@link Violation}, unless {@link
 * #letRunContinue} was called.
 *
 * <p>Replicated sequences are compared only among live nodes. Once all nodes that held an item have
 * been killed, other nodes may put a different item in its place.
 */
public final class InvariantChecker {
  /** Nodes check their expensive invariants only after one in this many events. */
  private static final int FULL_CHECK_INTERVAL = 64;

  private final Clock clock;
  private final CoverageTracker coverage;
  private final Consumer<Invariants> simulatorInvariants;
  private final Incarnation simulator = new Incarnation(InvariantViolation.SIMULATOR, true);

  /** The current incarnation of each node, or the upcoming one if the node is down, by node ID. */
  private final Map<String, Incarnation> incarnations = new HashMap<>();

  /** The replicated sequences by name, each as the longest prefix that a live node has reported. */
  private final Map<Object, List<Object>> sequences = new HashMap<>();

  /** The values that nodes have declared final, by name. They outlast any kill. */
  private final Map<Object, Object> finalValues = new HashMap<>();

  private long checkCount;
  private boolean letsRunContinue;

  /** The broken invariant after which the run has continued without further checks, or null. */
  private @Nullable Anomaly brokenInvariant;

  /**
   * The checker's record of one incarnation of a node.
   *
   * @param isFirst whether the node has never been killed
   * @param monotonicNumbers the last reported value of each number that must not decrease, by name
   * @param prefixes the part of each replicated sequence that this incarnation holds, by name
   */
  private record Incarnation(
      String node,
      boolean isFirst,
      Map<String, Long> monotonicNumbers,
      Map<Object, Prefix> prefixes) {
    Incarnation(String node, boolean isFirst) {
      this(node, isFirst, new HashMap<>(), new HashMap<>());
    }

    int prefixLength(Object sequenceName) {
      Prefix prefix = prefixes.get(sequenceName);
      return prefix == null ? 0 : prefix.length;
    }
  }

  /**
   * The first {@code length} items of a replicated sequence, which one incarnation has reported.
   */
  private static final class Prefix {
    /** The items of the whole sequence. The prefixes of all nodes share this list. */
    final List<Object> sequence;

    int length;

    Prefix(List<Object> sequence) {
      this.sequence = sequence;
    }
  }

  /**
   * Creates the checker of one run.
   *
   * @param simulatorInvariants states the invariants of the simulator itself
   */
  InvariantChecker(
      Clock clock, CoverageTracker coverage, Consumer<Invariants> simulatorInvariants) {
    this.clock = clock;
    this.coverage = coverage;
    this.simulatorInvariants = simulatorInvariants;
  }

  void onNodeStarted(String node) {
    incarnations.putIfAbsent(node, new Incarnation(node, true));
  }

  /** Forgets everything that a killed node has reported, except for the values declared final. */
  void onNodeKilled(String node) {
    Incarnation killed = incarnation(node);
    incarnations.put(node, new Incarnation(node, false));
    killed.prefixes.forEach((name, prefix) -> truncateToLongestLivePrefix(name, prefix.sequence));
  }

  private void truncateToLongestLivePrefix(Object name, List<Object> sequence) {
    int longest = 0;
    for (Incarnation incarnation : incarnations.values()) {
      longest = Math.max(longest, incarnation.prefixLength(name));
    }
    sequence.subList(longest, sequence.size()).clear();
  }

  /**
   * Checks the invariants of a node that has just handled an event.
   *
   * @throws Violation if an invariant does not hold
   */
  public void check(String id, Node node, NodeEvent event) {
    if (brokenInvariant != null) {
      return;
    }
    try {
      checkOrThrow(id, node, event);
    } catch (Violation violation) {
      if (!letsRunContinue) {
        throw violation;
      }
      brokenInvariant = violation.anomaly();
    }
  }

  /** Makes this checker only record the first broken invariant, instead of ending the run. */
  public void letRunContinue() {
    letsRunContinue = true;
  }

  /** Returns the broken invariant after which the run has continued, if there is one. */
  public Optional<Anomaly> brokenInvariant() {
    return Optional.ofNullable(brokenInvariant);
  }

  private void checkOrThrow(String id, Node node, NodeEvent event) {
    checkCount++;
    node.checkInvariants(new Check(incarnation(id), event));
    // Checking the simulator takes time linear in the number of nodes, so large clusters check it
    // less often. This keeps the cost per event constant.
    if (checkCount % Math.max(FULL_CHECK_INTERVAL, incarnations.size()) == 0) {
      simulatorInvariants.accept(new Check(simulator, event));
    }
  }

  /** Returns the number of events after which a node's invariants were checked. */
  public long checkCount() {
    return checkCount;
  }

  /** Returns the number of events after which a node's expensive invariants were checked too. */
  public long fullCheckCount() {
    return checkCount / FULL_CHECK_INTERVAL;
  }

  /**
   * Returns a note that no invariants were checked, if the nodes stated none. Nodes count as
   * stating invariants if a current incarnation has reported a number that must not decrease.
   */
  public List<SkippedCheck> skippedChecks() {
    boolean noneStated =
        incarnations.values().stream()
            .allMatch(incarnation -> incarnation.monotonicNumbers.isEmpty());
    return noneStated && checkCount > 0 ? List.of(SkippedCheck.Simple.NO_INVARIANTS) : List.of();
  }

  private Incarnation incarnation(String node) {
    return Objects.requireNonNull(incarnations.get(node));
  }

  /** Receives and verifies the invariants that one node states after one event. */
  private final class Check implements Invariants {
    private final Incarnation incarnation;
    private final NodeEvent event;

    Check(Incarnation incarnation, NodeEvent event) {
      this.incarnation = incarnation;
      this.event = event;
    }

    @Override
    public void holds(String description, boolean condition) {
      if (!condition) {
        throw violation(new ConditionFalse(description));
      }
    }

    @Override
    public long grows(String name, long value) {
      Long previous = incarnation.monotonicNumbers.put(name, value);
      if (previous == null) {
        return 0;
      }
      if (value < previous) {
        throw violation(new NumberDecreased(name, previous, value));
      }
      return previous;
    }

    @Override
    public void has(Object sequenceName, Object item) {
      Prefix prefix = incarnation.prefixes.get(sequenceName);
      if (prefix == null) {
        prefix = new Prefix(sequences.computeIfAbsent(sequenceName, unused -> new ArrayList<>()));
        incarnation.prefixes.put(sequenceName, prefix);
      }
      int index = prefix.length++;
      List<Object> items = prefix.sequence;
      if (index == items.size()) {
        items.add(item);
      } else if (!Objects.equals(items.get(index), item)) {
        throw violation(new SequencesDiverged(sequenceName, index, item, items.get(index)));
      }
    }

    @Override
    public void settles(Object name, Object value) {
      Object finalValue = finalValues.putIfAbsent(name, value);
      if (finalValue != null && !finalValue.equals(value)) {
        throw violation(new FinalValueChanged(name, finalValue, value));
      }
    }

    @Override
    public void knows(String peer, Object sequenceName, long assumedLength) {
      Incarnation peerIncarnation = incarnation(peer);
      int length = peerIncarnation.prefixLength(sequenceName);
      // If the peer was ever killed, the assumption may have been true of an earlier incarnation.
      if (peerIncarnation.isFirst && length < assumedLength) {
        throw violation(new PeerOverestimated(peer, sequenceName, assumedLength, length));
      }
    }

    @Override
    public void reaches(String coveragePoint, BooleanSupplier condition) {
      coverage.update(coveragePoint, condition);
    }

    @Override
    public boolean inFull() {
      return checkCount % FULL_CHECK_INTERVAL == 0;
    }

    private Violation violation(BrokenInvariant invariant) {
      InvariantViolation evidence =
          new InvariantViolation(incarnation.node, clock.nowNanos(), invariant, event);
      return new Violation(CommonAnomalies.INVARIANT.toAnomaly(evidence));
    }
  }
}
