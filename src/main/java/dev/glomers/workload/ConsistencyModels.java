package dev.glomers.workload;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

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
   * although Elle reports them only under some models.
   */
  private static final Set<String> NEVER_ALLOWED = Set.of("internal", "future-read");

  /** The anomalies that are cycles in the dependency graph of transactions. */
  private static final List<String> CYCLE_KINDS = names("G0 G1c G-single G-nonadjacent G2-item");

  /** Maps each name of a model to the kinds of anomalies that the model forbids. */
  private static final Map<String, Set<String>> FORBIDDEN_BY_MODEL = new LinkedHashMap<>();

  // Each row gives a model's synonyms, the weaker models that it implies, and the anomalies that it
  // forbids in addition to theirs.
  static {
    define("read-uncommitted PL-1", "", "G0 cyclic-versions duplicate-elements");
    define(
        "read-committed PL-2",
        "read-uncommitted",
        "G1a G1b G1c dirty-update future-read incompatible-order");
    define("monotonic-view PL-2L", "read-committed", "");
    define("monotonic-snapshot-read PL-MSR", "read-committed", "");
    define("monotonic-atomic-view", "read-committed", "");
    define("cursor-stability PL-CS", "read-committed", "lost-update");
    define("consistent-view PL-2+", "cursor-stability", "G-single");
    define("forward-consistent-view PL-FCV", "consistent-view", "");
    define("update-serializable PL-3U", "forward-consistent-view", "");
    define("repeatable-read PL-2.99", "cursor-stability", "G-single G-nonadjacent G2-item");
    define("read-atomic", "read-committed", "internal fractured-read");
    define("update-atomic", "read-atomic", "lost-update");
    // In Elle, the next models imply causal consistency. Here they do not, because they let a
    // client miss its own last write, which causal consistency forbids.
    define("parallel-snapshot-isolation", "update-atomic", "");
    define("prefix", "read-atomic", "");
    define("snapshot-isolation PL-SI", "update-atomic forward-consistent-view", "G-nonadjacent");
    define("serializable conflict-serializable PL-3", "repeatable-read snapshot-isolation", "");
    for (String model : names("read-uncommitted PL-1 read-committed PL-2")) {
      defineStrongVariants(model, "");
    }
    defineStrongVariants("snapshot-isolation", "causal");
    defineStrongVariants("serializable", "causal");
    define("strict-serializable PL-SS", "strong-serializable", "");
    define("causal-cerone", "read-atomic", "causal");
    // Elle accepts these names but forbids no transactional anomaly under them. Most of them are
    // models of single operations.
    define("linearizable sequential causal PRAM writes-follow-reads", "", "");
    define("monotonic-reads monotonic-writes read-your-writes", "", "");
    define("1SR session-serializable view-serializable", "", "");
  }

  private final Set<String> forbiddenKinds;

  private ConsistencyModels(Set<String> forbiddenKinds) {
    this.forbiddenKinds = forbiddenKinds;
  }

  /**
   * Returns the requirement that all the named models hold. An empty list stands for Maelstrom's
   * default, strict serializability.
   *
   * @throws IllegalArgumentException if a name is unknown
   */
  public static ConsistencyModels of(List<String> models) {
    Set<String> forbiddenKinds = new TreeSet<>();
    for (String model : models.isEmpty() ? List.of(DEFAULT_MODEL) : models) {
      forbiddenKinds.addAll(forbiddenBy(model));
    }
    return new ConsistencyModels(forbiddenKinds);
  }

  /** Returns whether at least one of the required models forbids this kind of anomaly. */
  public boolean forbids(String kind) {
    return forbiddenKinds.contains(kind);
  }

  /**
   * Returns whether this kind of anomaly is acceptable, because only models that are stronger than
   * the required models forbid it. This is not the negation of {@link #forbids}: a kind that no
   * model mentions, such as {@code diverged}, is never acceptable.
   */
  public boolean allows(String kind) {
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
    Set<String> extendedKinds = new TreeSet<>(forbiddenKinds);
    if (forbids("causal")) {
      extendedKinds.addAll(forbiddenBy("strong-session-read-committed"));
    }
    return new ConsistencyModels(extendedKinds);
  }

  private static Set<String> forbiddenBy(String model) {
    Set<String> kinds = FORBIDDEN_BY_MODEL.get(model);
    if (kinds == null) {
      // The list leaves out Adya's level numbers, which are synonyms.
      List<String> knownModels =
          FORBIDDEN_BY_MODEL.keySet().stream().filter(name -> !name.contains("PL-")).toList();
      throw new IllegalArgumentException(
          "glomers.part.consistency-models: unknown model %s; the known models are %s"
              .formatted(model, String.join(", ", knownModels)));
    }
    return kinds;
  }

  /** Adds a model to the table. Each argument is a list of names that are separated by spaces. */
  private static void define(String synonyms, String impliedModels, String additionalKinds) {
    Set<String> kinds = new TreeSet<>(names(additionalKinds));
    names(impliedModels).forEach(model -> kinds.addAll(forbiddenBy(model)));
    names(synonyms).forEach(name -> FORBIDDEN_BY_MODEL.put(name, kinds));
  }

  /**
   * Adds two variants of a model to the table: {@code strong-session-<model>} also respects the
   * order of each client's transactions, and {@code strong-<model>} also respects real-time order.
   */
  private static void defineStrongVariants(String model, String additionalKinds) {
    String sessionModel = "strong-session-" + model;
    define(sessionModel, model, additionalKinds + " " + forbiddenCycles(model, "-process"));
    define("strong-" + model, sessionModel, forbiddenCycles(model, "-realtime"));
  }

  /** Lists the kinds of cycles that a model forbids, each with the suffix appended to its name. */
  private static String forbiddenCycles(String model, String suffix) {
    List<String> kinds = new ArrayList<>();
    for (String cycleKind : CYCLE_KINDS) {
      if (forbiddenBy(model).contains(cycleKind)) {
        kinds.add(cycleKind + suffix);
      }
    }
    return String.join(" ", kinds);
  }

  private static List<String> names(String spaceSeparated) {
    return spaceSeparated.isBlank() ? List.of() : List.of(spaceSeparated.strip().split(" ", -1));
  }
}
