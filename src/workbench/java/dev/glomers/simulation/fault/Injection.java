package dev.glomers.simulation.fault;

import dev.glomers.part.Figures;
import dev.glomers.simulation.network.ActiveFaults;
import dev.glomers.simulation.network.ActiveFaults.Delay;
import dev.glomers.simulation.network.ActiveFaults.Hazard;
import dev.glomers.simulation.network.Outage;
import dev.glomers.simulation.network.RandomDraws;
import dev.glomers.simulation.network.RealClock;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.Servers;
import dev.glomers.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The code that starts and stops a {@link Fault}. Each start draws anew which nodes the fault
 * affects, or its probability or strength.
 *
 * <p>Most injections only change a setting of the {@link ActiveFaults}. The network, the services
 * and the disks consult those settings, and count the effects.
 *
 * @param start injects the fault, and returns a description of what it does for the trace
 * @param stop undoes the fault
 */
record Injection(BiFunction<Target, RandomGenerator, String> start, Consumer<Target> stop) {
  static final Injection KILL = new Injection(Injection::killNodes, Injection::restartNodes);
  static final Injection PAUSE = new Injection(Injection::pauseNodes, Injection::resumeNodes);

  /** The probabilities from which a {@linkplain #hazard hazard} picks one each time it starts. */
  static final List<Double> PROBABILITIES = List.of(0.01, 0.1, 0.3, 0.7);

  /** The range from which a {@linkplain #delay delay} draws its upper bound each time it starts. */
  static final long MIN_DELAY_MILLIS = 10;

  static final long MAX_DELAY_MILLIS = 3000;

  private static final long NANOS_PER_MS = 1_000_000;

  /**
   * The simulated cluster into which faults are injected.
   *
   * @param killableNodes the IDs of the only nodes that the {@code kill} fault may kill
   */
  record Target(World world, Servers servers, List<String> killableNodes) {
    ActiveFaults faults() {
      return world.faults();
    }
  }

  /**
   * Activates a hazard, such as message loss, with a random probability.
   *
   * @param descriptionSuffix completes a description that begins like "30 % of"
   */
  static Injection hazard(Hazard hazard, String descriptionSuffix) {
    return hazard(hazard, 1, descriptionSuffix);
  }

  /** Activates a hazard that is {@code divisor} times rarer than the others. */
  static Injection hazard(Hazard hazard, int divisor, String descriptionSuffix) {
    return new Injection(
        (target, random) -> {
          double probability = RandomDraws.pick(PROBABILITIES, random) / divisor;
          target.faults().setProbability(hazard, probability);
          return Figures.format(probability * 100) + " % of " + descriptionSuffix;
        },
        target -> target.faults().setProbability(hazard, 0));
  }

  /**
   * Activates an extra delay with a random upper bound.
   *
   * @param descriptionSuffix completes a description that begins like "up to 80 ms"
   */
  static Injection delay(Delay delay, String descriptionSuffix) {
    return new Injection(
        (target, random) -> {
          long maxMillis = drawMillis(MIN_DELAY_MILLIS, MAX_DELAY_MILLIS, random);
          target.faults().setMaxDelayNanos(delay, maxMillis * NANOS_PER_MS);
          return "up to " + maxMillis + " ms " + descriptionSuffix;
        },
        target -> target.faults().setMaxDelayNanos(delay, 0));
  }

  /** Turns on a setting that has no strength. */
  static Injection flag(BiConsumer<ActiveFaults, Boolean> setter, String description) {
    return new Injection(
        (target, unused) -> {
          setter.accept(target.faults(), true);
          return description;
        },
        target -> setter.accept(target.faults(), false));
  }

  /**
   * Blocks the links of a random partition.
   *
   * @param name the name under which the trace reports the dropped messages
   */
  static Injection partition(
      String name, BiFunction<List<String>, RandomGenerator, Partition> drawPartition) {
    return new Injection(
        (target, random) -> {
          Partition partition = drawPartition.apply(target.world().nodeIds(), random);
          target.world().partition(name, partition.blockedSenders());
          return partition.description();
        },
        target -> target.faults().heal(name));
  }

