package dev.glomers.part;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * A set of performance figures, such as messages per operation and median latency. The values are
 * either the measurements of a run, or upper bounds on those measurements. There are two kinds of
 * bounds: a <em>limit</em> is set by the official challenge, and a <em>goal</em> is a stricter
 * target that this project sets for its own solution.
 *
 * @param values the value of each figure; a figure that was not measured, or has no bound, is
 *     absent
 */
public record Figures(Map<Figure, Double> values) {
  /** The empty set: no measurements, or no bounds. */
  public static final Figures NONE = new Figures(Map.of());

  private static final MathContext THREE_DIGITS = new MathContext(3);

  /** A quantity that is measured in a run. {@link #toString} returns its heading in tables. */
  public enum Figure {
    /** The number of messages between nodes, and to and from services, per client operation. */
    MSGS_PER_OP("msgs/op"),
    /**
     * The median latency in milliseconds. For broadcast and g-set this is Maelstrom's stable
     * latency, the time until a value appears in every read. For other workloads it is the time
     * that a client waits for a reply.
     */
    LATENCY_MEDIAN("median ms"),
    /** The maximum, in milliseconds, of the latency that {@link #LATENCY_MEDIAN} describes. */
    LATENCY_MAX("max ms"),
    /**
     * The longest time, in milliseconds, for which an acknowledged write (a send to the Kafka-style
     * log, or an add to the counter) stayed invisible to readers.
     */
    WORST_LAG("lag ms"),
    /** The number of all messages per client operation, including client requests and replies. */
    ALL_MSGS_PER_OP("all msgs/op"),
    /** The fraction of the client operations that succeeded, from 0 to 1. */
    AVAILABILITY("available");

    private final String heading;

    Figure(String heading) {
      this.heading = heading;
    }

    @Override
    public String toString() {
      return heading;
    }
  }

  /** Returns the value of a figure, or empty if this set has no value for the figure. */
  public Optional<Double> find(Figure figure) {
    return Optional.ofNullable(values.get(figure));
  }

  /** Formats the value of a figure for display. Returns "" if this set has no value for it. */
  public String format(Figure figure) {
    return find(figure)
        .map(value -> figure == Figure.AVAILABILITY ? "%.4f".formatted(value) : format(value))
        .orElse("");
  }

  /**
   * Formats a number for display, without trailing zeros. A number below 100 is rounded to three
   * significant digits, and a larger number to an integer.
   */
  public static String format(double value) {
    BigDecimal rounded =
        Math.abs(value) < 100
            ? BigDecimal.valueOf(value).round(THREE_DIGITS)
            : BigDecimal.valueOf(Math.rint(value));
    return rounded.stripTrailingZeros().toPlainString();
  }

  /**
   * Combines two sets of measurements by keeping the worse value of each figure: the lower
   * availability, and the higher value of every other figure.
   */
  public Figures mergeWorst(Figures other) {
    Map<Figure, Double> worst = new EnumMap<>(Figure.class);
    worst.putAll(values);
    other.values.forEach(
        (figure, value) ->
            worst.merge(figure, value, figure == Figure.AVAILABILITY ? Double::min : Double::max));
    return new Figures(worst);
  }

  /**
   * Describes each measurement that reaches or exceeds its limit, such as {@code 31 msgs/op, limit
   * 30}. The official challenges require a value strictly below the limit.
   */
  public List<String> overLimit(Figures limit) {
    return describeViolations(limit, "limit", (measured, bound) -> measured >= bound);
  }

  /**
   * Describes each measurement that exceeds its goal, such as {@code 1.4 msgs/op, goal 1.3}. A
   * value equal to the goal meets the goal.
   */
  public List<String> overGoal(Figures goal) {
    return describeViolations(goal, "goal", (measured, bound) -> measured > bound);
  }

  /**
   * Returns a remark for a test whose options differ from the official ones. The official limits
   * cannot fail such a test, so the remark only lists the limits that these measurements exceed.
   * Returns empty if they exceed no limit.
   */
  public Optional<String> remarkOnUnenforcedLimits(Figures limit) {
    List<String> violations = overLimit(limit);
    return violations.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "limits apply only to the unchanged official test, but this test would exceed them: "
                + String.join("; ", violations));
  }

  private List<String> describeViolations(
      Figures bounds, String boundName, BiPredicate<Double, Double> violates) {
    List<String> descriptions = new ArrayList<>();
    bounds.values.forEach(
        (figure, bound) -> {
          Double measured = values.get(figure);
          if (measured != null && violates.test(measured, bound)) {
            descriptions.add(
                "%s %s, %s %s".formatted(format(figure), figure, boundName, format(bound)));
          }
        });
    return descriptions;
  }
}
