package dev.glomers.gossip.logs;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * This node's life, and the latest life of each node that it has heard of. A life's name has the
 * node and a number, {@code n3.k2f}, which is greater in a later life.
 */
public final class Incarnations {
  private static final int RADIX = 36;

  /** Lives that begin in the same millisecond draw one of so many numbers. */
  private static final int IN_A_MILLISECOND = 1024;

  private final Map<String, String> latest = new HashMap<>();

  private String own;

  public Incarnations(String own) {
    this.own = own;
    observe(own);
  }

  /** A number for a life that begins now, where nothing remembers those of former lives. */
  public static long numberFromClock(Instant now, RandomGenerator random) {
    return now.toEpochMilli() * IN_A_MILLISECOND + random.nextInt(IN_A_MILLISECOND);
  }

  public static String name(String node, long number) {
    return node + "." + Long.toString(number, RADIX);
  }

  public static String nodeOf(String life) {
    return life.substring(0, life.lastIndexOf('.'));
  }

  public static long numberOf(String life) {
    return Long.parseLong(life.substring(life.lastIndexOf('.') + 1), RADIX);
  }

  public static boolean isFirst(String life) {
    return life.endsWith(".0");
  }

  public static boolean isNewer(String life, String other) {
    return !life.equals(other) && numberOf(life) > numberOf(other);
  }

  public String own() {
    return own;
  }

  /**
   * Takes a greater number if a peer knows of a life with a greater one, as {@code known} says,
   * which is empty if it knows of none; returns whether it did.
   */
  public boolean supersede(String known, RandomGenerator random) {
    boolean later =
        !known.isEmpty()
            && !known.equals(own)
            && nodeOf(known).equals(nodeOf(own))
            && isNewer(known, own);
    if (later) {
      // Any greater number will do, but two lives must not take the same.
      own = name(nodeOf(own), numberOf(known) + 1 + random.nextInt(IN_A_MILLISECOND));
      observe(own);
    }
    return later;
  }

  public @Nullable String latestOf(String node) {
    return latest.get(node);
  }

  public Collection<String> latest() {
    return latest.values();
  }

  public void observe(String life) {
    latest.merge(nodeOf(life), life, (known, told) -> isNewer(told, known) ? told : known);
  }
}
