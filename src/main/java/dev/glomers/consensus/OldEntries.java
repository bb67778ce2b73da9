package dev.glomers.consensus;

import dev.glomers.consensus.PersistentState.LogEntry;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.watchdog.ApplyError;
import java.util.Map;
import java.util.function.Function;

/**
 * Migrates the log entries of version 1 of Raft's journal, which hold a command instead of its
 * changes. Every node runs such a command, and then replaces the entries with a snapshot.
 */
final class OldEntries {
  private OldEntries() {}

  /** Stops the node before it changes its journal, if it cannot decode a recovered command. */
  static void requireDecodable(Machine<?> machine, PersistentState state) {
    for (LogEntry entry : state.entriesFrom(state.snapshot().lastIncludedIndex() + 1)) {
      if (entry.version().isEmpty() && !entry.isNoOp()) {
        var unused = decode(machine, entry.content());
      }
    }
  }

  /** Returns the changes that an old entry's command makes to a state. */
  static Changes changesOf(LogEntry entry, Machine<?> machine, Map<Json, Json> machineState) {
    if (entry.isNoOp()) {
      return Changes.NONE;
    }
    Function<Map<Json, Json>, ?> command = decode(machine, entry.content());
    Draft draft = new Draft(machineState);
    try {
      var unused = command.apply(draft);
    } catch (Exception | StackOverflowError e) {
      // In version 1, a command that fails keeps its changes, and clients may have seen them.
    }
    return draft.changes();
  }

  /** Returns whether the entry at an index is old, and the next entry, which must exist, is not. */
  static boolean endAt(PersistentState state, long index) {
    return index > state.snapshot().lastIncludedIndex()
        && state.entry(index).version().isEmpty()
        && state.entry(index + 1).version().isPresent();
  }

  private static Function<Map<Json, Json>, ?> decode(Machine<?> machine, Json command) {
    try {
      return machine.decoder().apply(command);
    } catch (RuntimeException e) {
      throw ApplyError.stopNode(
          "the command",
          command,
          e,
          "An earlier release of Glomers has logged this command. Give the bean the record that"
              + " it had in that release.");
    }
  }
}
