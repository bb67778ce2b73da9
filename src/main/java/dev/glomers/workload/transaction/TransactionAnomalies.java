package dev.glomers.workload.transaction;

import static dev.glomers.workload.Certainty.AFTER_RECOVERY;
import static dev.glomers.workload.Certainty.AT_ONCE;
import static dev.glomers.workload.Gravity.MISSING_DATA;
import static dev.glomers.workload.Gravity.WRONG_DATA;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;

/**
 * The kinds of anomalies of both transactional workloads. {@link ConsistencyModels} says which of
 * them a test forbids, and Maelstrom looks for a kind of that table only if the test forbids it.
 */
public final class TransactionAnomalies {
  public static final AnomalyCatalog ANOMALIES = new AnomalyCatalog("Transactions");

  public static final AnomalyKind INTERNAL =
      ANOMALIES
          .kind("internal", WRONG_DATA, AT_ONCE)
          .meaning("A read contradicts an earlier read or write of its own transaction.")
          .checkedByMaelstrom("unless the earlier read returned `null`")
          .declare();

  public static final AnomalyKind FUTURE_READ =
      ANOMALIES
          .kind("future-read", WRONG_DATA, AT_ONCE)
          .meaning("A read returned a value that its own transaction writes only later.")
          .checkedByMaelstrom("in lists")
          .declare();

  public static final AnomalyKind NEVER_WRITTEN =
      ANOMALIES
          .kind("never-written", WRONG_DATA, AT_ONCE)
          .meaning("A read returned a value that no transaction wrote to that key.")
          .checkedByMaelstrom("in lists, in that its checker crashes")
          .certainOnlyIf(TransactionAnomalies::cannotBeWrittenLater)
          .declare();

  public static final AnomalyKind G1A =
      ANOMALIES
          .kind("G1a", WRONG_DATA, AT_ONCE)
          .meaning("Aborted read: a read returned a value that an aborted transaction wrote.")
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind G1B =
      ANOMALIES
          .kind("G1b", WRONG_DATA, AT_ONCE)
          .meaning(
              "Intermediate read: a read returned a value that another transaction wrote and"
                  + " then overwrote itself.")
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind LOST_UPDATE =
      ANOMALIES
          .kind("lost-update", WRONG_DATA, AT_ONCE)
          .meaning(
              "Two transactions read the same value of a key, and both then wrote to that"
                  + " key.")
          .checkedByMaelstrom()
          .declare();

  // Dependency cycles.

  static final CycleKinds G0 = declareCycle("G0", "Write cycle: a cycle of ww dependencies.");
  static final CycleKinds G1C =
      declareCycle("G1c", "Circular information flow: a cycle of wr and perhaps ww dependencies.");
  static final CycleKinds G_SINGLE =
      declareCycle("G-single", "Read skew: a cycle with exactly one rw dependency.");
  static final CycleKinds G_NONADJACENT =
      declareCycle(
          "G-nonadjacent",
          "A cycle with several rw dependencies, no two in a row, such as a long fork.");
  static final CycleKinds G2_ITEM =
      declareCycle("G2-item", "A cycle with two rw dependencies in a row, such as write skew.");

  // Registers only.

  public static final AnomalyKind CYCLIC_VERSIONS =
      ANOMALIES
          .kind("cyclic-versions", WRONG_DATA, AT_ONCE)
          .meaning(
              "Transactions read and overwrote each other's values of one register in a"
                  + " circle.")
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind FRACTURED_READ =
      ANOMALIES
          .kind("fractured-read", WRONG_DATA, AT_ONCE)
          .meaning(
              "A transaction saw one of another transaction's writes to registers, but missed"
                  + " a second.")
          .declare();

  public static final AnomalyKind READ_YOUR_WRITES =
      ANOMALIES
          .kind("read-your-writes", WRONG_DATA, AT_ONCE)
          .meaning(
              "A read of a register missed an earlier write of the same client, although the"
                  + " node had not lost its state.")
          .declare();

