package dev.glomers.simulation.diagnosis;

import java.util.Collection;

/** Formats times, counts, lists of nodes and long texts for the sentences of a {@link Cause}. */
public final class Phrases {
  private static final int MAX_LISTED_NODES = 5;
  private static final int MAX_QUOTED_CHARS = 200;

  private Phrases() {}

  /** Formats a time since the start of the run, such as {@code 5.759 s}. */
  public static String time(long nanos) {
    return "%.3f s".formatted(nanos / 1e9);
  }

  /** Formats a count with its noun, such as {@code 1 hop} or {@code 3 hops}. */
  public static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /** Lists the ids of a few nodes, or gives only their number if there are many. */
  public static String nodeList(Collection<String> nodes) {
    return nodes.size() > MAX_LISTED_NODES ? nodes.size() + " nodes" : String.join(", ", nodes);
  }

  /** Shortens a text that is too long to quote in full. */
  public static String abbreviate(String text) {
    return text.length() <= MAX_QUOTED_CHARS ? text : text.substring(0, MAX_QUOTED_CHARS) + "...";
  }
}
