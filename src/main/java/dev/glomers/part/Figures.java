package dev.glomers.part;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiPredicate;

/** The measurements of a test, as far as there are any, or bounds for them. */
public record Figures(Map<Figure, Double> values) {
  /** Nothing was measured, or nothing is bounded. */
  public static final Figures NONE = new Figures(Map.of());

  public enum Figure {
    /** Messages between nodes and to services for each client operation. */
    MSGS_PER_OP("msgs/op"),
    /** Of the stable latency for broadcast and g-set, and of the operations' latency otherwise. */
    LATENCY_MEDIAN("median ms"),
    LATENCY_MAX("max ms"),
    /** How long an acknowledged message of the log, or add to the counter, stayed unseen. */
    WORST_LAG("lag ms"),
    /** All messages, including the clients', for each client operation. */
    ALL_MSGS_PER_OP("all msgs/op"),
    /** The share of operations that succeeded. */
    AVAILABILITY("available");

    private final String words;

    Figure(String words) {
      this.words = words;
    }

    @Override
    public String toString() {
      return words;
    }
  }

  /** A figure in words; empty if there is none. */
  public String text(Figure figure) {
    return find(figure)
        .map(value -> figure == Figure.AVAILABILITY ? "%.4f".formatted(value) : text(value))
        .orElse("");
  }

  public Optional<Double> find(Figure figure) {
    return Optional.ofNullable(values.get(figure));
  }

  /** The worse of the two values of each figure. */
  public Figures worst(Figures other) {
    Map<Figure, Double> worst = new EnumMap<>(Figure.class);
    worst.putAll(values);
    other.values.forEach(
        (figure, value) ->
            worst.merge(figure, value, figure == Figure.AVAILABILITY ? Double::min : Double::max));
    return new Figures(worst);
  }

  /** The figures that are not below their limit, in words. */
  public List<String> overLimit(Figures limit) {
    return compare(limit, "limit", (figure, bound) -> figure >= bound);
  }

  /** For a changed test: says which official limits it would exceed; empty if there are none. */
  public Optional<String> overUnappliedLimit(Figures limit) {
    List<String> over = overLimit(limit);
    return over.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "limits apply only to the unchanged official test, but this test would exceed them: "
                + String.join("; ", over));
  }

  /** The figures that exceed their goal, in words. */
  public List<String> overGoal(Figures goal) {
    return compare(goal, "goal", (figure, bound) -> figure > bound);
  }

  /** Replaced by {@link #find}, as are the five that follow. */
  @Deprecated
  public OptionalDouble msgsPerOp() {
    return number(Figure.MSGS_PER_OP);
  }

  @Deprecated
  public OptionalDouble allMsgsPerOp() {
    return number(Figure.ALL_MSGS_PER_OP);
  }

  @Deprecated
  public OptionalDouble availability() {
    return number(Figure.AVAILABILITY);
  }

  @Deprecated
  public Optional<Duration> latencyMedian() {
    return time(Figure.LATENCY_MEDIAN);
  }

  @Deprecated
  public Optional<Duration> latencyMax() {
    return time(Figure.LATENCY_MAX);
  }

  @Deprecated
  public Optional<Duration> worstLag() {
    return time(Figure.WORST_LAG);
  }

  private OptionalDouble number(Figure figure) {
    return find(figure).stream().mapToDouble(value -> value).findFirst();
  }

  private Optional<Duration> time(Figure figure) {
    return find(figure).map(millis -> Duration.ofNanos(Math.round(millis * 1e6)));
  }

  private List<String> compare(Figures bounds, String what, BiPredicate<Double, Double> over) {
    List<String> words = new ArrayList<>();
    bounds.values.forEach(
        (figure, bound) -> {
          if (find(figure).filter(value -> over.test(value, bound)).isPresent()) {
            words.add("%s %s, %s %s".formatted(text(figure), figure, what, text(bound)));
          }
        });
    return words;
  }

  /** A number with at least three significant digits. */
  public static String text(double value) {
    MathContext digits = Math.abs(value) < 100 ? new MathContext(3) : MathContext.UNLIMITED;
    return BigDecimal.valueOf(Math.abs(value) < 100 ? value : Math.rint(value))
        .round(digits)
        .stripTrailingZeros()
        .toPlainString();
  }
}
