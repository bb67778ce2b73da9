package dev.glomers.simulation.fault;

import static java.util.Map.entry;

import dev.glomers.part.Figures;
import dev.glomers.simulation.network.ActiveFaults;
import dev.glomers.simulation.network.ActiveFaults.Delay;
import dev.glomers.simulation.network.ActiveFaults.Hazard;
import dev.glomers.simulation.network.RandomDraws;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.Servers;
import dev.glomers.simulation.world.World;
import dev.glomers.support.text.Spelling;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The catalog of all faults that the simulator can inject, under the names that {@code --nemesis}
 * accepts.
 *
 * <p>{@code partition}, {@code kill} and {@code pause} come from Maelstrom, whose release 0.2.4 has
 * only {@code partition}. The other faults are ours. Each time a fault starts, it draws anew which
 * nodes it affects, or its probability or strength.
 */
public final class Faults {
  /** The fault that interrupts goroutines, which only a Go module in the simulator has. */
  public static final String PREEMPTION = "preemption";

  private static final long NANOS_PER_MS = 1_000_000;
  static final long MAX_CLOCK_JUMP_MILLIS = 3_600_000;
  static final long MIN_DELAY_MILLIS = 10;
  static final long MAX_DELAY_MILLIS = 3000;
  static final long MAX_REORDERING_DELAY_MILLIS = 2000;

  /** The probabilities from which a fault such as message loss picks one each time it starts. */
  static final List<Double> PROBABILITIES = List.of(0.01, 0.1, 0.3, 0.7);

  /** A failed sync crashes its node, so it is this many times rarer than the other failures. */
  static final int SYNC_FAILURE_DIVISOR = 10;

  private static final Map<String, Fault> BY_NAME =
      Map.ofEntries(
          entry("partition", partition("partition", Partition::draw)),
          entry("one-way", partition("one-way", Partition::drawOneWay)),
          entry("kill", new Fault(Faults::killNodes, Faults::restartNodes)),
          entry("pause", new Fault(Faults::pauseNodes, Faults::resumeNodes)),
          entry("clock", new Fault(Faults::skewClocks, Faults::resetClocks)),
          entry(PREEMPTION, preemption()),
          entry("loss", hazard(Hazard.LOSS, "messages lost")),
          entry("duplication", hazard(Hazard.DUPLICATION, "messages duplicated")),
          entry("reordering", reordering()),
          entry("latency", delay(Delay.LATENCY_SPIKE, "more")),
          entry("slow-services", delay(Delay.SERVICE, "for each request")),
          entry("service-loss", hazard(Hazard.SERVICE_LOSS, "requests and replies lost")),
          entry("slow-disk", delay(Delay.DISK_SYNC, "for each sync")),
          entry("failing-sync", hazard(Hazard.SYNC_FAILURE, "syncs fail")),
          entry("full-disk", fullDisk()),
          entry("damaged-record", hazard(Hazard.RECORD_DAMAGE, "kills damage a record")));

  /**
   * A fault that can be started and stopped repeatedly.
   *
   * @param start injects the fault, and returns a description of what it does for the trace
   * @param stop undoes the fault
   */
  record Fault(BiFunction<Target, RandomGenerator, String> start, Consumer<Target> stop) {}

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

  private Faults() {}

  /** Returns the names of the faults that a simulated Java node can have, in alphabetical order. */
  public static List<String> names() {
    return namesWithPreemption().stream().filter(name -> !name.equals(PREEMPTION)).toList();
  }

  /** Returns the names of all faults, in alphabetical order. */
  public static List<String> namesWithPreemption() {
    return BY_NAME.keySet().stream().sorted().toList();
  }

  /**
   * Validates the fault names of the {@code --nemesis} option.
   *
   * @throws IllegalArgumentException if a name is not among the supported ones
   */
  public static void requireSupported(List<String> names, List<String> supported) {
    for (String name : names) {
      if (!supported.contains(name)) {
        throw unsupported("glomers.part.nemesis", name, supported);
      }
    }
  }

  /**
   * Validates the entries of the {@code --faults} option. Each entry selects one occurrence of a
   * fault by name and number, as in {@code kill 0}.
   *
   * @throws IllegalArgumentException if an entry names an unsupported fault or lacks the number
   */
  public static void requireValidOccurrences(List<String> occurrences, List<String> supported) {
    for (String occurrence : occurrences) {
      String name = occurrence.split(" ", 2)[0];
      if (!supported.contains(name)) {
        throw unsupported("glomers.part.faults", name, supported);
      }
      if (!occurrence.matches("\\S+ \\d+")) {
        throw new IllegalArgumentException(
            "glomers.part.faults: %s needs a number: the fault's first occurrence is '%s 0'"
                .formatted(occurrence, name));
      }
    }
  }

