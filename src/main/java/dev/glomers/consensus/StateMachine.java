package dev.glomers.consensus;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.MessageType;
import dev.glomers.protocol.RpcException;
import dev.glomers.protocol.Tuple;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A state machine with one handler for each type of command. A command is a record, such as a
 * client's request, and its result is a record too, such as the reply.
 *
 * <pre>{@code
 * StateMachine locks =
 *     new StateMachine().on(Acquire.class, Locks::acquire).on(Release.class, Locks::release);
 * Agreement<Record> raft = consensus.start(cluster, on, locks);
 * on.request(Acquire.class, raft::submitFor);
 * on.request(Release.class, raft::submitFor);
 * }</pre>
 *
 * <p>A command travels to the leader with its {@linkplain MessageType type}, so two records with
 * the same components are never confused. A leader with another version of the machine refuses a
 * command that has no handler there, does not fit its record, or has a field that the record lacks.
 */
public final class StateMachine {
  /** Matches a JSON string. The second group matches if it names a field that is not null. */
  private static final Pattern JSON_STRING =
      Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\")(\\s*:(?!\\s*null))?");

  private final Map<String, Handler<?>> handlers = new HashMap<>();

  /** A command as the leader receives it: {@code ["acquire", {"lock": "a"}]}. */
  private record TypedCommand(String type, Json command) implements Tuple {}

  private record Handler<C extends Record>(
      Class<C> commandClass, BiFunction<Map<Json, Json>, C, ? extends Record> function) {
    Function<Map<Json, Json>, Record> decode(Json received) {
      C command = received.as(commandClass);
      // Decoding ignores unknown fields, so only encoding the record again reveals a lost field.
      Json kept = Json.of(command);
      if (!kept.equals(received)) {
        requireAllFields(received, kept);
      }
      return state -> function.apply(state, command);
    }
  }

  /**
   * Registers the handler of one type of command, and returns this machine. The handler receives
   * the state and the command, and must follow the rules of {@link Consensus#start}.
   *
   * @throws IllegalStateException if a record of the same name already has a handler
   */
  public <C extends Record> StateMachine on(
      Class<C> commandClass, BiFunction<Map<Json, Json>, C, ? extends Record> handler) {
    String type = MessageType.of(commandClass);
    if (handlers.putIfAbsent(type, new Handler<>(commandClass, handler)) != null) {
      throw new IllegalStateException("the command " + type + " already has a handler");
    }
    return this;
  }

  Machine<Record> toMachine() {
    return new Machine<>(this::withType, this::decode);
  }

  /** Adds its type to a submitted command, which must have a handler. */
  private Record withType(Object command) {
    String type = MessageType.of(command.getClass());
    if (!handlers.containsKey(type)) {
      throw new IllegalArgumentException("StateMachine.on has registered no handler for " + type);
    }
    return new TypedCommand(type, Json.of(command));
  }

  private Function<Map<Json, Json>, Record> decode(Json encoded) {
    TypedCommand typed = encoded.as(TypedCommand.class);
    Handler<?> handler = handlers.get(typed.type());
    if (handler == null) {
      throw unreadable("StateMachine.on has registered no handler for " + typed.type());
    }
    return handler.decode(typed.command());
  }

  private static void requireAllFields(Json received, Json kept) {
    Map<String, Long> keptCounts = countFieldNames(kept);
    for (Map.Entry<String, Long> field : countFieldNames(received).entrySet()) {
      if (keptCounts.getOrDefault(field.getKey(), 0L) < field.getValue()) {
        throw unreadable("its record lacks the field " + field.getKey());
      }
    }
  }

  /** Counts the fields at any depth, without regard to their order, which a set may change. */
  private static Map<String, Long> countFieldNames(Json value) {
    return JSON_STRING
        .matcher(value.toString())
        .results()
        .filter(string -> string.group(2) != null)
        .collect(groupingBy(string -> string.group(1), counting()));
  }

  private static RpcException unreadable(String reason) {
    return new RpcException(ErrorCode.MALFORMED_REQUEST, reason);
  }
}
