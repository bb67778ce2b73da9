package dev.glomers.check.ladder;

import dev.glomers.output.terminal.Progress;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * Counts the trials of one part, for its progress bar. The text names no total, because the {@link
 * Search} adds and omits trials according to their cost. This class is thread-safe.
 */
final class PartProgress {
  /** The trials that the check will probably need, and has not asked for yet. */
  private final Set<Trial> expected = new HashSet<>();

  private int begunCount;
  private String text = "starting";

  /** The share of the bar that is filled, which further expected trials never take back. */
  private double fraction;

  synchronized void expect(List<Trial> trials) {
    expected.addAll(trials);
  }

  /** Records that the check has judged all earlier trials, and now waits for this trial. */
  synchronized void begin(Trial trial) {
    expected.remove(trial);
    fraction = Math.max(fraction, begunCount / (begunCount + 1.0 + expected.size()));
    begunCount++;
    text = "test %d, %s".formatted(begunCount, trial.description());
  }

  /** Names work that belongs to no trial. The name stays until the next trial begins. */
  synchronized void showActivity(String description) {
    text = description;
  }

  synchronized Progress.Position position() {
    return new Progress.Position(text, OptionalDouble.of(fraction));
  }
}
