package dev.glomers.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Arrays;
import java.util.Optional;

/**
 * The median, 95th percentile, 99th percentile and maximum of a sample of latencies, computed as
 * Jepsen computes them. The JSON field names omit the unit, because the name of the enclosing JSON
 * field states it.
 *
 * @param count the number of latencies in the sample
 */
public record Latency(
    int count,
    @JsonProperty("p50") long p50Nanos,
    @JsonProperty("p95") long p95Nanos,
    @JsonProperty("p99") long p99Nanos,
    @JsonProperty("max") long maxNanos) {
  /** Summarizes latencies that may be in any order, or returns empty if there are none. */
  public static Optional<Latency> of(long[] nanos) {
    if (nanos.length == 0) {
      return Optional.empty();
    }
    long[] sorted = nanos.clone();
    Arrays.sort(sorted);
    return Optional.of(
        new Latency(
            sorted.length,
            quantile(sorted, 0.5),
            quantile(sorted, 0.95),
            quantile(sorted, 0.99),
            sorted[sorted.length - 1]));
  }

  private static long quantile(long[] sorted, double fraction) {
    return sorted[(int) (sorted.length * fraction)];
  }
}
