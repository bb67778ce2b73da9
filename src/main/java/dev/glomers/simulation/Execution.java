package dev.glomers.simulation;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.fault.Nemesis;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.network.LatencyDistribution;
import dev.glomers.simulation.network.RandomStreams;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.SkippedCheck;
import dev.glomers.simulation.world.Platform;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.Servers;
import dev.glomers.simulation.world.Violation;
import dev.glomers.simulation.world.World;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Carries out one run of a test, from the start to the verdict. */
final class Execution {
  private static final long NANOS_PER_SECOND = 1_000_000_000;
  private static final long MOST_BELATED_MS = 100;

  private final OfficialTest test;
  private final Clock clock;
  private final World world;
  private final Servers servers;
  private final Clients clients;
  private final RoundTripBound bound;
  private final Nemesis nemesis;
  private final Interventions interventions;
  private final Set<String> core;
  private boolean withHistory = true;

  Execution(OfficialTest test, Platform platform, boolean marking, long seed, Trace trace) {
    this.test = test;
    clock = platform.clock();
    LatencyDistribution latency = LatencyDistribution.of(test.latencyDist(), test.latency());
    RandomStreams random = new RandomStreams(seed);
    world = new World(test.nodeCount(), latency, clock, random, marking, trace);
    boolean wrapsAround = !test.find(TestOption.NO_WRAP_AROUND).orElse(false);
    servers = new Servers(world, id -> platform.node(id, world), wrapsAround);
    clients = new Clients(world, servers, test);
    bound = new RoundTripBound(clients.workload(), world.network.slowMessages());
    List<String> victims = Victims.of(test).draw(world.ids, random.of("victims"));
    nemesis = new Nemesis(world, servers, test, victims);
    interventions = new Interventions(world, servers, clients);
    core = Heal.of(test).core(world.ids, random.of("core"));
  }

  /** Ends the run after all events up to a time. */
  void endAfter(long timeNanos) {
    clock.at(timeNanos + 1, this::end);
  }

  private void end() {
    throw new Ended();
  }

  private static final class Ended extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Carries out an intervention after the other events of its time. */
  void plan(Intervention next) {
    clock.at(next.timeNanos() + 1, () -> interventions.carryOut(next));
  }

  /** Carries out an intervention at once; any thread may call this. */
  void intervene(Intervention now) {
    now.requireFit(test.nodeCount());
    clock.post(() -> interventions.carryOut(now));
  }

  Run runWithoutHistory() {
    withHistory = false;
    return run();
  }

  Run run() {
    try {
      return untilTheEnd();
    } catch (Violation violation) {
      return broken(List.of(violation.anomaly()));
    } catch (World.Silence silence) {
      // What the nodes have not done yet, they never do
      return judge(traffic(), Set.of());
    } catch (Ended ended) {
      return broken(List.of());
    } finally {
      servers.close();
    }
  }

  private Run untilTheEnd() {
    servers.nodes().forEach(ServerNode::start);
    clock.settle(ServerNode.LONGEST_START_NANOS + NANOS_PER_SECOND, servers::isReady);
    clients.setUp();
    long timeLimitNanos = test.timeLimit() * NANOS_PER_SECOND;
    world.trace.phase(clock.nowNanos(), "faults");
    nemesis.start();
    clients.start(timeLimitNanos);
    clock.runUntil(clock.nowNanos() + timeLimitNanos);
    nemesis.stay();
    clients.drain();
    // Without final operations Maelstrom's test ends here, and so do its counts.
    MessageCounts end = traffic();
    if (servers.nodes().anyMatch(ServerNode::isLost)) {
      // For the lost node the faults never end, and a log waits for all nodes.
      core.clear();
    }
    if (!core.isEmpty()) {
      world.trace.phase(clock.nowNanos(), "recovery");
      interventions.undo();
      nemesis.heal(core);
      recover();
      world.trace.phase(clock.nowNanos(), "last operations");
      clients.finish(core);
      if (clients.workload().hasFinal()) {
        end = traffic();
      }
      clients.probe(core);
    }
    return judge(end, core);
  }

