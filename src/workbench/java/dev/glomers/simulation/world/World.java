package dev.glomers.simulation.world;

import dev.glomers.runtime.Invariants;
import dev.glomers.simulation.network.ActiveFaults;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.network.LatencyDistribution;
import dev.glomers.simulation.network.Network;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.RandomStreams;
import dev.glomers.simulation.network.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * The environment that the nodes, services and clients of one run share. The world creates and
 * connects the network, the active faults and the run-time checks, assigns the IDs of clients, and
 * records events with their times in the trace and the log.
 */
public final class World {
  private static final int MAX_LOG_LINES = 100;

  private final Clock clock;
  private final List<String> nodeIds;
  private final RandomStreams random;
  private final Trace trace;
  private final ActiveFaults faults = new ActiveFaults();
  private final Network network;
  private final ProtocolMonitor protocolMonitor;
  private final InvariantChecker invariantChecker;
  private final EventRunner eventRunner;
  private final StormGuard stormGuard;
  private final List<String> runtimeLogLines = new ArrayList<>();
  private final List<String> challengeLogLines = new ArrayList<>();
  private int nextClientNumber;
  private boolean hasSimpleOutages;
  private boolean recordsOrigins;
  private LongPredicate isDetailedAt = timeNanos -> true;
  private Runnable endlessLoopListener = () -> {};

  /**
   * Creates a world for the nodes with the given IDs. {@link Servers} creates the nodes themselves.
   *
   * @param coverage receives the coverage points that the nodes report
   */
  public World(
      List<String> nodeIds,
      LatencyDistribution latency,
      Clock clock,
      RandomStreams random,
      CoverageTracker coverage,
      Trace trace) {
    this.clock = clock;
    this.random = random;
    this.trace = trace;
    this.nodeIds = nodeIds;
    eventRunner = new EventRunner(clock);
    network = new Network(clock, latency, faults, random, trace);
    stormGuard = new StormGuard(clock, network, nodeIds.size());
    protocolMonitor = new ProtocolMonitor(clock, trace, nodeIds.size());
    invariantChecker = new InvariantChecker(clock, coverage, this::checkOwnInvariants);
  }

  /** States the invariants of the simulator itself, which guard against bugs in the simulator. */
  private void checkOwnInvariants(Invariants invariants) {
    invariants.grows("the time", nowNanos());
    invariants.holds(
        "every packet was delivered, was dropped or is in flight", network.accountsForAllPackets());
  }

  /** Returns the run's clock and event loop. */
  public Clock clock() {
    return clock;
  }

  /** Returns the time since the start of the run. */
  public long nowNanos() {
    return clock.nowNanos();
  }

  public List<String> nodeIds() {
    return nodeIds;
  }

  public RandomStreams random() {
    return random;
  }

  public Trace trace() {
    return trace;
  }

  /**
   * Asks the nodes, before they start, to report {@link Trace#writes} for all their output.
   *
   * @param isDetailedAt selects the times at which Java nodes take stack traces and expose fields
   */
  public void recordOrigins(LongPredicate isDetailedAt) {
    recordsOrigins = true;
    this.isDetailedAt = isDetailedAt;
  }

  /**
   * Replaces Maelstrom's kills and pauses with simpler ones: a killed node loses every message, a
   * paused node loses none, and no client gives up on {@code init}.
   */
  public void useSimpleOutages() {
    hasSimpleOutages = true;
  }

  public boolean hasSimpleOutages() {
    return hasSimpleOutages;
  }

  boolean recordsDetailsNow() {
    return isDetailedAt.test(nowNanos());
  }

  public boolean recordsOrigins() {
    return recordsOrigins;
  }

  /** Sets the listener of {@link #reportEndlessLoop}, which may throw a {@link Violation}. */
  public void onEndlessLoop(Runnable listener) {
    endlessLoopListener = listener;
  }

  /** Reports that the nodes are still repeating a message, long after a client has timed out. */
  public void reportEndlessLoop() {
    endlessLoopListener.run();
  }

  public ActiveFaults faults() {
    return faults;
  }

  public Network network() {
    return network;
  }

  public ProtocolMonitor protocolMonitor() {
    return protocolMonitor;
  }

  public InvariantChecker invariantChecker() {
    return invariantChecker;
  }

  public StormGuard stormGuard() {
    return stormGuard;
  }

  public EventRunner eventRunner() {
    return eventRunner;
  }

  /** Allocates an unused client ID: {@code c0}, then {@code c1}, and so on. */
  public String allocateClientId() {
    return "c" + nextClientNumber++;
  }

  /**
   * Partitions the network on behalf of a fault, and reports the blocked links to the trace.
   *
   * @param blockedSenders maps each receiver to the senders that can no longer reach it
   */
  public void partition(String fault, Map<String, Set<String>> blockedSenders) {
    faults.partition(fault, blockedSenders);
    trace.cut(nowNanos(), fault, blockedSenders);
  }

  /** Records a packet's delivery in the trace. A receiver calls this before handling the packet. */
  public void delivered(Packet packet) {
    trace.delivered(nowNanos(), packet);
    stormGuard.beforeDelivery(packet);
  }

  /**
   * Records a line of the runtime, such as a handler's failure, in the trace and the run's log.
   *
   * @param id the ID of the node or service that the line is about
   */
  void log(String id, String line) {
    record(runtimeLogLines, id, line);
  }

  /** Records a line that a node's challenge has logged or printed. */
  void logFromChallenge(String id, String line) {
    record(challengeLogLines, id, labelLine(id, line));
  }

  /**
   * Returns a line of a node's log with the node's ID in front, unless the node has put it there.
   */
  public static String labelLine(String id, String line) {
    return line.startsWith(id + ": ") ? line : id + ": " + line;
  }

  private void record(List<String> logLines, String id, String line) {
    if (logLines.size() < MAX_LOG_LINES) {
      logLines.add("%.3f s: %s".formatted(nowNanos() / 1e9, line));
    }
    trace.logged(nowNanos(), id, line);
  }

  /**
   * Returns the first {@value #MAX_LOG_LINES} lines of the runtime, followed by as many of the
   * challenges, each prefixed by its time. A verbose challenge therefore cannot hide a failure.
   */
  public List<String> logLines() {
    return Stream.concat(runtimeLogLines.stream(), challengeLogLines.stream()).toList();
  }
}
