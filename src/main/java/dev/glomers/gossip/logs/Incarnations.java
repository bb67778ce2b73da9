package dev.glomers.gossip.logs;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Tracks this node's own incarnation and the latest known incarnation of every node. An incarnation
 * is one run of a node's process, from start to crash.
 *
 * <p>An incarnation's name, such as {@code n3.k2f}, consists of the node's ID and a number in base
 * 36. Of two incarnations of one node, the one with the greater number counts as newer.
 */
public final class Incarnations {
  /** Stands for the last number of a node that remembers no earlier incarnation. */
  public static final long NO_NUMBER = -1;

  private static final int RADIX = 36;

  /**
   * The range of the random part of an incarnation number. The random part makes it unlikely that
   * two incarnations which start from the same clock reading choose the same number.
   */
  private static final int RANDOM_RANGE = 1024;

  /** The name of the highest-numbered incarnation seen so far, by node ID. */
  private final Map<String, String> latestByNode = new HashMap<>();

  /** The name of this node's incarnation. Only {@link #supersede} changes it. */
  private String own;

  public Incarnations(String own) {
    this.own = own;
    observe(own);
  }

  /** Derives an incarnation number from the wall clock, for a node whose state may be lost. */
  private static long numberFromClock(Instant now, RandomGenerator random) {
    return now.toEpochMilli() * RANDOM_RANGE + random.nextInt(RANDOM_RANGE);
  }

  /** Returns a number above the last number that a node remembers, from the clock if possible. */
  public static long numberAfter(long last, Instant now, RandomGenerator random) {
    long fromClock = numberFromClock(now, random);
    return fromClock > last ? fromClock : randomNumberAbove(last, random);
  }

  /**
   * Chooses a number when the clock has gone backward. Any greater number works, but a forgotten
   * incarnation may have started from the same number. The step is therefore random, and two
   * incarnations take the same step about once in a million times.
   */
  private static long randomNumberAbove(long number, RandomGenerator random) {
    return number + 1 + random.nextInt(RANDOM_RANGE * RANDOM_RANGE);
  }

  public static String name(String node, long number) {
    return node + "." + Long.toString(number, RADIX);
  }

  public static String nodeOf(String incarnation) {
    return incarnation.substring(0, incarnation.lastIndexOf('.'));
  }

  public static long numberOf(String incarnation) {
    return Long.parseLong(incarnation.substring(incarnation.lastIndexOf('.') + 1), RADIX);
  }

  /** Returns whether the incarnation has the number 0, and therefore has no predecessor. */
  public static boolean isFirst(String incarnation) {
    return incarnation.endsWith(".0");
  }

  public static boolean isNewer(String incarnation, String other) {
    return !incarnation.equals(other) && numberOf(incarnation) > numberOf(other);
  }

  String own() {
    return own;
  }

  /** Returns the node's latest known incarnation, or null if none is known. */
  public @Nullable String latestOf(String node) {
    return latestByNode.get(node);
  }

  /** Returns the latest known incarnation of each node, including this node. */
  public Collection<String> latest() {
    return latestByNode.values();
  }

  /** Records that an incarnation exists. */
  public void observe(String incarnation) {
    String node = nodeOf(incarnation);
    String latest = latestByNode.get(node);
    if (latest == null || isNewer(incarnation, latest)) {
      latestByNode.put(node, incarnation);
    }
  }

  /**
   * Renames this node's incarnation if a peer knows this node by a higher number, because the peer
   * would otherwise ignore this node as outdated. That happens when the wall clock goes backward
   * across a restart.
   *
   * @param knownToPeer the incarnation by which a peer addressed this node, or the empty string
   * @return whether this node's incarnation was renamed
   */
  public boolean supersede(String knownToPeer, RandomGenerator random) {
    boolean isOutnumbered =
        !knownToPeer.isEmpty()
            && !knownToPeer.equals(own)
            && nodeOf(knownToPeer).equals(nodeOf(own))
            && isNewer(knownToPeer, own);
    if (isOutnumbered) {
      own = name(nodeOf(own), randomNumberAbove(numberOf(knownToPeer), random));
      observe(own);
    }
    return isOutnumbered;
  }
}
