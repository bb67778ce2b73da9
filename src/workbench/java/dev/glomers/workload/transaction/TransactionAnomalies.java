package dev.glomers.workload.transaction;

import static dev.glomers.workload.Certainty.AFTER_RECOVERY;
import static dev.glomers.workload.Certainty.AT_ONCE;
import static dev.glomers.workload.Gravity.MISSING_DATA;
import static dev.glomers.workload.Gravity.WRONG_DATA;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Basis;
import dev.glomers.history.Basis.Advice;
import dev.glomers.history.Basis.Requirement;
import dev.glomers.history.Source;
import dev.glomers.part.OfficialTest;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;
import java.util.function.Predicate;

/**
 * The kinds of anomalies of both transactional workloads. {@link ConsistencyModels} says which of
 * them a test forbids, and Maelstrom looks for a kind of that table only if the test forbids it.
 */
public final class TransactionAnomalies {
  public static final AnomalyCatalog ANOMALIES = new AnomalyCatalog("Transactions");

  private static final Basis STEPS_RUN_IN_ORDER =
      new Requirement(
          Source.workload("txn-rw-register"),
          "Run a transaction's steps in order. A read must see the earlier steps,"
              + " unless the consistency model lets another transaction come between.");

  private static final Basis READS_RETURN_WRITES =
      new Requirement(
          Source.statement("6a"),
          "A read must return its key's value, or `null` for a key that was never" + " written.");

  private static final Basis NO_WRITE_CYCLE =
      new Requirement(
          Source.statement("6b"),
          "Transactions must not overwrite each other's writes in a cycle (G0).");

  private static final Basis READ_COMMITTED =
      new Requirement(
          Source.statement("6c"),
          "No transaction may read a value whose writer aborted (G1a) or wrote to"
              + " that key again (G1b). Transactions must not read or overwrite each"
              + " other's writes in a cycle (G1c).");

  private static final Basis MODEL_HOLDS =
      new Requirement(
          Source.CONSISTENCY_MODELS,
          "Transactions must satisfy the consistency models of the test.");

  private static final Basis APPENDS_TAKE_EFFECT =
      new Requirement(
          Source.workload("txn-list-append"),
          "A committed append must add its element to the end of its list, exactly" + " once.");

  private static final Basis TIMESTAMPS_ORDER_VERSIONS =
      new Advice(
          Source.workload("txn-rw-register"),
          "Give each value of a register one timestamp of its own, and keep the"
              + " value with the highest.",
          "A workload judges only the replies to its clients.");

  public static final AnomalyKind INTERNAL =
      ANOMALIES
          .kind("internal", WRONG_DATA, AT_ONCE)
          .meaning(
              "A read contradicts an earlier read or write of its own transaction."
                  + " Under a weak model, only a missed write of its own counts, and only if"
                  + " no other transaction's write can have replaced it.")
          .basis(STEPS_RUN_IN_ORDER)
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind FUTURE_READ =
      ANOMALIES
          .kind("future-read", WRONG_DATA, AT_ONCE)
          .meaning("A read returned a value that its own transaction writes only later.")
          .basis(STEPS_RUN_IN_ORDER)
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind NEVER_WRITTEN =
      ANOMALIES
          .kind("never-written", WRONG_DATA, AT_ONCE)
          .meaning("A read returned a value that no transaction wrote to that key.")
          .basis(READS_RETURN_WRITES)
          .checkedByMaelstrom()
          .certainOnlyIf(TransactionAnomalies::cannotBeWrittenLater)
          .declare();

  static final AnomalyKind G1A =
      ANOMALIES
          .kind("G1a", WRONG_DATA, AT_ONCE)
          .meaning("Aborted read: a read returned a value that an aborted transaction wrote.")
          .basis(READ_COMMITTED)
          .possibleOnlyIf(modelsForbid("G1a"))
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind G1B =
      ANOMALIES
          .kind("G1b", WRONG_DATA, AT_ONCE)
          .meaning(
              "Intermediate read: a read returned a value that another transaction wrote and"
                  + " then overwrote itself.")
          .basis(READ_COMMITTED)
          .possibleOnlyIf(modelsForbid("G1b"))
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind LOST_UPDATE =
      ANOMALIES
          .kind("lost-update", WRONG_DATA, AT_ONCE)
          .meaning(
              "Two transactions read the same value of a key, and both then wrote to that"
                  + " key.")
          .basis(MODEL_HOLDS)
          .possibleOnlyIf(modelsForbid("lost-update"))
          .checkedByMaelstrom()
          .declare();

