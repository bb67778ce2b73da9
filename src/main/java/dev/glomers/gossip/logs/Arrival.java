package dev.glomers.gossip.logs;

/**
 * What came to a node: item number {@code end} of a log, or the news that its first {@code end}
 * items are stable.
 *
 * @param name the life whose log it is, after "=" if this is news of what is stable: so messages,
 *     journals and stores spell it
 */
public record Arrival(String name, int end) {
  private static final char STABLE = '=';

  static Arrival stable(String life, int end) {
    return new Arrival(STABLE + life, end);
  }

  public boolean isItem() {
    return isItem(name);
  }

  static boolean isItem(String name) {
    return name.isEmpty() || name.charAt(0) != STABLE;
  }

  public String life() {
    return isItem() ? name : name.substring(1);
  }
}
