package dev.glomers.workload.transaction;

import static dev.glomers.workload.transaction.TransactionAnomalies.CAUSAL;
import static dev.glomers.workload.transaction.TransactionAnomalies.CYCLIC_VERSIONS;
import static dev.glomers.workload.transaction.TransactionAnomalies.DIRTY_UPDATE;
import static dev.glomers.workload.transaction.TransactionAnomalies.DUPLICATE_ELEMENTS;
import static dev.glomers.workload.transaction.TransactionAnomalies.FRACTURED_READ;
import static dev.glomers.workload.transaction.TransactionAnomalies.FUTURE_READ;
import static dev.glomers.workload.transaction.TransactionAnomalies.G0;
import static dev.glomers.workload.transaction.TransactionAnomalies.G1A;
import static dev.glomers.workload.transaction.TransactionAnomalies.G1B;
import static dev.glomers.workload.transaction.TransactionAnomalies.G1C;
import static dev.glomers.workload.transaction.TransactionAnomalies.G2_ITEM;
import static dev.glomers.workload.transaction.TransactionAnomalies.G_NONADJACENT;
import static dev.glomers.workload.transaction.TransactionAnomalies.G_SINGLE;
import static dev.glomers.workload.transaction.TransactionAnomalies.INCOMPATIBLE_ORDER;
import static dev.glomers.workload.transaction.TransactionAnomalies.INTERNAL;
import static dev.glomers.workload.transaction.TransactionAnomalies.LOST_UPDATE;

import dev.glomers.part.InvalidOptionException;
import dev.glomers.workload.AnomalyKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The consistency models that a test requires of transactions, represented by the kinds of
 * anomalies that those models forbid.
 *
 * <p>The names of models and anomalies, and the table of which model forbids which anomaly, follow
 * Elle, the transaction checker that Maelstrom uses. Only the anomalies {@code fractured-read} and
 * {@code causal} are this project's additions.
 *
 * @see <a href="https://jepsen.io/consistency/models">Jepsen: Consistency Models</a>
 */
public final class ConsistencyModels {
  /** The model that Maelstrom checks if a test names none. It is the strongest model. */
  private static final String DEFAULT_MODEL = "strict-serializable";

  /**
   * The anomalies in which a transaction contradicts itself. They are reported under every model,
   * although Elle reports them only under some models. See also {@link #allowsInterleaving}.
   */
  private static final Set<AnomalyKind> NEVER_ALLOWED = Set.of(INTERNAL, FUTURE_READ);

  /** The anomalies that are cycles in the dependency graph of transactions. */
  private static final List<CycleKinds> CYCLES = List.of(G0, G1C, G_SINGLE, G_NONADJACENT, G2_ITEM);

  /** Maps each name of a model to the kinds of anomalies that the model forbids. */
  private static final Map<String, Set<AnomalyKind>> FORBIDDEN_BY_MODEL = new LinkedHashMap<>();

  // Each row gives a model's synonyms, the weaker models that it implies, and the anomalies that it
  // forbids in addition to theirs.
  static {
    define("read-uncommitted PL-1", "", G0.plain(), CYCLIC_VERSIONS, DUPLICATE_ELEMENTS);
    define(
        "read-committed PL-2",
        "read-uncommitted",
        G1A,
        G1B,
        G1C.plain(),
        DIRTY_UPDATE,
        FUTURE_READ,
        INCOMPATIBLE_ORDER);
    define("monotonic-view PL-2L", "read-committed");
    define("monotonic-snapshot-read PL-MSR", "read-committed");
    define("monotonic-atomic-view", "read-committed");
    define("cursor-stability PL-CS", "read-committed", LOST_UPDATE);
    define("consistent-view PL-2+", "cursor-stability", G_SINGLE.plain());
    define("forward-consistent-view PL-FCV", "consistent-view");
    define("update-serializable PL-3U", "forward-consistent-view");
    define(
        "repeatable-read PL-2.99",
        "cursor-stability",
        G_SINGLE.plain(),
        G_NONADJACENT.plain(),
        G2_ITEM.plain());
    define("read-atomic", "read-committed", INTERNAL, FRACTURED_READ);
    define("update-atomic", "read-atomic", LOST_UPDATE);
    // In Elle, the next models imply causal consistency. Here they do not, because they let a
    // client miss its own last write, which causal consistency forbids.
    define("parallel-snapshot-isolation", "update-atomic");
    define("prefix", "read-atomic");
    define(
        "snapshot-isolation PL-SI", "update-atomic forward-consistent-view", G_NONADJACENT.plain());
    define("serializable conflict-serializable PL-3", "repeatable-read snapshot-isolation");
    for (String model : names("read-uncommitted PL-1 read-committed PL-2")) {
      defineStrongVariants(model);
    }
    defineStrongVariants("snapshot-isolation", CAUSAL);
    defineStrongVariants("serializable", CAUSAL);
    define("strict-serializable PL-SS", "strong-serializable");
    define("causal-cerone", "read-atomic", CAUSAL);
    // Elle accepts these names but forbids no transactional anomaly under them. Most of them are
    // models of single operations.
    define("linearizable sequential causal PRAM writes-follow-reads", "");
    define("monotonic-reads monotonic-writes read-your-writes", "");
    define("1SR session-serializable view-serializable", "");
  }

