package dev.glomers.workload.counter;

import dev.glomers.history.Operation;
import dev.glomers.workload.EndState;
import dev.glomers.workload.counter.CounterWorkload.Add;
import java.math.BigInteger;
import java.util.List;

/**
 * The values that a correct counter may have at the end of a run: the sum of the adds that
 * certainly count, plus the sum of any subset of the uncertain adds.
 *
 * @param certainSum the sum of the adds that every final read must include
 * @param uncertainAddCount the number of adds that a final read may include or omit
 * @param min the lowest possible value, which includes exactly the negative uncertain adds
 * @param offsets a bit set in which bit <i>i</i> is set if {@code min + i} is a possible value
 */
record PossibleSums(long certainSum, int uncertainAddCount, long min, BigInteger offsets) {
  /** Computes the possible values by the usual dynamic program for subset sums. */
  static PossibleSums of(List<Operation> adds, EndState endState) {
    long certainSum = 0;
    int uncertainAddCount = 0;
    long negativeUncertainSum = 0;
    BigInteger offsets = BigInteger.ONE;
    for (Operation add : adds) {
      long delta = add.request(Add.class).delta();
      if (isCertain(add, endState)) {
        certainSum += delta;
      } else {
        uncertainAddCount++;
        negativeUncertainSum += Math.min(0, delta);
        // Starting from the lowest value, including a positive add or omitting a negative add
        // raises the sum by the add's absolute value.
        offsets = offsets.or(offsets.shiftLeft((int) Math.abs(delta)));
      }
    }
    long min = certainSum + negativeUncertainSum;
    return new PossibleSums(certainSum, uncertainAddCount, min, offsets);
  }

  /**
   * Returns whether every final read must include an add. An acknowledged add is still uncertain if
   * the faults ended for other nodes but not for the add's node, which may never have passed it on.
   */
  private static boolean isCertain(Operation add, EndState endState) {
    return add.isOk() && (endState.isAtCoreNode(add) || !endState.expectsConvergence());
  }

  long max() {
    return min + offsets.bitLength() - 1;
  }

  boolean contains(long sum) {
    return min <= sum && sum <= max() && offsets.testBit((int) (sum - min));
  }
}
