package dev.glomers.part;

import dev.glomers.support.error.InvalidSettingException;

/**
 * Rejects a value of a test, such as the name of a fault. The code that runs a test does not know
 * whether the value comes from the command line or from a part's properties, so {@link Refusals}
 * looks for the value among these properties.
 */
public final class InvalidOptionException extends InvalidSettingException {
  private static final long serialVersionUID = 1L;

  private final String option;
  private final String value;
  private final String problem;

  /**
   * Creates an exception.
   *
   * @param option the name without a prefix, such as {@code nemesis}
   * @param value the refused text, or the refused element of a list
   */
  public InvalidOptionException(String option, String value, String problem) {
    super(PartProperties.FIRST_TEST_PREFIX + option + ": " + problem);
    this.option = option;
    this.value = value;
    this.problem = problem;
  }

  String option() {
    return option;
  }

  String value() {
    return value;
  }

  /** Returns the same problem as that of the property that has supplied the value. */
  InvalidSettingException blame(String property) {
    return new InvalidSettingException(property, problem);
  }
}