  // Dependency cycles.

  static final CycleKinds G0 =
      declareCycle("G0", NO_WRITE_CYCLE, "Write cycle: a cycle of ww dependencies.");
  static final CycleKinds G1C =
      declareCycle(
          "G1c",
          READ_COMMITTED,
          "Circular information flow: a cycle of wr and perhaps ww dependencies.");
  static final CycleKinds G_SINGLE =
      declareCycle("G-single", MODEL_HOLDS, "Read skew: a cycle with exactly one rw dependency.");
  static final CycleKinds G_NONADJACENT =
      declareCycle(
          "G-nonadjacent",
          MODEL_HOLDS,
          "A cycle with several rw dependencies, no two in a row, such as a long fork.");
  static final CycleKinds G2_ITEM =
      declareCycle(
          "G2-item", MODEL_HOLDS, "A cycle with two rw dependencies in a row, such as write skew.");

  // Registers only.

  public static final AnomalyKind CYCLIC_VERSIONS =
      ANOMALIES
          .kind("cyclic-versions", WRONG_DATA, AT_ONCE)
          .meaning(
              "Transactions read and overwrote each other's values of one register in a"
                  + " circle.")
          .basis(NO_WRITE_CYCLE)
          .possibleOnlyIf(modelsForbid("cyclic-versions"))
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind FRACTURED_READ =
      ANOMALIES
          .kind("fractured-read", WRONG_DATA, AT_ONCE)
          .meaning(
              "A transaction saw one of another transaction's writes to registers, but missed"
                  + " a second.")
          .basis(MODEL_HOLDS)
          .possibleOnlyIf(modelsForbid("fractured-read"))
          .declare();

  public static final AnomalyKind READ_YOUR_WRITES =
      ANOMALIES
          .kind("read-your-writes", WRONG_DATA, AT_ONCE)
          .meaning(
              "A read of a register missed an earlier write of the same client, although the"
                  + " node had not lost its state.")
          .basis(MODEL_HOLDS)
          .possibleOnlyIf(modelsForbid("causal"))
          .declare();

  public static final AnomalyKind CAUSAL =
      ANOMALIES
          .kind("causal", WRONG_DATA, AT_ONCE)
          .meaning(
              "A read of a register missed a write that causally precedes it, through any"
                  + " chain of reads and of clients' earlier transactions.")
          .basis(MODEL_HOLDS)
          .possibleOnlyIf(modelsForbid("causal"))
          .declare();

  public static final AnomalyKind UNREPLICATED =
      ANOMALIES
          .kind("unreplicated", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "A node's final read of a register lacks a committed write that another"
                  + " node returned. The read returned `null`, or the node never returned any"
                  + " write of a peer.")
          .basis(
              new Requirement(Source.statement("6b"), "Replicate each write to all other nodes."))
          .possibleOnlyIf(test -> test.nodeCount() > 1)
          // In a few operations, a node's own writes may all happen to win against its peers'.
          .needsManyOperationsIf(
              anomaly ->
                  anomaly.evidence() instanceof ReadEvidence evidence
                      && !evidence.read().access().values().isEmpty())
          .declare();

  public static final AnomalyKind DIVERGED =
      ANOMALIES
          .kind("diverged", MISSING_DATA, AFTER_RECOVERY)
          .meaning("Two final reads of a register returned different values.")
          .basis(
              new Advice(
                  Source.statement("6b"),
                  "All nodes should end with the same value for each key.",
                  "The statement asks for replication, but not for convergence."))
          .declare();

  public static final AnomalyKind LOST_WRITE =
      ANOMALIES
          .kind("lost-write", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "A committed write to a register is gone, and no newer write has replaced it."
                  + " The loss is excused if every node that had seen the write was killed. A"
                  + " simulated bean with a journal, or a process with a `temporary` journal, has"
                  + " no such excuse.")
          .basis(
              new Requirement(
                  Source.statement("6a").byInference(), "No committed write may vanish."))
          .declare();

  public static final AnomalyKind IGNORED_WRITE =
      ANOMALIES
          .kind("ignored-write", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "The final reads returned a value that a committed transaction had read"
                  + " and then overwritten. From `read-committed` on, this is reported as a"
                  + " cycle.")
          .basis(
              new Advice(
                  Source.statement("6b"),
                  "A write should win against a value that its transaction has read.",
                  "Read uncommitted allows any order of the writes that has no cycle."))
          .declare();