  private static IllegalArgumentException unsupported(
      String property, String name, List<String> supported) {
    if (name.equals(PREEMPTION)) {
      return new IllegalArgumentException(
          property
              + ": only a Go node in the simulator can be preempted; see glomers simulate --go");
    }
    String problem =
        Spelling.closestMatch(name, supported)
            .map(suggestion -> "no fault " + name + "; did you mean " + suggestion + "?")
            .orElse(name + " is none of " + String.join(", ", supported));
    return new IllegalArgumentException(property + ": " + problem);
  }

  static Fault named(String name) {
    return Objects.requireNonNull(BY_NAME.get(name));
  }

  private static String killNodes(Target target, RandomGenerator random) {
    List<ServerNode> nodes = drawLiveNodes(target.killableNodes(), target.servers(), random);
    for (ServerNode node : nodes) {
      node.kill();
      target.faults().countEffect("kill: killed");
    }
    return "killed " + nodes.stream().map(ServerNode::id).toList();
  }

  private static void restartNodes(Target target) {
    target.servers().nodes().filter(node -> !node.isAlive()).forEach(ServerNode::start);
  }

  private static String pauseNodes(Target target, RandomGenerator random) {
    List<ServerNode> nodes = drawLiveNodes(target.world().nodeIds(), target.servers(), random);
    for (ServerNode node : nodes) {
      node.pause();
      target.faults().countEffect("pause: paused");
    }
    return "paused " + nodes.stream().map(ServerNode::id).toList();
  }

  private static void resumeNodes(Target target) {
    target.servers().nodes().filter(ServerNode::isPaused).forEach(ServerNode::resume);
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

  /** Makes the wall clock of every node jump forward or backward by its own random amount. */
  private static String skewClocks(Target target, RandomGenerator random) {
    StringJoiner description = new StringJoiner(", ", "clocks ahead by ", "");
    for (String id : target.world().nodeIds()) {
      long jumpMillis = drawMillis(1, MAX_CLOCK_JUMP_MILLIS, random);
      long offsetMillis = random.nextBoolean() ? jumpMillis : -jumpMillis;
      target.servers().node(id).setClockOffset(Duration.ofMillis(offsetMillis));
      target.faults().countEffect("clock: jumped");
      description.add(id + " " + offsetMillis + " ms");
    }
    return description.toString();
  }

  private static void resetClocks(Target target) {
    target.servers().nodes().forEach(node -> node.setClockOffset(Duration.ZERO));
  }

  private static Fault partition(
      String name, BiFunction<List<String>, RandomGenerator, Partition> drawPartition) {
    return new Fault(
        (target, random) -> {
          Partition partition = drawPartition.apply(target.world().nodeIds(), random);
          target.world().partition(name, partition.blockedSenders());
          return partition.description();
        },
        target -> target.faults().heal(name));
  }

  private static Fault reordering() {
    Fault selectMessages = hazard(Hazard.REORDERING, "messages overtaken");
    return new Fault(
        (target, random) -> {
          long maxMillis = drawMillis(MIN_DELAY_MILLIS, MAX_REORDERING_DELAY_MILLIS, random);
          target.faults().setMaxDelayNanos(Delay.REORDERING, maxMillis * NANOS_PER_MS);
          return selectMessages.start().apply(target, random);
        },
        selectMessages.stop());
  }

  private static Fault preemption() {
    return new Fault(
        (target, unused) -> {
          target.faults().setPreempting(true);
          return "goroutines are preempted at random";
        },
        target -> target.faults().setPreempting(false));
  }

  private static Fault fullDisk() {
    return new Fault(
        (target, unused) -> {
          target.faults().setDiskFull(true);
          return "disks are full";
        },
        target -> target.faults().setDiskFull(false));
  }

  /**
   * Creates a fault that activates an extra delay with a random upper bound.
   *
   * @param descriptionSuffix completes a description that begins like "up to 80 ms"
   */
  private static Fault delay(Delay delay, String descriptionSuffix) {
    return new Fault(
        (target, random) -> {
          long maxMillis = drawMillis(MIN_DELAY_MILLIS, MAX_DELAY_MILLIS, random);
          target.faults().setMaxDelayNanos(delay, maxMillis * NANOS_PER_MS);
          return "up to " + maxMillis + " ms " + descriptionSuffix;
        },
        target -> target.faults().setMaxDelayNanos(delay, 0));
  }

  /**
   * Creates a fault that activates a hazard, such as message loss, with a random probability.
   *
   * @param descriptionSuffix completes a description that begins like "30 % of"
   */
  private static Fault hazard(Hazard hazard, String descriptionSuffix) {
    int divisor = hazard == Hazard.SYNC_FAILURE ? SYNC_FAILURE_DIVISOR : 1;
    return new Fault(
        (target, random) -> {
          double probability = RandomDraws.pick(PROBABILITIES, random) / divisor;
          target.faults().setProbability(hazard, probability);
          return Figures.format(probability * 100) + " % of " + descriptionSuffix;
        },
        target -> target.faults().setProbability(hazard, 0));
  }

  /** Draws a whole number of milliseconds from a log-uniform distribution. */
  private static long drawMillis(long min, long max, RandomGenerator random) {
    return (long) RandomDraws.logUniform((double) min, (double) max, random);
  }
}
