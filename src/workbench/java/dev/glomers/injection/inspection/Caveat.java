package dev.glomers.injection.inspection;

/**
 * A construct in a challenge that the simulator runs differently than a real process does.
 *
 * @param description names the construct, its location and the remedy, without a final period
 * @param withholdsVerdict whether a run with anomalies ends without a verdict, because the
 *     construct may have caused the anomalies
 */
public record Caveat(String description, boolean withholdsVerdict) {
  public Caveat(String description) {
    this(description, /* withholdsVerdict= */ true);
  }
}