  public static final AnomalyKind UNSTABLE_VERSION =
      ANOMALIES
          .kind("unstable-version", WRONG_DATA, AT_ONCE)
          .meaning(
              "In Java nodes that are `Inspectable`, one value of a register has two"
                  + " timestamps.")
          .basis(TIMESTAMPS_ORDER_VERSIONS)
          .declare();

  public static final AnomalyKind REUSED_VERSION =
      ANOMALIES
          .kind("reused-version", WRONG_DATA, AT_ONCE)
          .meaning(
              "In Java nodes that are `Inspectable`, two values of a register have the same"
                  + " timestamp.")
          .basis(TIMESTAMPS_ORDER_VERSIONS)
          .declare();

  public static final AnomalyKind VERSION_WENT_BACK =
      ANOMALIES
          .kind("version-went-back", WRONG_DATA, AT_ONCE)
          .meaning(
              "A Java node that is `Inspectable` replaced a value by an older one, without a"
                  + " restart.")
          .basis(TIMESTAMPS_ORDER_VERSIONS)
          .declare();

  // Lists only.

  public static final AnomalyKind DUPLICATE_ELEMENTS =
      ANOMALIES
          .kind("duplicate-elements", WRONG_DATA, AT_ONCE)
          .meaning("A list contains the same element twice.")
          .basis(APPENDS_TAKE_EFFECT)
          .possibleOnlyIf(TransactionAnomalies::isOfLists)
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind INCOMPATIBLE_ORDER =
      ANOMALIES
          .kind("incompatible-order", WRONG_DATA, AT_ONCE)
          .meaning("Two reads of a key returned lists of which neither is a prefix of the other.")
          .basis(MODEL_HOLDS)
          .possibleOnlyIf(TransactionAnomalies::isOfLists)
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind DIRTY_UPDATE =
      ANOMALIES
          .kind("dirty-update", WRONG_DATA, AT_ONCE)
          .meaning("A committed append follows an aborted append in a list.")
          .basis(MODEL_HOLDS)
          .possibleOnlyIf(TransactionAnomalies::isOfLists)
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind LOST_APPEND =
      ANOMALIES
          .kind("lost-append", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "A committed append is missing from the longest and from the last read of its"
                  + " list. If stale reads are allowed, only a final read counts.")
          .basis(APPENDS_TAKE_EFFECT)
          .possibleOnlyIf(TransactionAnomalies::isOfLists)
          .checkedByMaelstrom()
          .declare();

  private TransactionAnomalies() {}

  private static CycleKinds declareCycle(String name, Basis basis, String meaning) {
    return new CycleKinds(
        declareCycleKind(name, basis, meaning),
        declareCycleKind(
            name + "-process",
            MODEL_HOLDS,
            "Such a cycle with a step of session order: one client sent A before B."),
        declareCycleKind(
            name + "-realtime",
            MODEL_HOLDS,
            "Such a cycle with a step of real-time order: A ended before B began."));
  }

  private static AnomalyKind declareCycleKind(String name, Basis basis, String meaning) {
    return ANOMALIES
        .kind(name, WRONG_DATA, AT_ONCE)
        .meaning(meaning)
        .basis(basis)
        .possibleOnlyIf(modelsForbid(name))
        .checkedByMaelstrom()
        .certainOnlyIf((anomaly, test) -> hasFinalVersionOrder(test))
        .declare();
  }

  /** Selects the tests whose consistency models forbid the kind with a name. */
  private static Predicate<OfficialTest> modelsForbid(String kind) {
    return test ->
        ConsistencyModels.of(test.consistencyModels())
            .withSessionOrder()
            .forbids(ANOMALIES.find(kind).orElseThrow());
  }

  private static boolean isOfLists(OfficialTest test) {
    return test.workload().equals("txn-list-append");
  }

  /**
   * The order of appends is taken from the longest list that was read. If the models let a later
   * read contradict that list, the edges of a cycle may disappear.
   */
  private static boolean hasFinalVersionOrder(OfficialTest test) {
    return !isOfLists(test)
        || ConsistencyModels.of(test.consistencyModels()).forbids(INCOMPATIBLE_ORDER);
  }

  /** A later transaction may write the value, unless the clients never write such a value. */
  private static boolean cannotBeWrittenLater(Anomaly anomaly, OfficialTest test) {
    long value = anomaly.evidence().subjectValue().orElseThrow();
    return value < 1 || value > test.maxWritesPerKey();
  }
}
