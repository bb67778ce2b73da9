package dev.glomers.consensus;

import dev.glomers.protocol.Json;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A state machine as the engine sees it. Decoding a command is a separate step from applying it: an
 * exception of the first step stops the node, and one of the second is the command's result.
 *
 * @param encoder converts a submitted command to the value that the log stores
 * @param decoder converts a stored command to the function that applies it to the state
 */
record Machine<R>(
    UnaryOperator<Object> encoder, Function<Json, Function<Map<Json, Json>, R>> decoder) {
  /** A plain function decodes its own commands, so each of its exceptions is a result. */
  static <R> Machine<R> of(BiFunction<Map<Json, Json>, Json, R> function) {
    return new Machine<>(command -> command, command -> state -> function.apply(state, command));
  }
}
