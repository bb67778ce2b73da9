package dev.glomers.simulation;

import dev.glomers.history.Anomaly;
import dev.glomers.history.History;
import dev.glomers.history.Latency;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.SkippedCheck;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.workload.catalog.AnomalyKinds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of running a {@link Simulation} with one seed: the anomalies that the checkers found,
 * and the measurements.
 *
 * <pre>{@code
 * Run run = simulation.run(1);
 * if (!run.valid()) {
 *   run.anomalies().forEach(System.out::println);
 *   run.log().forEach(System.out::println);
 * }
 * // A valid run proves little if its faults had no effect.
 * assertThat(run.effects()).containsKey("partition: dropped");
 * assertThat(run.serverMessagesPerOperation()).isLessThan(20);
 * }</pre>
 *
 * @param seed the seed that reproduces this run
 * @param anomalies the violations that the checkers found, with the most informative first
 * @param skippedChecks the checks that could not be made, each with the reason
 * @param figures the checkers' counts and measurements, by name
 * @param latency the latency to which a part's limits apply. This is the workload's own measure if
 *     it has one, such as the time until a broadcast is visible at all nodes. Otherwise it is the
 *     latency of the successful operations.
 * @param operations the number of client operations, not counting the extra probes that Maelstrom
 *     would not send
 * @param messages the number of messages that were sent
 * @param serverMessages the number of messages that were neither from nor to a client
 * @param availability the fraction of the operations that succeeded, from 0 to 1
 * @param effects how often each fault started and had an effect, with keys such as {@code
 *     partition: started} and {@code partition: dropped}
 * @param situations maps each coverage point that the nodes declared to whether any node reached
 *     it. It is empty unless {@link Simulation#marking} has enabled the recording of coverage.
 * @param log the first 100 lines that the nodes' runtime logged, such as the failures of handlers,
 *     followed by the first 100 lines that the challenges logged. A trace receives all lines.
 * @param history all client operations; absent after {@link #withoutHistory}
 * @param plan the faults and operations that took place; absent after {@link #withoutHistory}
 * @param maelstrom what is known about the verdict that Maelstrom would give, apart from the
 *     anomalies
 */
public record Run(
    long seed,
    List<Anomaly> anomalies,
    List<SkippedCheck> skippedChecks,
    Map<String, Number> figures,
    Optional<Latency> latency,
    int operations,
    long messages,
    long serverMessages,
    double availability,
    Map<String, Long> effects,
    SortedMap<String, Boolean> situations,
    List<String> log,
    Optional<History> history,
    Optional<Plan> plan,
    MaelstromVerdict maelstrom) {
  /** Returns the descriptions of the {@link #skippedChecks}. */
  public List<String> unchecked() {
    return skippedChecks.stream().map(SkippedCheck::description).toList();
  }

  /** Returns whether the checkers found no anomaly. */
  public boolean valid() {
    return anomalies.isEmpty();
  }

  /**
   * Returns the anomaly by which an invalid run is explained, shrunk, saved and grouped.
   *
   * @throws java.util.NoSuchElementException if the run is valid
   */
  public Anomaly gravestAnomaly() {
    return anomalies.stream().sorted(AnomalyKinds.GRAVEST_FIRST).findFirst().orElseThrow();
  }

  /**
   * Returns whether the checkers found no anomaly, but could not decide a check that the test asked
   * for. The {@link #skippedChecks} name that check.
   */
  public boolean inconclusive() {
    return valid() && skippedChecks.stream().anyMatch(SkippedCheck::leavesVerdictOpen);
  }

  /** Returns a clause that says why the simulator may have caused this run's failure, if it may. */
  public Optional<String> doubt() {
    for (SkippedCheck check : skippedChecks) {
      if (check instanceof SkippedCheck.Doubt doubt) {
        return Optional.of(doubt.cause());
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the time since the start of the run at which the clients stopped because a violation
   * was certain, or empty if that did not happen. See {@link Simulation#endingEarly}.
   */
  public Optional<Duration> endedEarlyAt() {
    for (SkippedCheck check : skippedChecks) {
      if (check instanceof SkippedCheck.EndedEarly end) {
        return Optional.of(Duration.ofMillis(end.timeMillis()));
      }
    }
    return Optional.empty();
  }

  /** Returns true if Maelstrom would pass this run, and false if it would not or we cannot tell. */
  public boolean passesMaelstrom() {
    return maelstrom.passes() && anomalies.stream().allMatch(Anomaly::beyondMaelstrom);
  }

  /**
   * Returns the messages between servers per operation, which Maelstrom reports under {@code
   * :servers}.
   */
  public double serverMessagesPerOperation() {
    return perOperation(serverMessages);
  }

  /** Returns all messages per operation, which Maelstrom reports under {@code :all}. */
  public double messagesPerOperation() {
    return perOperation(messages);
  }

  /**
   * Returns the measurements that are compared with a part's performance limits and goals. A run
   * that {@linkplain #endedEarlyAt ended early} has none, because the limits apply to whole runs.
   */
  public Figures measured() {
    if (endedEarlyAt().isPresent()) {
      return Figures.NONE;
    }
    Map<Figure, Double> measured = new EnumMap<>(Figure.class);
    if (operations > 0) {
      measured.put(Figure.MSGS_PER_OP, serverMessagesPerOperation());
      measured.put(Figure.ALL_MSGS_PER_OP, messagesPerOperation());
      measured.put(Figure.AVAILABILITY, availability);
    }
    latency.ifPresent(
        quantiles -> {
          measured.put(Figure.LATENCY_MEDIAN, quantiles.p50Nanos() / 1e6);
          measured.put(Figure.LATENCY_MAX, quantiles.maxNanos() / 1e6);
        });
    Number lag = figures.get("worst-lag-ms");
    if (lag != null) {
      measured.put(Figure.WORST_LAG, lag.doubleValue());
    }
    return new Figures(measured);
  }

  /** Returns the {@link #figures} as one line of text, with a name and a value for each. */
  public String counted() {
    return figures.entrySet().stream()
        .map(figure -> figure.getKey() + " " + Figures.format(figure.getValue().doubleValue()))
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns a copy without the history and the plan, which saves memory when many runs are kept.
   */
  public Run withoutHistory() {
    return copyWith(anomalies, skippedChecks, Optional.empty(), Optional.empty());
  }

  /** Returns a copy that has one more anomaly, at the front of its list. */
  public Run with(Anomaly anomaly) {
    return copyWith(
        Stream.concat(Stream.of(anomaly), anomalies.stream()).toList(),
        skippedChecks,
        history,
        plan);
  }

  /** Returns a copy without the anomalies that a predicate selects. */
  public Run without(Predicate<Anomaly> isRemoved) {
    return copyWith(
        anomalies.stream().filter(isRemoved.negate()).toList(), skippedChecks, history, plan);
  }

  Run withDoubt(String doubt) {
    List<SkippedCheck> skipped = new ArrayList<>(skippedChecks);
    skipped.add(new SkippedCheck.Doubt(doubt));
    return copyWith(anomalies, List.copyOf(skipped), history, plan);
  }

  Run withHistory(History history, Plan plan) {
    return copyWith(anomalies, skippedChecks, Optional.of(history), Optional.of(plan));
  }

  private Run copyWith(
      List<Anomaly> anomalies,
      List<SkippedCheck> skippedChecks,
      Optional<History> history,
      Optional<Plan> plan) {
    return new Run(
        seed,
        anomalies,
        skippedChecks,
        figures,
        latency,
        operations,
        messages,
        serverMessages,
        availability,
        effects,
        situations,
        log,
        history,
        plan,
        maelstrom);
  }

  private double perOperation(long count) {
    return operations == 0 ? 0 : (double) count / operations;
  }
}
