package dev.glomers.simulation.network;

import java.util.SplittableRandom;

/**
 * Derives independent, named random generators from the seed of a run.
 *
 * <p>Each fault, link, node and operation draws from its own generator, so removing one of them
 * from a run does not change the draws of the others. Shrinking relies on this. A name is hashed
 * into its generator's seed, so changing a name changes every run and breaks saved failures.
 */
public record RandomStreams(long seed) {
  /** Returns a new generator. Equal seeds and names give equal sequences of numbers. */
  public SplittableRandom of(String name) {
    return of(name, 0);
  }

  /** Returns a new generator for one item of a named series, such as operation number 7. */
  public SplittableRandom of(String name, long index) {
    long nameBits = (long) name.hashCode() << Integer.SIZE;
    long seriesSeed = new SplittableRandom(seed + nameBits).nextLong();
    return new SplittableRandom(seriesSeed + index);
  }
}