  private void recover() {
    long recoveryNanos = Math.round(test.get(TestOption.RECOVERY) * NANOS_PER_SECOND);
    if (clients.workload().hasFinal() || world.network.sentBetweenServers() > 0) {
      clock.runUntil(clock.nowNanos() + recoveryNanos);
    } else {
      // A node that has told nobody anything has nothing to catch up with.
      clock.settle(recoveryNanos, servers::isReady);
    }
  }

  private record MessageCounts(long all, long servers) {}

  private MessageCounts traffic() {
    return new MessageCounts(world.network.sent(), world.network.sentBetweenServers());
  }

  private Run judge(MessageCounts traffic, Set<String> converging) {

    CommonChecks common =
        new CommonChecks(interventions.faulty(test), clients.workload(), clients.outcomes, bound);
    Findings ofAll = common.check(clients.history(), servers.endState(core));
    Findings ofWorkload = ofWorkload(converging);
    return result(traffic, List.of(), ofWorkload, ofAll, maelstromVerdict(ofWorkload));
  }

  private MaelstromVerdict maelstromVerdict(Findings ofWorkload) {
    // What a silenced node takes with it depends on the timing, which differs in Maelstrom.
    if (!MaelstromRules.supports(test) || interventions.any() || world.anySilenced()) {
      return MaelstromVerdict.UNKNOWN;
    }
    return clients
        .setUpVerdict()
        .and(MaelstromRules.check(test, clients.history(), clients.outcomes))
        .and(ofWorkload.maelstrom());
  }

  /** A run that ended too early to check convergence and the outcome of all operations. */
  private Run broken(List<Anomaly> violations) {
    Findings rest = skipped(SkippedCheck.Simple.RUN_ENDED_EARLY);
    return result(traffic(), violations, ofWorkload(Set.of()), rest, MaelstromVerdict.UNKNOWN);
  }

  private Findings ofWorkload(Set<String> converging) {
    return interventions.askedForeign()
        ? skipped(SkippedCheck.Simple.MANUAL_REQUESTS)
        : clients.workload().checker().check(clients.history(), servers.endState(converging));
  }

  private static Findings skipped(SkippedCheck check) {
    Findings none = new Findings(Set.of());
    none.skip(check);
    return none;
  }

  private Run result(
      MessageCounts traffic,
      List<Anomaly> violations,
      Findings ofWorkload,
      Findings ofAll,
      MaelstromVerdict maelstrom) {

    Findings ofLines = world.remarks;
    List<SkippedCheck> skippedChecks = new ArrayList<>(ofWorkload.skippedChecks());
    skippedChecks.addAll(ofAll.skippedChecks());
    skippedChecks.addAll(world.invariants.skippedChecks());
    long latestMillis = clock.mostBelatedNanos() / 1_000_000;
    if (latestMillis >= MOST_BELATED_MS) {
      // An overloaded machine adds its own delays to the latencies.
      skippedChecks.add(new SkippedCheck.MachineOverloaded(latestMillis));
    }
    Map<String, Number> figures = new LinkedHashMap<>(ofWorkload.figures());
    figures.putAll(ofLines.figures());
    if (world.invariants.checks() > 0) {
      figures.put("checked-events", world.invariants.checks());
      figures.put("fully-checked-events", world.invariants.fullChecks());
    }
    clients.history().mark(ofWorkload.clues());

    Outcomes outcomes = clients.outcomes;
    return new Run(
        world.random.seed(),
        Stream.of(ofLines.anomalies(), violations, ofWorkload.anomalies(), ofAll.anomalies())
            .flatMap(List::stream)
            .toList(),
        skippedChecks,
        figures,
        ofWorkload.latency().or(outcomes::latency),
        outcomes.asked(),
        traffic.all,
        traffic.servers,
        outcomes.availability(),
        new TreeMap<>(world.faults.effects()),
        world.invariants.situations(),
        world.log(),
        withHistory ? Optional.of(clients.history()) : Optional.empty(),
        withHistory ? Optional.of(new Plan(nemesis.began(), clients.issued())) : Optional.empty(),
        maelstrom);
  }
}
