package dev.glomers.simulation.network;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** Random choices that {@link RandomGenerator} does not offer. */
public final class RandomDraws {
  private RandomDraws() {}

  /** Returns a copy of the list in random order (Fisher-Yates shuffle). */
  public static <T> List<T> shuffled(List<T> elements, RandomGenerator random) {
    List<T> shuffled = new ArrayList<>(elements);
    for (int i = shuffled.size() - 1; i > 0; i--) {
      Collections.swap(shuffled, i, random.nextInt(i + 1));
    }
    return shuffled;
  }

  /** Returns a uniformly chosen element of a list that is not empty. */
  public static <T> T pick(List<T> elements, RandomGenerator random) {
    return elements.get(random.nextInt(elements.size()));
  }

  /** Draws a number between two positive bounds, with every order of magnitude equally likely. */
  public static double logUniform(double min, double max, RandomGenerator random) {
    return min * Math.pow(max / min, random.nextDouble());
  }
}
