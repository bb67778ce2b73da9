package dev.glomers.consensus;

import dev.glomers.protocol.Json;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A state machine as the engine sees it. Decoding a command is a separate step from running it, so
 * that a node can check a command that it does not run yet.
 *
 * @param encoder converts a submitted command to the value that the leader receives
 * @param decoder converts that value to the function that runs the command on the state
 */
record Machine<R>(
    UnaryOperator<Object> encoder, Function<Json, Function<Map<Json, Json>, R>> decoder) {
  /** A plain function decodes its own commands. */
  static <R> Machine<R> of(BiFunction<Map<Json, Json>, Json, R> function) {
    return new Machine<>(command -> command, command -> state -> function.apply(state, command));
  }
}