  private final Set<AnomalyKind> forbiddenKinds;

  private ConsistencyModels(Set<AnomalyKind> forbiddenKinds) {
    this.forbiddenKinds = forbiddenKinds;
  }

  /**
   * Returns the requirement that all the named models hold. An empty list stands for Maelstrom's
   * default, strict serializability.
   *
   * @throws IllegalArgumentException if a name is unknown
   */
  public static ConsistencyModels of(List<String> models) {
    Set<AnomalyKind> forbiddenKinds = new HashSet<>();
    for (String model : models.isEmpty() ? List.of(DEFAULT_MODEL) : models) {
      forbiddenKinds.addAll(forbiddenBy(model));
    }
    return new ConsistencyModels(forbiddenKinds);
  }

  /** Returns whether at least one of the required models forbids this kind of anomaly. */
  public boolean forbids(AnomalyKind kind) {
    return forbiddenKinds.contains(kind);
  }

  /** Returns whether a transaction may miss a write that had completed before it began. */
  public boolean allowsStaleReads() {
    return !forbids(G_SINGLE.realtime());
  }

  /** Returns whether a transaction may see another's write between two of its own steps. */
  public boolean allowsInterleaving() {
    return !forbids(INTERNAL) && !forbids(G_SINGLE.plain());
  }

  /** Returns whether a write may be ordered before a value that its own transaction has read. */
  public boolean allowsWritesBeforeReads() {
    return !forbids(G1C.plain());
  }

  /** Returns whether a transaction may miss a write that it conflicts with, as in write skew. */
  public boolean allowsWriteSkew() {
    return !forbids(G2_ITEM.plain());
  }

  /**
   * Returns whether this kind of anomaly is acceptable, because only models that are stronger than
   * the required models forbid it. This is not the negation of {@link #forbids}: a kind that no
   * model mentions, such as {@code diverged}, is never acceptable.
   */
  public boolean allows(AnomalyKind kind) {
    return !forbids(kind)
        && !NEVER_ALLOWED.contains(kind)
        && forbiddenBy(DEFAULT_MODEL).contains(kind);
  }

  /**
   * Returns these requirements, extended so that causal consistency also forbids dependency cycles
   * through the order of one client's transactions. Causality includes that order, but Elle leaves
   * it out.
   */
  public ConsistencyModels withSessionOrder() {
    Set<AnomalyKind> extendedKinds = new HashSet<>(forbiddenKinds);
    if (forbids(CAUSAL)) {
      extendedKinds.addAll(forbiddenBy("strong-session-read-committed"));
    }
    return new ConsistencyModels(extendedKinds);
  }

  private static Set<AnomalyKind> forbiddenBy(String model) {
    Set<AnomalyKind> kinds = FORBIDDEN_BY_MODEL.get(model);
    if (kinds == null) {
      // The list leaves out Adya's level numbers, which are synonyms.
      List<String> knownModels =
          FORBIDDEN_BY_MODEL.keySet().stream().filter(name -> !name.contains("PL-")).toList();
      throw new InvalidOptionException(
          "consistency-models",
          model,
          "unknown model %s; the known models are %s"
              .formatted(model, String.join(", ", knownModels)));
    }
    return kinds;
  }

  /** Adds a model to the table. The first two arguments are names, separated by spaces. */
  private static void define(
      String synonyms, String impliedModels, AnomalyKind... additionalKinds) {
    define(synonyms, impliedModels, List.of(additionalKinds));
  }

  private static void define(
      String synonyms, String impliedModels, List<AnomalyKind> additionalKinds) {
    Set<AnomalyKind> kinds = new HashSet<>(additionalKinds);
    names(impliedModels).forEach(model -> kinds.addAll(forbiddenBy(model)));
    names(synonyms).forEach(name -> FORBIDDEN_BY_MODEL.put(name, kinds));
  }

  /**
   * Adds two variants of a model to the table: {@code strong-session-<model>} also respects the
   * order of each client's transactions, and {@code strong-<model>} also respects real-time order.
   */
  private static void defineStrongVariants(String model, AnomalyKind... additionalKinds) {
    List<AnomalyKind> sessionKinds = new ArrayList<>(List.of(additionalKinds));
    List<AnomalyKind> realTimeKinds = new ArrayList<>();
    for (CycleKinds cycle : CYCLES) {
      if (forbiddenBy(model).contains(cycle.plain())) {
        sessionKinds.add(cycle.process());
        realTimeKinds.add(cycle.realtime());
      }
    }
    define("strong-session-" + model, model, sessionKinds);
    define("strong-" + model, "strong-session-" + model, realTimeKinds);
  }

  private static List<String> names(String spaceSeparated) {
    return spaceSeparated.isBlank() ? List.of() : List.of(spaceSeparated.strip().split(" ", -1));
  }
}