  public static final AnomalyKind CAUSAL =
      ANOMALIES
          .kind("causal", WRONG_DATA, AT_ONCE)
          .meaning(
              "A read of a register missed a write that causally precedes it, through any"
                  + " chain of reads and of clients' earlier transactions.")
          .declare();

  public static final AnomalyKind DIVERGED =
      ANOMALIES
          .kind("diverged", MISSING_DATA, AFTER_RECOVERY)
          .meaning("Two final reads of a register returned different values.")
          .declare();

  public static final AnomalyKind LOST_WRITE =
      ANOMALIES
          .kind("lost-write", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "A committed write to a register is gone, and no newer write has replaced it."
                  + " The write is excused if only killed nodes without a disk had seen it.")
          .declare();

  public static final AnomalyKind UNSTABLE_VERSION =
      ANOMALIES
          .kind("unstable-version", WRONG_DATA, AT_ONCE)
          .meaning(
              "In Java nodes that are `Inspectable`, one value of a register has two"
                  + " timestamps.")
          .declare();

  public static final AnomalyKind REUSED_VERSION =
      ANOMALIES
          .kind("reused-version", WRONG_DATA, AT_ONCE)
          .meaning(
              "In Java nodes that are `Inspectable`, two values of a register have the same"
                  + " timestamp.")
          .declare();

  public static final AnomalyKind VERSION_WENT_BACK =
      ANOMALIES
          .kind("version-went-back", WRONG_DATA, AT_ONCE)
          .meaning(
              "A Java node that is `Inspectable` replaced a value by an older one, without a"
                  + " restart.")
          .declare();

  // Lists only.

  public static final AnomalyKind DUPLICATE_ELEMENTS =
      ANOMALIES
          .kind("duplicate-elements", WRONG_DATA, AT_ONCE)
          .meaning("A list contains the same element twice.")
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind INCOMPATIBLE_ORDER =
      ANOMALIES
          .kind("incompatible-order", WRONG_DATA, AT_ONCE)
          .meaning("Two reads of a key returned lists of which neither is a prefix of the other.")
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind DIRTY_UPDATE =
      ANOMALIES
          .kind("dirty-update", WRONG_DATA, AT_ONCE)
          .meaning("A committed append follows an aborted append in a list.")
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind LOST_APPEND =
      ANOMALIES
          .kind("lost-append", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "A committed append is missing from the longest and from the last read of its"
                  + " list. If stale reads are allowed, only a final read counts.")
          .checkedByMaelstrom("as a cycle, if stale reads are forbidden")
          .declare();

  private TransactionAnomalies() {}

  private static CycleKinds declareCycle(String name, String meaning) {
    return new CycleKinds(
        declareCycleKind(name, meaning),
        declareCycleKind(
            name + "-process",
            "Such a cycle with a step of session order: one client sent A before B."),
        declareCycleKind(
            name + "-realtime",
            "Such a cycle with a step of real-time order: A ended before B began."));
  }

  private static AnomalyKind declareCycleKind(String name, String meaning) {
    return ANOMALIES
        .kind(name, WRONG_DATA, AT_ONCE)
        .meaning(meaning)
        .checkedByMaelstrom()
        .certainOnlyIf((anomaly, test) -> hasFinalVersionOrder(test))
        .declare();
  }

  /**
   * The order of appends is taken from the longest list that was read. If the models let a later
   * read contradict that list, the edges of a cycle may disappear.
   */
  private static boolean hasFinalVersionOrder(OfficialTest test) {
    return !test.workload().equals("txn-list-append")
        || ConsistencyModels.of(test.consistencyModels()).forbids(INCOMPATIBLE_ORDER);
  }

  /** A later transaction may write the value, unless the clients never write such a value. */
  private static boolean cannotBeWrittenLater(Anomaly anomaly, OfficialTest test) {
    long value = anomaly.evidence().subjectValue().orElseThrow();
    return value < 1 || value > test.maxWritesPerKey();
  }
}
