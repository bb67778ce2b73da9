package dev.glomers.session.process;

import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.network.Trace;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Notes the interventions of a run of real processes, as the values of {@code test --do}. */
final class InterventionLog implements Trace {
  private final List<String> planned;
  private final Consumer<List<String>> onChange;

  /**
   * The latest time that {@code --do} accepts. A click may be later, while requests are pending.
   */
  private final long lastMillis;

  private final List<String> applied = new ArrayList<>();

  /** Until the clients begin, this is so large that every intervention gets the time 0. */
  private long mainPhaseStartNanos = Long.MAX_VALUE;

  /**
   * Creates the log of one run.
   *
   * @param planned the interventions of the command line
   * @param onChange receives the interventions so far, and the planned ones that are not yet due
   */
  InterventionLog(List<String> planned, int timeLimitSeconds, Consumer<List<String>> onChange) {
    this.planned = planned;
    lastMillis = timeLimitSeconds * 1000L - 1;
    this.onChange = onChange;
  }

  @Override
  public void phase(long timeNanos, String name) {
    if (name.equals(MAIN_PHASE)) {
      mainPhaseStartNanos = timeNanos;
    }
  }

  @Override
  public void intervened(long timeNanos, String command) {
    long elapsedNanos = timeNanos - mainPhaseStartNanos;
    long millis = Math.min(Math.max(0, elapsedNanos) / 1_000_000, lastMillis);
    applied.add(BigDecimal.valueOf(millis, 3) + " " + command);
    Stream<String> notYetDue =
        planned.stream().filter(action -> Intervention.parse(action).timeNanos() > elapsedNanos);
    onChange.accept(Stream.concat(applied.stream(), notYetDue).toList());
  }
}
