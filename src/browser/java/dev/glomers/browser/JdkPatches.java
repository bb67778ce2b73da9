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
import java.util.stream.Stream;

/**
 * Patches for JDK methods that TeaVM's class library lacks or implements differently. A run must
 * produce the same trace in the browser as on the JVM, so the random methods here return exactly
 * the JDK's values.
 */
public final class JdkPatches {
  private JdkPatches() {}

  @Patch(Class.class)
  public static boolean isRecord(Class<?> self) {
    return self.getSuperclass() == Record.class;
  }

  /** Returns a heap size that browsers allow a page. They do not reveal their real limit. */
  @Patch(Runtime.class)
  public static long maxMemory(Runtime self) {
    return 2_000_000_000;
  }

  /**
   * Returns a crude text, because users never see an {@code Instant}. TeaVM's version would add
   * calendars and time zones to the build.
   */
  @Patch(Instant.class)
  public static String toString(Instant self) {
    return self.toEpochMilli() + " ms since 1970";
  }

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

  // Only TeaVM calls a patch, so a @DoNotCall annotation would protect no caller.
  @SuppressWarnings("DoNotCallSuggester")
  @Patch(RandomGenerator.class)
  public static double nextExponential(RandomGenerator self) {
    throw new UnsupportedOperationException(
        "the browser build lacks the JDK's exponential distribution; use glomers watch");
  }

  @Patch(Collections.class)
  public static NavigableSet<?> unmodifiableNavigableSet(NavigableSet<?> set) {
    return set;
  }

  @Patch(Arrays.class)
  public static void parallelPrefix(int[] numbers, IntBinaryOperator operator) {
    for (int i = 1; i < numbers.length; i++) {
      numbers[i] = operator.applyAsInt(numbers[i - 1], numbers[i]);
    }
  }

  @Patch(String.class)
  public static Stream<String> lines(String self) {
    String[] lines = self.split("\r\n|\r|\n", -1);
    // A line end at the end of the text begins no further line.
    int count = lines[lines.length - 1].isEmpty() ? lines.length - 1 : lines.length;
    return Arrays.asList(lines).subList(0, count).stream();
  }

  @Patch(Integer.class)
  public static int parseUnsignedInt(String text) {
    long number = Long.parseLong(text);
    if (text.startsWith("-") || number >>> 32 != 0) {
      throw new NumberFormatException(text);
    }
    return (int) number;
  }

  /** Replaces TeaVM's slow version, which uses decimals. Nodes call this method very often. */
  @Patch(Duration.class)
  public static Duration multipliedBy(Duration self, long factor) {
    return Duration.ofNanos(Math.multiplyExact(self.toNanos(), factor));
  }

  @Patch(Duration.class)
  public static long dividedBy(Duration self, Duration divisor) {
    return self.toNanos() / divisor.toNanos();
  }

  /** Rounds toward zero, as the JDK does. TeaVM's version rounds negative durations down. */
  @Patch(Duration.class)
  public static long toMillis(Duration self) {
    return self.toNanos() / 1_000_000;
  }

  /** Replaces TeaVM's version, which repeats an index whenever the stream's traversal resumes. */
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

  /**
   * Formats a string, supporting only the specifiers that this project uses, such as {@code %s},
   * {@code %,d} and {@code %8.3f}. TeaVM's version would add the data of all locales to the build.
   */
  @Patch(String.class)
  public static String formatted(String self, Object[] arguments) {
    StringBuilder out = new StringBuilder();
    int nextArgument = 0;
    for (int i = 0; i < self.length(); i++) {
      if (self.charAt(i) != '%') {
        out.append(self.charAt(i));
        continue;
      }
      int modifiersStart = ++i;
      while (",-.0123456789".indexOf(self.charAt(i)) >= 0) {
        i++;
      }
      String modifiers = self.substring(modifiersStart, i);
      char conversion = self.charAt(i);
      switch (conversion) {
        case '%' -> out.append('%');
        case 'n' -> out.append('\n');
        default -> out.append(formatArgument(modifiers, conversion, arguments[nextArgument++]));
      }
    }
    return out.toString();
  }

  /**
   * Formats one argument.
   *
   * @param modifiers the flags, width and precision of the specifier, such as "8.3" in "%8.3f"
   * @param conversion the last character of the specifier, such as 'f' in "%8.3f"
   */
  private static String formatArgument(String modifiers, char conversion, Object argument) {
    int widthEnd = modifiers.contains(".") ? modifiers.indexOf('.') : modifiers.length();
    String text =
        switch (conversion) {
          case 's', 'd' -> String.valueOf(argument);
          case 'x', 'X' -> Long.toHexString(((Number) argument).longValue());
          case 'f' -> {
            int precision = Integer.parseInt(modifiers.substring(widthEnd + 1));
            BigDecimal decimal = new BigDecimal(argument.toString());
            yield decimal.setScale(precision, RoundingMode.HALF_UP).toPlainString();
          }
          default ->
              throw new UnsupportedOperationException(
                  "the browser build does not support the format %" + modifiers + conversion);
        };
    if (modifiers.contains(",")) {
      // Inserts a comma after each digit that is followed by whole groups of three digits.
      text = text.replaceAll("\\d(?=(\\d{3})+(\\.|$))", "$0,");
    }
    String widthDigits = modifiers.substring(0, widthEnd).replace(",", "").replace("-", "");
    int width = widthDigits.isEmpty() ? 0 : Integer.parseInt(widthDigits);
    String filler = modifiers.startsWith("0") ? "0" : " ";
    String padding = filler.repeat(Math.max(0, width - text.length()));
    return modifiers.contains("-") ? text + padding : padding + text;
  }

  @Patch(String.class)
  public static String format(String format, Object[] arguments) {
    return formatted(format, arguments);
  }
}
