package dev.glomers.simulation.diagnosis;

import java.util.List;

/**
 * An explanation, for a beginner, of why a run failed. The texts contain no markup, but they may
 * quote anything that a node wrote.
 *
 * @param kind the kind of the anomaly that is explained; or {@link #TOO_MANY_MESSAGES}, or {@code
 *     slowest} for an exceeded limit on latency
 * @param mistake the mistake that the run proves, or {@link Mistake#UNPROVEN}
 * @param observation what happened in the run, in a few sentences
 * @param remedy the usual fix for the mistake; may be empty
 * @param evidence the events or messages that show what happened, one on each line
 */
public record Cause(
    String kind, Mistake mistake, String observation, String remedy, List<String> evidence) {
  /** The kind of a cause that says where a run's many messages came from. */
  static final String TOO_MANY_MESSAGES = "cost";

  /** Returns whether the run proves a mistake. Otherwise this object only describes a symptom. */
  public boolean isProven() {
    return mistake != Mistake.UNPROVEN;
  }
}
