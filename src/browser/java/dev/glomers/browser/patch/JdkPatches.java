package dev.glomers.browser.patch;

import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Patches for methods of the JDK that TeaVM's class library lacks, or has wrong. */
public final class JdkPatches {
  private JdkPatches() {}

  /** Returns a heap size that browsers allow a page. They do not reveal their real limit. */
  @Patch(value = Runtime.class, adds = true)
  public static long maxMemory(Runtime self) {
    return 2_000_000_000;
  }

  @Patch(value = Class.class, adds = true)
  public static boolean isRecord(Class<?> self) {
    return self.getSuperclass() == Record.class;
  }

  @Patch(value = Collections.class, adds = true)
  public static NavigableSet<?> unmodifiableNavigableSet(NavigableSet<?> set) {
    return set;
  }

  @Patch(value = String.class, adds = true)
  public static Stream<String> lines(String self) {
    String[] lines = self.split("\r\n|\r|\n", -1);
    // A line end at the end of the text begins no further line.
    int count = lines[lines.length - 1].isEmpty() ? lines.length - 1 : lines.length;
    return Arrays.asList(lines).subList(0, count).stream();
  }

  @Patch(value = Integer.class, adds = true)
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

  @Patch(value = Duration.class, adds = true)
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
}
