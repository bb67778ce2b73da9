package dev.glomers.history;

/**
 * The rule that a kind of {@link Anomaly} enforces, and the authority behind that rule. Behavior
 * that a source allows has no basis, and so must not be reported as an anomaly.
 */
public sealed interface Basis {
  /** Returns the rule in our own words, as complete sentences that may have names in backticks. */
  String rule();

  Source source();

  /** Returns the rule, followed by a sentence that says whose rule it is. */
  String describe();

  /** A rule that the source states. A node that breaks it fails its part. */
  record Requirement(Source source, String rule) implements Basis {
    @Override
    public String describe() {
      return rule + " (Source: " + source.title() + ".)";
    }
  }

  /**
   * A rule of ours, on a matter that the source leaves open. A node that breaks it has a weakness.
   *
   * @param leeway a sentence that says why the source does not decide the matter
   */
  record Advice(Source source, String rule, String leeway) implements Basis {
    @Override
    public String describe() {
      return rule + " This rule is ours, and not the challenge's.";
    }
  }
}
