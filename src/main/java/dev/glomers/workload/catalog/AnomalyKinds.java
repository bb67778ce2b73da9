package dev.glomers.workload.catalog;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.evidence.CommonAnomalies;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.Certainty;
import dev.glomers.workload.Gravity;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Looks up what is known about an {@link Anomaly}, which carries only the name of its kind. */
public final class AnomalyKinds {
  /**
   * Orders anomalies from the gravest to the least grave. A timeout comes before all anomalies of
   * the data, because a handler that hangs leaves its work half done. Wrong or missing data that
   * only our stricter checks find comes last.
   */
  public static final Comparator<Anomaly> GRAVEST_FIRST =
      Comparator.comparing((Anomaly anomaly) -> gravityOf(anomaly) != Gravity.BROKEN_PROTOCOL)
          .thenComparing(anomaly -> !isTimeout(anomaly))
          .thenComparing(anomaly -> anomaly.beyondMaelstrom() && gravityOf(anomaly).isAboutData())
          .thenComparing(AnomalyKinds::gravityOf)
          .thenComparingInt(AnomalyKinds::rankAmongFailedOperations);

  private static final List<AnomalyCatalog> CATALOGS =
      Stream.concat(
              Stream.of(CommonAnomalies.ANOMALIES),
              Workloads.all().stream().map(Workloads.Entry::anomalies))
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
        .declare();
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
