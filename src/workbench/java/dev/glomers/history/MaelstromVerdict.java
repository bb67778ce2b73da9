package dev.glomers.history;

import java.util.List;
import java.util.stream.Stream;

/**
 * What is known about Maelstrom's verdict on a run, apart from the run's anomalies. The anomalies
 * alone do not decide it: Maelstrom rejects some runs that violate no guarantee, and it cannot
 * carry out every test that this tool can run.
 *
 * @param predictable whether the anomalies and the objections determine Maelstrom's verdict
 * @param objections the reasons for which Maelstrom certainly does not pass the run; each completes
 *     the phrase "a run in which"
 */
public record MaelstromVerdict(boolean predictable, List<String> objections) {
  /** Maelstrom passes the run unless it finds one of the anomalies. */
  public static final MaelstromVerdict NO_OBJECTION = new MaelstromVerdict(true, List.of());

  /** Maelstrom's verdict cannot be predicted: it may or may not pass the run. */
  public static final MaelstromVerdict UNKNOWN = new MaelstromVerdict(false, List.of());

  /**
   * The remark on an anomaly that Maelstrom's checkers do not find in the same history. A run on
   * Maelstrom has another history, in which the same bug may well show.
   */
  public static final String MISSES_ANOMALY =
      "Maelstrom would miss this anomaly, but may reject the node";

  public MaelstromVerdict {
    objections = List.copyOf(objections);
  }

  /**
   * Returns the prediction that Maelstrom rejects the run.
   *
   * @param reason a clause that completes "Maelstrom does not pass a run in which"
   */
  public static MaelstromVerdict objection(String reason) {
    return new MaelstromVerdict(true, List.of(reason));
  }

  /** Returns Maelstrom's objection to a run in which a type of operation never succeeded. */
  public static MaelstromVerdict noSuccess(String type) {
    return objection("no " + type + " succeeds");
  }

  /** Combines two predictions about one run, keeping the objections of both. */
  public MaelstromVerdict and(MaelstromVerdict other) {
    return new MaelstromVerdict(
        predictable && other.predictable,
        Stream.concat(objections.stream(), other.objections.stream()).distinct().toList());
  }

  /** Returns whether Maelstrom certainly passes the run if it finds none of the anomalies. */
  public boolean passes() {
    return predictable && objections.isEmpty();
  }

  /** Returns each objection as a complete sentence, without a final period. */
  public List<String> sentences() {
    return objections.stream().map("Maelstrom does not pass a run in which "::concat).toList();
  }
}
