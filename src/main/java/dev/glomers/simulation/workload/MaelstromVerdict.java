package dev.glomers.simulation.workload;

import java.util.List;
import java.util.stream.Stream;

/**
 * What is known about Maelstrom's verdict on a run, apart from the run's anomalies. The anomalies
 * alone do not decide it: Maelstrom rejects some runs that violate no guarantee, and it cannot
 * carry out every test of ours.
 *
 * @param predictable whether the anomalies and the objections determine Maelstrom's verdict
 * @param objections the reasons for which Maelstrom certainly does not pass the run; each completes
 *     the phrase "a run in which"
 */
public record MaelstromVerdict(boolean predictable, List<String> objections) {
  /** The anomalies alone decide. */
  public static final MaelstromVerdict NO_OBJECTION = new MaelstromVerdict(true, List.of());

  /** Maelstrom may or may not pass the run. */
  public static final MaelstromVerdict UNKNOWN = new MaelstromVerdict(false, List.of());

  public MaelstromVerdict {
    objections = List.copyOf(objections);
  }

  /** Maelstrom does not pass a run in which this happens. */
  public static MaelstromVerdict objection(String reason) {
    return new MaelstromVerdict(true, List.of(reason));
  }

  /** Combines two verdicts on different aspects of one run. */
  public MaelstromVerdict and(MaelstromVerdict other) {
    return new MaelstromVerdict(
        predictable && other.predictable,
        Stream.concat(objections.stream(), other.objections.stream()).distinct().toList());
  }

  /** Whether Maelstrom passes the run, provided that it finds none of the anomalies. */
  public boolean passes() {
    return predictable && objections.isEmpty();
  }

  /** The objections as sentences, without a full stop. */
  public List<String> sentences() {
    return objections.stream().map("Maelstrom does not pass a run in which "::concat).toList();
  }
}
