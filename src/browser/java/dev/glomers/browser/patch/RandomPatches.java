package dev.glomers.browser.patch;

import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Patches that return exactly the JDK's random numbers. TeaVM's versions draw other numbers from
 * the same bits, so a seed would give another run than on the JVM.
 */
public final class RandomPatches {
  private RandomPatches() {}

  @Patch(RandomGenerator.class)
  public static long nextLong(RandomGenerator self, long bound) {
    return randomBelow(bound, Long.MAX_VALUE, self::nextLong);
  }

  @Patch(RandomGenerator.class)
  public static int nextInt(RandomGenerator self, int bound) {
    return (int) randomBelow(bound, Integer.MAX_VALUE, () -> self.nextInt() & 0xffffffffL);
  }

  @Patch(RandomGenerator.class)
  public static long nextLong(RandomGenerator self, long origin, long bound) {
    return origin + self.nextLong(bound - origin);
  }

  @Patch(RandomGenerator.class)
  public static int nextInt(RandomGenerator self, int origin, int bound) {
    return origin + self.nextInt(bound - origin);
  }

  /**
   * Returns a uniformly distributed number from 0 to {@code bound - 1}, by rejection sampling. The
   * range from 0 to {@code maxDraw} is divided into blocks of {@code bound} numbers. A draw in the
   * last, incomplete block is repeated, because it would favor small results.
   */
  private static long randomBelow(long bound, long maxDraw, LongSupplier randomBits) {
    if (bound <= 0) {
      throw new IllegalArgumentException("bound must be positive");
    } else if ((bound & (bound - 1)) == 0) {
      return randomBits.getAsLong() & (bound - 1);
    }
    long draw;
    do {
      draw = randomBits.getAsLong() >>> 1;
    } while (draw - draw % bound > maxDraw - (bound - 1));
    return draw % bound;
  }

  /**
   * Draws the distribution "jdk-exponential" as "exponential" is drawn, because the JDK's numbers
   * need tables that only the JDK has. This patch alone gives another run than the JVM, and the
   * visualizer says so.
   */
  @Patch(value = RandomGenerator.class, adds = true)
  public static double nextExponential(RandomGenerator self) {
    return -Math.log(1 - self.nextDouble());
  }
}
