package dev.glomers.history;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Objects;
import java.util.Optional;

/**
 * A violation of the protocol or of a guarantee of the workload. A run with an anomaly is invalid.
 *
 * <p>Two anomalies are equal if they have the same kind, description and {@code beyondMaelstrom}
 * flag. The anomalies of two runs of one seed are therefore equal, although their evidence refers
 * to different {@link Operation} objects.
 *
 * @param kind the name of the violation, from the literature if it has one there, such as {@code
 *     lost} or {@code G1a}
 * @param evidence the operations, keys, nodes and times that prove the violation
 * @param beyondMaelstrom whether Maelstrom's checkers would miss this anomaly. Maelstrom may still
 *     reject the run for another reason; see {@link MaelstromVerdict}.
 * @param basis the rule that the anomaly breaks, if that is known
 */
public record Anomaly(
    String kind, Evidence evidence, boolean beyondMaelstrom, Optional<Basis> basis) {
  /** Creates an anomaly whose basis is unknown. */
  public Anomaly(String kind, Evidence evidence, boolean beyondMaelstrom) {
    this(kind, evidence, beyondMaelstrom, Optional.empty());
  }

  /** Returns a description for people. It may have several lines, and may change in a release. */
  public String words() {
    return evidence.description();
  }

  /** Returns whether this anomaly breaks only our own advice, and no rule of the challenge. */
  public boolean isWeakness() {
    return basis.orElse(null) instanceof Basis.Advice;
  }

  /**
   * The JSON form of an anomaly, in sweep lines and for the visualizer. It omits the evidence and
   * the basis.
   */
  public record Stored(String kind, String words, boolean beyondMaelstrom) {}

  @JsonValue
  public Stored toStored() {
    return new Stored(kind, words(), beyondMaelstrom);
  }

  @JsonCreator
  public static Anomaly fromStored(Stored stored) {
    return new Anomaly(stored.kind(), new Evidence.Text(stored.words()), stored.beyondMaelstrom());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Anomaly anomaly
        && kind.equals(anomaly.kind)
        && beyondMaelstrom == anomaly.beyondMaelstrom
        && words().equals(anomaly.words());
  }

  @Override
  public int hashCode() {
    return Objects.hash(kind, words(), beyondMaelstrom);
  }

  @Override
  public String toString() {
    return kind + (beyondMaelstrom ? " (Maelstrom does not look for it): " : ": ") + words();
  }
}
