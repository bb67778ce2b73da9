package dev.glomers.support.text;

/** Formats the times and the counts in sentences. */
public final class Phrases {
  private Phrases() {}

  public static String time(long nanos) {
    return "%.3f s".formatted(nanos / 1e9);
  }

  /** Returns a count with a noun whose plural ends in "s", such as {@code 2 requests}. */
  public static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /** Returns {@code the only request}, {@code both requests} or {@code all 3 requests}. */
  public static String all(long count, String noun) {
    if (count == 1) {
      return "the only " + noun;
    }
    return count == 2 ? "both " + noun + "s" : "all " + count(count, noun);
  }
}
