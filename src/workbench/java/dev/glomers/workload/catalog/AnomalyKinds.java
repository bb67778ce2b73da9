package dev.glomers.workload.catalog;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Basis;
import dev.glomers.history.Source;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.Certainty;
import dev.glomers.workload.Gravity;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Looks up what is known about an {@link Anomaly}, which carries only the name of its kind. */
public final class AnomalyKinds {
  /**
   * Orders anomalies from the gravest to the least grave. A weakness comes last, so that it never
   * hides a broken rule of the challenge. A timeout comes before all anomalies of the data, because
   * a handler that hangs leaves its work half done. Wrong or missing data that Maelstrom overlooks
   * comes after all that it finds.
   */
  public static final Comparator<Anomaly> GRAVEST_FIRST =
      Comparator.comparing(Anomaly::isWeakness)
          .thenComparing(anomaly -> gravityOf(anomaly) != Gravity.BROKEN_PROTOCOL)
          .thenComparing(anomaly -> !isTimeout(anomaly))
          .thenComparing(anomaly -> anomaly.beyondMaelstrom() && gravityOf(anomaly).isAboutData())
          .thenComparing(AnomalyKinds::gravityOf)
          .thenComparingInt(AnomalyKinds::rankAmongFailedOperations);

  private static final List<AnomalyCatalog> CATALOGS =
      Stream.concat(
              Stream.of(CommonAnomalies.ANOMALIES),
              Workloads.all().stream().map(WorkloadType::anomalies))
          .distinct()
          .toList();

  private AnomalyKinds() {}

  /**
   * Returns the catalog of the kinds that any workload can have, and then those of the checkers.
   */
  public static List<AnomalyCatalog> catalogs() {
    return CATALOGS;
  }

  /**
   * Returns the first kind with a name. An unknown name, from a stored file or from a user's code,
   * stands for wrong data.
   */
  public static AnomalyKind named(String name) {
    return CATALOGS.stream()
        .flatMap(catalog -> catalog.find(name).stream())
        .findFirst()
        .orElseGet(() -> unknown(name));
  }

  private static AnomalyKind unknown(String name) {
    return new AnomalyCatalog("Unknown")
        .kind(name, Gravity.WRONG_DATA, Certainty.AT_ONCE)
        .basis(new Basis.Requirement(Source.WORKLOADS, "Keep the guarantees of the workload."))
        .declare();
  }

  /** Returns a workload's kind with a name. Two workloads may give one name different bases. */
  public static Optional<AnomalyKind> find(String workload, String name) {
    return Workloads.named(workload)
        .anomalies()
        .find(name)
        .or(() -> CommonAnomalies.ANOMALIES.find(name));
  }

  /** Selects the names of the kinds that break a rule of a workload's challenge. */
  public static Predicate<String> failuresOf(String workload) {
    return name ->
        find(workload, name).stream().noneMatch(kind -> kind.basis() instanceof Basis.Advice);
  }

  /** Restores the basis of an anomaly that was read from a file. */
  public static Anomaly withBasis(String workload, Anomaly stored) {
    return find(workload, stored.kind())
        .map(kind -> kind.toAnomaly(stored.evidence(), stored.beyondMaelstrom()))
        .orElse(stored);
  }

  public static Gravity gravityOf(Anomaly anomaly) {
    return named(anomaly.kind()).gravity();
  }

  private static boolean isTimeout(Anomaly anomaly) {
    return gravityOf(anomaly) == Gravity.FAILED_OPERATION
        && anomaly.evidence().operations().stream()
            .allMatch(operation -> operation.failedWith(ErrorCode.TIMEOUT));
  }

  /** Failed operations rank in the order in which {@link CommonAnomalies} declares their kinds. */
  private static int rankAmongFailedOperations(Anomaly anomaly) {
    return gravityOf(anomaly) == Gravity.FAILED_OPERATION
        ? CommonAnomalies.ANOMALIES.kinds().indexOf(named(anomaly.kind()))
        : 0;
  }
}
