package dev.glomers.browser;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.function.IntBinaryOperator;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Methods of the JDK that TeaVM's library lacks, or in which it differs. */
public final class JdkMethods {
  private JdkMethods() {}

  @Patch(Class.class)
  public static boolean isRecord(Class<?> self) {
    return self.getSuperclass() == Record.class;
  }

  /** Never shown, and TeaVM's own brings calendars and time zones with it. */
  @Patch(Instant.class)
  public static String toString(Instant self) {
    return self.toEpochMilli() + " ms since 1970";
  }

  @Patch(RandomGenerator.class)
  public static long nextLong(RandomGenerator self, long bound) {
    return below(bound, Long.MAX_VALUE, self::nextLong);
  }

  @Patch(RandomGenerator.class)
  public static int nextInt(RandomGenerator self, int bound) {
    return (int) below(bound, Integer.MAX_VALUE, () -> self.nextInt() & 0xffffffffL);
  }

  @Patch(RandomGenerator.class)
  public static long nextLong(RandomGenerator self, long origin, long bound) {
    return origin + self.nextLong(bound - origin);
  }

  @Patch(RandomGenerator.class)
  public static int nextInt(RandomGenerator self, int origin, int bound) {
    return origin + self.nextInt(bound - origin);
  }

  /** Rejects draws from the last, incomplete stretch of that length. */
  private static long below(long bound, long most, LongSupplier bits) {
    if (bound <= 0) {
      throw new IllegalArgumentException("bound must be positive");
    } else if ((bound & (bound - 1)) == 0) {
      return bits.getAsLong() & (bound - 1);
    }
    long draw;
    do {
      draw = bits.getAsLong() >>> 1;
    } while (draw - draw % bound > most - (bound - 1));
    return draw % bound;
  }

  @Patch(RandomGenerator.class)
  public static double nextExponential(RandomGenerator self) {
    throw new UnsupportedOperationException("only glomers watch has the JDK's exponential draws");
  }

  @Patch(Collections.class)
  public static NavigableSet<?> unmodifiableNavigableSet(NavigableSet<?> set) {
    return set;
  }

  @Patch(Arrays.class)
  public static void parallelPrefix(int[] numbers, IntBinaryOperator next) {
    for (int i = 1; i < numbers.length; i++) {
      numbers[i] = next.applyAsInt(numbers[i - 1], numbers[i]);
    }
  }

  @Patch(Integer.class)
  public static int parseUnsignedInt(String text) {
    long number = Long.parseLong(text);
    if (text.startsWith("-") || number >>> 32 != 0) {
      throw new NumberFormatException(text);
    }
    return (int) number;
  }

  /** TeaVM's own goes through decimals, and nodes call it all the time. */
  @Patch(Duration.class)
  public static Duration multipliedBy(Duration self, long factor) {
    return Duration.ofNanos(Math.multiplyExact(self.toNanos(), factor));
  }

  @Patch(Duration.class)
  public static long dividedBy(Duration self, Duration divisor) {
    return self.toNanos() / divisor.toNanos();
  }

  /** TeaVM's own rounds down, not towards zero. */
  @Patch(Duration.class)
  public static long toMillis(Duration self) {
    return self.toNanos() / 1_000_000;
  }

  /** TeaVM's own repeats a bit after each pause. */
  @Patch(BitSet.class)
  public static IntStream stream(BitSet self) {
    return IntStream.range(0, self.length()).filter(self::get);
  }

  @Patch(BitSet.class)
  public static long[] toLongArray(BitSet self) {
    long[] words = new long[(self.length() + 63) / 64];
    for (int i = self.nextSetBit(0); i >= 0; i = self.nextSetBit(i + 1)) {
      words[i / 64] |= 1L << i;
    }
    return words;
  }

  /** Has what we use, such as %s, %,d and %8.3f. TeaVM's own brings all locales' data with it. */
  @Patch(String.class)
  public static String formatted(String self, Object[] values) {
    StringBuilder out = new StringBuilder();
    int next = 0;
    for (int i = 0; i < self.length(); i++) {
      if (self.charAt(i) != '%') {
        out.append(self.charAt(i));
        continue;
      }
      int start = ++i;
      while (",-.0123456789".indexOf(self.charAt(i)) >= 0) {
        i++;
      }
      char kind = self.charAt(i);
      out.append(
          kind == '%'
              ? "%"
              : kind == 'n' ? "\n" : field(self.substring(start, i), kind, values[next++]));
    }
    return out.toString();
  }

  private static String field(String form, char kind, Object value) {
    int point = (form + ".").indexOf('.');
    String text =
        switch (kind) {
          case 's', 'd' -> String.valueOf(value);
          case 'x', 'X' -> Long.toHexString(((Number) value).longValue());
          case 'f' ->
              new BigDecimal(value.toString())
                  .setScale(Integer.parseInt(form.substring(point + 1)), RoundingMode.HALF_UP)
                  .toPlainString();
          default -> throw new UnsupportedOperationException("the format %" + form + kind);
        };
    text = form.contains(",") ? text.replaceAll("\\d(?=(\\d{3})+(\\.|$))", "$0,") : text;
    int width = Integer.parseInt("0" + form.substring(0, point).replace(",", "").replace("-", ""));
    String padding = (form.startsWith("0") ? "0" : " ").repeat(Math.max(0, width - text.length()));
    return form.contains("-") ? text + padding : padding + text;
  }

  @Patch(String.class)
  public static String format(String form, Object[] values) {
    return formatted(form, values);
  }
}
