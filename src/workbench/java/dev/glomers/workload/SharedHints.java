package dev.glomers.workload;

/** The hints of the kinds of anomalies that several {@link AnomalyCatalog catalogs} declare. */
public final class SharedHints {
  public static final String DIVERGED =
      "Every node must learn of every write. The result must not depend on the order in which a"
          + " node receives the writes.";

  private SharedHints() {}
}
