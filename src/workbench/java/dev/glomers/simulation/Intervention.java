package dev.glomers.simulation;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.JsonFields;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A fault or a request that a user injects into a run by hand, at a chosen time. It takes effect
 * after all other events that have the same time.
 *
 * <pre>{@code
 * Run run =
 *     simulation
 *         .with(
 *             List.of(
 *                 Intervention.parse("2.5 kill n1"),
 *                 Intervention.parse("3 cut n0 n2"),
 *                 Intervention.parse("4 start n1")))
 *         .run(1);
 * }</pre>
 *
 * <p>These commands exist:
 *
 * <ul>
 *   <li>{@code kill n1}, {@code start n1}, {@code pause n1} and {@code resume n1} control a node.
 *   <li>{@code cut n0 n1} partitions two nodes from each other, and {@code cut n0} isolates one
 *       node. {@code mend} with the same nodes heals that partition.
 *   <li>{@code lose n0 n1} drops the next message from n0 that would reach n1, even if that message
 *       is already in flight.
 *   <li>{@code ask n1} sends the node one random operation of the workload. If a JSON object
 *       follows the node's ID, that object is sent as the body of a request instead.
 * </ul>
 *
 * @param timeNanos the time since the start of the run. On the real clock it counts from the start
 *     of the clients, because processes need a different time to start in each run.
 * @param verb the first word of the command, such as {@code kill}
 * @param arguments the node IDs that follow the verb, and for {@code ask} an optional JSON body
 */
public record Intervention(long timeNanos, String verb, List<String> arguments) {
  /** The number of decimal places by which a time in seconds differs from one in nanoseconds. */
  private static final int NANOS_SCALE = 9;

  /** The verbs of the commands, each with the number of arguments that it accepts. */
  enum Action {
    KILL(1, 1),
    START(1, 1),
    PAUSE(1, 1),
    RESUME(1, 1),
    CUT(1, 2),
    MEND(1, 2),
    LOSE(2, 2),
    ASK(1, 2);

    private final int minArguments;
    private final int maxArguments;

    Action(int minArguments, int maxArguments) {
      this.minArguments = minArguments;
      this.maxArguments = maxArguments;
    }

    private static Optional<Action> ofVerb(String verb) {
      return Arrays.stream(values())
          .filter(action -> action.name().toLowerCase(Locale.ROOT).equals(verb))
          .findFirst();
    }

    private boolean accepts(int argumentCount) {
      return argumentCount >= minArguments && argumentCount <= maxArguments;
    }
  }

  /**
   * Creates an intervention.
   *
   * @throws IllegalArgumentException if the verb is unknown or has the wrong number of arguments
   */
  public Intervention {
    arguments = List.copyOf(arguments);
    Optional<Action> action = Action.ofVerb(verb);
    if (action.isEmpty() || !action.get().accepts(arguments.size())) {
      throw new IllegalArgumentException(
          "no such intervention: %s %s".formatted(verb, String.join(" ", arguments)));
    }
  }

  /**
   * Parses a time in seconds followed by a command, such as {@code 2.5 kill n1}. This is the format
   * of {@link #toString}.
   *
   * @throws IllegalArgumentException if the text does not have that format
   */
  public static Intervention parse(String text) {
    String[] timeVerbAndRest = text.strip().split("\\s+", 3);
    try {
      BigDecimal seconds = new BigDecimal(timeVerbAndRest[0]);
      long timeNanos = seconds.movePointRight(NANOS_SCALE).longValueExact();
      String verb = timeVerbAndRest[1];
      // The JSON body after "ask <node>" may contain spaces, so it must not be split.
      String[] arguments = timeVerbAndRest[2].split("\\s+", verb.equals("ask") ? 2 : 0);
      return new Intervention(timeNanos, verb, Arrays.asList(arguments));
    } catch (ArithmeticException | IndexOutOfBoundsException | NumberFormatException e) {
      throw new IllegalArgumentException("not an intervention such as 2.5 kill n1: " + text, e);
    }
  }

  /**
   * Checks that this intervention can be applied to a cluster of the given nodes.
   *
   * @throws IllegalArgumentException if it names a node that does not exist, or its request body is
   *     not a JSON object
   */
  void validate(List<String> nodeIds) {
    List<String> ids = action() == Action.ASK ? List.of(node()) : arguments;
    for (String id : ids) {
      // Only "lose" also accepts IDs that are not those of nodes, such as the ID of a service.
      boolean valid = nodeIds.contains(id) || (action() == Action.LOSE && !id.matches("n\\d{1,8}"));
      if (!valid) {
        throw new IllegalArgumentException("no node " + id + ": " + this);
      }
    }
    rawRequest().ifPresent(Intervention::parseBody);
  }

  Action action() {
    return Action.ofVerb(verb).orElseThrow();
  }

  /** Returns the first argument, which is the affected node or the first of two. */
  String node() {
    return arguments.get(0);
  }

  /**
   * Returns the JSON text of the request to send, if this is an {@code ask} command with a body.
   */
  Optional<String> rawRequest() {
    boolean hasBody = action() == Action.ASK && arguments.size() == 2;
    return hasBody ? Optional.of(arguments.get(1)) : Optional.empty();
  }

  /**
   * Parses the body of an {@code ask} command into its fields.
   *
   * @throws IllegalArgumentException if the text is not a JSON object
   */
  static Map<String, Json> parseBody(String text) {
    return JsonFields.of(text)
        .orElseThrow(() -> new IllegalArgumentException("not a JSON object: " + text));
  }

  /** Returns the verb and its arguments without the time, such as {@code kill n1}. */
  String command() {
    return verb + " " + String.join(" ", arguments);
  }

  @Override
  public String toString() {
    BigDecimal seconds = BigDecimal.valueOf(timeNanos, NANOS_SCALE).stripTrailingZeros();
    return seconds.toPlainString() + " " + command();
  }
}
