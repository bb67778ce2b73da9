package dev.glomers.simulation.fault;

import dev.glomers.simulation.network.ActiveFaults;
import dev.glomers.simulation.network.ActiveFaults.Delay;
import dev.glomers.simulation.network.ActiveFaults.Hazard;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The catalog of all faults. The values of {@code --nemesis}, the faults of each platform and the
 * table in the manual's page {@code reference/faults.md} all come from these declarations.
 */
@SuppressWarnings("ImmutableEnumChecker") // The sets are immutable, and an injection has no state.
public enum Fault {
  PARTITION(
      Partition.NAME,
      "Drops all messages between certain nodes, in one of [four shapes](#partition-shapes).",
      NodeKind.ALL,
      InMaelstrom.YES,
      Injection.partition(Partition.NAME, Partition::draw)),

  ONE_WAY(
      "one-way",
      "Drops the messages from a random group of nodes to the other nodes.",
      NodeKind.ALL,
      InMaelstrom.NO,
      Injection.partition("one-way", Partition::drawOneWay)),

  LOSS(
      "loss",
      "Drops some messages between nodes.",
      NodeKind.ALL,
      InMaelstrom.NO,
      Injection.hazard(Hazard.LOSS, "messages lost")),

  DUPLICATION(
      "duplication",
      "Delivers some messages between nodes twice.",
      NodeKind.ALL,
      InMaelstrom.NO,
      Injection.hazard(Hazard.DUPLICATION, "messages duplicated")),

  REORDERING(
      "reordering",
      "Delays some messages between nodes by at most 2 s, so that later messages overtake"
          + " them.",
      NodeKind.ALL,
      InMaelstrom.NO,
      Injection.reordering(Duration.ofSeconds(2))),

  LATENCY(
      "latency",
      "Delays every message between nodes, and to and from services.",
      NodeKind.ALL,
      InMaelstrom.NO,
      Injection.delay(Delay.LATENCY_SPIKE, "more")),

  KILL(
      "kill",
      "Crashes a random group of nodes, and later restarts it. A node loses its memory,"
          + " [most of its messages](#nodes-that-are-down) and, in the simulator, some of its"
          + " unsynced writes.",
      NodeKind.ALL,
      InMaelstrom.IN_DEVELOPMENT,
      Injection.KILL),

  PAUSE(
      "pause",
      "Suspends a random group of nodes, whose timers wait, and whose messages"
          + " [wait or are lost](#nodes-that-are-down).",
      NodeKind.ALL,
      InMaelstrom.IN_DEVELOPMENT,
      Injection.PAUSE),

  CLOCK(
      "clock",
      "Moves each node's wall clock forward or backward by at most an hour. Timers and the"
          + " monotonic clock are not affected.",
      Set.of(NodeKind.JAVA, NodeKind.PREEMPTIBLE_MODULE, NodeKind.OTHER_MODULE),
      InMaelstrom.NO,
      Injection.clockJump(Duration.ofHours(1))),

  PREEMPTION(
      "preemption",
      "Interrupts goroutines at random function calls and Rust threads at random atomic operations,"
          + " and delays a node's input so that it"
          + " handles several messages at once.",
      Set.of(NodeKind.PREEMPTIBLE_MODULE),
      InMaelstrom.NO,
      Injection.flag(ActiveFaults::setPreempting, "threads are preempted at random")),

  INTERLEAVING(
      "interleaving",
      "Holds back a node's input for at most 30 ms, so that several messages arrive together, and"
          + " switches between their handlers where these take or release a lock, or use an atomic"
          + " variable. While it is active, it replaces `preemption`.",
      Set.of(NodeKind.PREEMPTIBLE_MODULE),
      InMaelstrom.NO,
      Injection.flag(ActiveFaults::setInterleaving, "handlers run at the same time")),
  SLOW_SERVICES(
      "slow-services",
      "Delays the handling of every request by a service, such as `lin-kv`.",
      NodeKind.ALL,
      InMaelstrom.NO,
      Injection.delay(Delay.SERVICE, "for each request")),

  SERVICE_LOSS(
      "service-loss",
      "Drops some requests to services, and some of their replies.",
      NodeKind.ALL,
      InMaelstrom.NO,
      Injection.hazard(Hazard.SERVICE_LOSS, "requests and replies lost")),

  SLOW_DISK(
      "slow-disk",
      "Delays every sync and every opening of a journal.",
      Set.of(NodeKind.JAVA),
      InMaelstrom.NO,
      Injection.delay(Delay.DISK_SYNC, "for each sync")),

  FAILING_SYNC(
      "failing-sync",
      "Makes some syncs fail, at a tenth of the usual probability. The node crashes, and"
          + " restarts a second later.",
      Set.of(NodeKind.JAVA),
      InMaelstrom.NO,
      Injection.hazard(Hazard.SYNC_FAILURE, /* divisor= */ 10, "syncs fail")),

  FULL_DISK(
      "full-disk",
      "Makes every write to a journal fail.",
      Set.of(NodeKind.JAVA),
      InMaelstrom.NO,
      Injection.flag(ActiveFaults::setDiskFull, "disks are full")),

  DAMAGED_RECORD(
      "damaged-record",
      "Makes some crashes damage the node's journal, so it needs `kill` or `failing-sync`."
          + " The node truncates a torn last record, logs that and starts. After damage to an"
          + " earlier record, the node never starts again, and only safety is checked.",
      Set.of(NodeKind.JAVA),
      InMaelstrom.NO,
      Injection.hazard(Hazard.RECORD_DAMAGE, "kills damage a record"));

  /** Whether Maelstrom can inject a fault too. */
  public enum InMaelstrom {
    /** Its release 0.2.4 has the fault. */
    YES,

    /** Only its development version has the fault. */
    IN_DEVELOPMENT,

    NO
  }

  private final String id;
  private final String description;
  private final Set<NodeKind> nodeKinds;
  private final InMaelstrom inMaelstrom;
  private final Injection injection;

  Fault(
      String id,
      String description,
      Set<NodeKind> nodeKinds,
      InMaelstrom inMaelstrom,
      Injection injection) {
    this.id = id;
    this.description = description;
    this.nodeKinds = nodeKinds;
    this.inMaelstrom = inMaelstrom;
    this.injection = injection;
  }

  /** Returns the name that {@code --nemesis} accepts. It also seeds the fault's random draws. */
  public String id() {
    return id;
  }

  /** Says what the fault does, in Markdown for the manual. */
  String description() {
    return description;
  }

  public boolean worksOn(NodeKind nodes) {
    return nodeKinds.contains(nodes);
  }

  /** Returns whether this fault needs a node whose threads the simulator can interrupt. */
  public boolean preemptsThreads() {
    return nodeKinds.equals(Set.of(NodeKind.PREEMPTIBLE_MODULE));
  }

  public InMaelstrom inMaelstrom() {
    return inMaelstrom;
  }

  Injection injection() {
    return injection;
  }

  public static Optional<Fault> withId(String id) {
    return Stream.of(values()).filter(fault -> fault.id.equals(id)).findFirst();
  }

  /** Returns the IDs of all faults, in alphabetical order. */
  public static List<String> ids() {
    return idsWhere(fault -> true);
  }

  /** Returns the IDs of the faults that work on one kind of node, in alphabetical order. */
  public static List<String> idsFor(NodeKind nodes) {
    return idsWhere(fault -> fault.worksOn(nodes));
  }

  /** Returns the IDs of the faults that meet a condition, in alphabetical order. */
  public static List<String> idsWhere(Predicate<Fault> condition) {
    return Stream.of(values()).filter(condition).map(Fault::id).sorted().toList();
  }
}
