package dev.glomers.consensus;

import static java.util.Objects.requireNonNull;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.MessageType;
import dev.glomers.protocol.Tuple;
import dev.glomers.runtime.StorageException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;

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
 * <p>The Raft log stores each command with its {@linkplain MessageType type}, so two records with
 * the same components are never confused. A record must therefore keep its name for as long as a
 * journal holds its commands. A node refuses to recover from a journal with any other command.
 */
public final class StateMachine implements BiFunction<Map<Json, Json>, Json, Record> {
  private final Map<String, BiFunction<Map<Json, Json>, Json, Record>> handlers = new HashMap<>();

  /** A command as the log stores it: {@code ["acquire", {"lock": "a"}]}. */
  private record TypedCommand(String type, Json command) implements Tuple {}

  /**
   * Registers the handler of one type of command, and returns this machine. The handler receives
   * the state and the command, and must follow the rules of {@link Consensus#start}.
   *
   * @throws IllegalStateException if a record of the same name already has a handler
   */
  public <C extends Record> StateMachine on(
      Class<C> commandClass, BiFunction<Map<Json, Json>, C, ? extends Record> handler) {
    String type = MessageType.of(commandClass);
    if (handlers.putIfAbsent(type, (state, json) -> handler.apply(state, json.as(commandClass)))
        != null) {
      throw new IllegalStateException("the command " + type + " already has a handler");
    }
    return this;
  }

  /** Adds its type to a submitted command, which must have a handler. */
  Record withType(Object command) {
    String type = MessageType.of(command.getClass());
    if (!handlers.containsKey(type)) {
      throw new IllegalArgumentException("StateMachine.on has registered no handler for " + type);
    }
    return new TypedCommand(type, Json.of(command));
  }

  /** Refuses a command from the journal that has no handler, because its effect would be lost. */
  void requireHandler(Json logged) {
    String type = logged.as(TypedCommand.class).type();
    if (!handlers.containsKey(type)) {
      throw new StorageException(
          ("the journal holds the command %s, for which StateMachine.on has registered no handler;"
                  + " if you have renamed or removed its record, restore the record")
              .formatted(type));
    }
  }

  /** The engine calls this method with each committed command. */
  @Override
  public Record apply(Map<Json, Json> state, Json logged) {
    TypedCommand typed = logged.as(TypedCommand.class);
    return requireNonNull(handlers.get(typed.type()), typed.type()).apply(state, typed.command());
  }
}
