package dev.glomers.simulation.world;

import dev.glomers.runtime.Invariants;
import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.network.ActiveFaults;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.network.LatencyDistribution;
import dev.glomers.simulation.network.Network;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.RandomStreams;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.workload.Findings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** What servers and clients have in common: time, chance, faults, the network and the trace. */
public final class World {
  private static final int MOST_LOGGED = 100;

  public final Clock clock;
  public final RandomStreams random;
  public final Trace trace;
  public final ActiveFaults faults = new ActiveFaults();
  public final Network network;
  public final InvariantChecker invariants;
  public final List<String> ids;

  /**
   * What is wrong with lines that nodes wrote. Maelstrom checks replies against its schemas too; of
   * the rest it at most warns in its log.
   */
  public final Findings remarks = new Findings(Set.of("malformed-reply"));

  private final List<String> log = new ArrayList<>();

  /** The nodes that nobody hears any more. */
  final Set<String> silenced = new HashSet<>();

  private int clients;
  private boolean begun;

  /**
   * @param marking whether to record which situations are reached
   */
  public World(
      int nodeCount,
      LatencyDistribution latency,
      Clock clock,
      RandomStreams random,
      boolean marking,
      Trace trace) {
    this.clock = clock;
    this.random = random;
    this.trace = trace;
    ids = IntStream.range(0, nodeCount).mapToObj(i -> "n" + i).toList();
    network = new Network(clock, latency, faults, random, trace);
    invariants = new InvariantChecker(clock, marking, this::claim);
  }

  private void claim(Invariants always) {
    always.grows("the time", clock.nowNanos());
    always.holds("each message has arrived, was dropped or waits", network.isAccountedFor());
  }

  public String nameClient() {
    return "c" + clients++;
  }

  /** The clients begin: from now on a node that cannot start is no reason to end the run. */
  public void begin() {
    begun = true;
  }

  /**
   * Nobody hears a node any more.
   *
   * @param ready whether it has answered {@code init}
   */
  void silence(ProtocolViolation violation, boolean ready) {
    String node = violation.node();
    if (!silenced.add(node)) {
      return;
    }
    ProtocolViolation evidence = new ProtocolViolation.Silenced(clock.nowNanos(), violation);
    trace.logged(clock.nowNanos(), node, evidence.description());
    remarks.add(evidence.kind(), evidence);
    if (!begun && !ready) {
      end(new Violation(new ProtocolViolation.SilencedBeforeInit(node)));
    } else if (begun && silenced.size() == ids.size()) {
      end(new Silence());
    }
  }

  /** Whether any node is silenced at present. */
  public boolean anySilenced() {
    return !silenced.isEmpty();
  }

  /** Not thrown here, where a node might catch it. */
  private void end(RuntimeException why) {
    clock.after(
        0,
        () -> {
          throw why;
        });
  }

  /** Nobody hears any node any more: every further operation would time out. */
  public static final class Silence extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** A fault cuts receivers off from senders: {@code unheard} has both. */
  public void cut(String fault, Map<String, Set<String>> unheard) {
    faults.cut(fault, unheard);
    trace.cut(clock.nowNanos(), fault, unheard);
  }

  public void delivered(Packet packet) {
    trace.delivered(clock.nowNanos(), packet);
  }

  public void log(String id, String line) {
    if (log.size() < MOST_LOGGED) {
      log.add("%.3f s: %s".formatted(clock.nowNanos() / 1e9, line));
    }
    trace.logged(clock.nowNanos(), id, line);
  }

  /** The first lines that were logged, each with its time. */
  public List<String> log() {
    return log;
  }
}
