package dev.glomers.consensus;

/**
 * Chooses the terms in which one incarnation of a server stands for election.
 *
 * <p>A term consists of a <i>round</i>, which counts elections as the paper's terms do, and nine
 * random digits that the incarnation draws at its start. A server's index would not do, because a
 * server may forget a term that it has led. Two incarnations draw the same digits with a chance of
 * one in a billion.
 *
 * <p>Invariant: barring such a collision, no two incarnations use the same term, so a term has one
 * leader even if servers forget their votes. Log Matching (§5.3) rests on that alone.
 */
record Terms(long randomNumber) {
  private static final long TERMS_PER_ROUND = 1_000_000_000;

  /** Returns this incarnation's term in the round that follows the round of the given term. */
  long after(long term) {
    return (roundOf(term) + 1) * TERMS_PER_ROUND + randomNumber % TERMS_PER_ROUND;
  }

  static long roundOf(long term) {
    return term / TERMS_PER_ROUND;
  }
}
