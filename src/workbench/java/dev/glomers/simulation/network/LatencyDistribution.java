package dev.glomers.simulation.network;

import dev.glomers.part.InvalidOptionException;
import java.util.random.RandomGenerator;

/** The probability distribution of message latencies, as {@code --latency-dist} selects it. */
public interface LatencyDistribution {
  /** Draws the latency of one message. */
  long drawNanos(RandomGenerator random);

  /**
   * Returns the named distribution. As in Maelstrom, its latencies are whole milliseconds.
   *
   * @param name {@code constant}, {@code uniform} (from 0 to twice the mean), {@code exponential},
   *     or {@code jdk-exponential}, with which the oldest saved failures and addresses replay
   * @throws IllegalArgumentException if the name is unknown
   */
  static LatencyDistribution of(String name, long meanMillis) {
    return switch (name) {
      case "constant" -> random -> toNanos(meanMillis);
      // The upper bound is exclusive, as in the library that Maelstrom uses.
      case "uniform" -> random -> toNanos(meanMillis == 0 ? 0 : random.nextLong(2 * meanMillis));
      // Math.log may differ between machines in its last bit. After truncation to milliseconds,
      // that changes about one draw in a trillion.
      case "exponential" ->
          random -> toNanos((long) (-meanMillis * Math.log(1 - random.nextDouble())));
      case "jdk-exponential" -> random -> toNanos((long) (meanMillis * random.nextExponential()));
      default ->
          throw new InvalidOptionException(
              "latency-dist", name, name + " is not constant, uniform or exponential");
    };
  }

  private static long toNanos(long millis) {
    return millis * 1_000_000;
  }
}
