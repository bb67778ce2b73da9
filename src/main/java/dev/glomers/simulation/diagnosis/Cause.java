package dev.glomers.simulation.diagnosis;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * An explanation, for a beginner, of why a run failed. The texts contain no markup, but they may
 * quote anything that a node wrote.
 *
 * @param kind the kind of the anomaly that is explained; or {@link #TOO_MANY_MESSAGES}, {@link
 *     #OVERLOAD}, or {@code slowest} for an exceeded limit on latency
 * @param observation what happened in the run, in a sentence or two
 * @param remedy the suggested fix, as a question if several mistakes fit; may be empty
 * @param evidence the events or messages that show what happened, one on each line
 */
public record Cause(
    String kind, @JsonProperty("what") String observation, String remedy, List<String> evidence) {
  /** The kind of a cause that says where a run's many messages came from. */
  static final String TOO_MANY_MESSAGES = "cost";

  /** The kind of a cause that blames timeouts on the machine that ran the test. */
  static final String OVERLOAD = "overload";

  /** Creates a cause whose evidence is some messages, which are listed in the order of sending. */
  Cause(String kind, String observation, String remedy, TracedMessage... evidence) {
    this(
        kind,
        observation,
        remedy,
        Stream.of(evidence)
            .distinct()
            .sorted(Comparator.comparingLong(TracedMessage::id))
            .map(TracedMessage::toString)
            .toList());
  }

  Cause withEvidence(List<String> lines) {
    return new Cause(kind, observation, remedy, lines);
  }
}
