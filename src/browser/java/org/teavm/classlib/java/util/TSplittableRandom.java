package org.teavm.classlib.java.util;

import java.util.random.RandomGenerator;

/**
 * The browser's {@link java.util.SplittableRandom}, which returns the same numbers as the JDK's.
 * The algorithm is SplitMix, from Steele, Lea and Flood, "Fast Splittable Pseudorandom Number
 * Generators" (2014).
 */
public final class TSplittableRandom implements RandomGenerator {
  /** The odd increment that is added to the state for each draw. */
  private final long gamma;

  private long state;

  public TSplittableRandom(long seed) {
    this(seed, 0x9e3779b97f4a7c15L);
  }

  private TSplittableRandom(long state, long gamma) {
    this.state = state;
    this.gamma = gamma;
  }

  /** Advances the state, and returns it scrambled by two rounds of xor-shift and multiply. */
  private long advanceAndMix(
      int firstShift, long firstMultiplier, int secondShift, long secondMultiplier) {
    state += gamma;
    long firstRound = (state ^ (state >>> firstShift)) * firstMultiplier;
    return (firstRound ^ (firstRound >>> secondShift)) * secondMultiplier;
  }

  @Override
  public long nextLong() {
    long bits = advanceAndMix(30, 0xbf58476d1ce4e5b9L, 27, 0x94d049bb133111ebL);
    return bits ^ (bits >>> 31);
  }

  @Override
  public int nextInt() {
    return (int) (advanceAndMix(33, 0x62a9d9ed799705f5L, 28, 0xcb24d0a5c88c35b3L) >>> 32);
  }

  public TSplittableRandom split() {
    long seed = nextLong();
    long bits = advanceAndMix(33, 0xff51afd7ed558ccdL, 33, 0xc4ceb9fe1a85ec53L);
    long childGamma = (bits ^ (bits >>> 33)) | 1;
    // An increment with few transitions between 0 and 1 bits would give poor randomness.
    boolean weak = Long.bitCount(childGamma ^ (childGamma >>> 1)) < 24;
    return new TSplittableRandom(seed, weak ? childGamma ^ 0xaaaaaaaaaaaaaaaaL : childGamma);
  }
}