  /** Delays a random share of the messages, with a random upper bound of at most the limit. */
  static Injection reordering(Duration limit) {
    Injection selectMessages = hazard(Hazard.REORDERING, "messages overtaken");
    return new Injection(
        (target, random) -> {
          long maxMillis = drawMillis(MIN_DELAY_MILLIS, limit.toMillis(), random);
          target.faults().setMaxDelayNanos(Delay.REORDERING, maxMillis * NANOS_PER_MS);
          return selectMessages.start().apply(target, random);
        },
        selectMessages.stop());
  }

  /** Makes the wall clock of every node jump forward or backward by its own random amount. */
  static Injection clockJump(Duration limit) {
    return new Injection(
        (target, random) -> {
          StringJoiner description = new StringJoiner(", ", "clocks ahead by ", "");
          for (String id : target.world().nodeIds()) {
            long jumpMillis = drawMillis(1, limit.toMillis(), random);
            long offsetMillis = random.nextBoolean() ? jumpMillis : -jumpMillis;
            target.servers().node(id).setClockOffset(Duration.ofMillis(offsetMillis));
            target.faults().countEffect("clock: jumped");
            description.add(id + " " + offsetMillis + " ms");
          }
          return description.toString();
        },
        target -> target.servers().nodes().forEach(node -> node.setClockOffset(Duration.ZERO)));
  }

  private static String killNodes(Target target, RandomGenerator random) {
    List<ServerNode> nodes = drawLiveNodes(target.killableNodes(), target.servers(), random);
    // Real processes get only Maelstrom's kill, because their few runs should predict its verdict.
    boolean disconnects = random.nextInt(3) == 0 && !(target.world().clock() instanceof RealClock);
    for (ServerNode node : nodes) {
      node.kill(disconnects ? Outage.DISCONNECTION : Outage.KILL);
      target.faults().countEffect("kill: killed");
    }
    return "killed " + nodes.stream().map(ServerNode::id).toList();
  }

  private static void restartNodes(Target target) {
    target.servers().nodes().filter(node -> !node.isAlive()).forEach(ServerNode::start);
  }

  private static String pauseNodes(Target target, RandomGenerator random) {
    // Maelstrom's nemesis waits for a restart, so its pauses never make a program miss init.
    List<ServerNode> nodes =
        drawLiveNodes(target.world().nodeIds(), target.servers(), random).stream()
            .filter(node -> node.isReady() || target.world().hasSimpleOutages())
            .toList();
    for (ServerNode node : nodes) {
      node.pause();
      target.faults().countEffect("pause: paused");
    }
    return "paused " + nodes.stream().map(ServerNode::id).toList();
  }

  private static void resumeNodes(Target target) {
    List<ServerNode> nodes = target.servers().nodes().filter(ServerNode::isPaused).toList();
    // The first node to resume sends at once, and must not find the others' queues still bounded.
    nodes.forEach(node -> target.world().network().inboxOf(node.id()).endOutage());
    nodes.forEach(ServerNode::resume);
  }

  /** Draws a group of the candidates as Jepsen does, and returns the members that are alive. */
  private static List<ServerNode> drawLiveNodes(
      List<String> candidates, Servers servers, RandomGenerator random) {
    List<String> shuffled = RandomDraws.shuffled(candidates, random);
    int size = shuffled.size();
    int groupSize =
        switch (random.nextInt(6)) {
          case 0 -> 1 + random.nextInt(size); // any number of nodes
          case 1 -> 1;
          case 2 -> (size - 1) / 3; // less than a third
          case 3 -> (size - 1) / 2; // the largest minority
          case 4 -> size / 2 + 1; // the smallest majority
          default -> size;
        };
    return shuffled.subList(0, groupSize).stream()
        .map(servers::node)
        .filter(ServerNode::isAlive)
        .toList();
  }

  /** Draws a whole number of milliseconds from a log-uniform distribution. */
  private static long drawMillis(long min, long max, RandomGenerator random) {
    return (long) RandomDraws.logUniform((double) min, (double) max, random);
  }
}
