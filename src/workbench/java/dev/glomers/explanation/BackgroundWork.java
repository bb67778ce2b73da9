package dev.glomers.explanation;

import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.workload.evidence.SourceLine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds examples of the messages that nodes send on their own, for example from a timer. */
final class BackgroundWork {
  /** The messages of one task are those that one place in a node sends with one type. */
  private record Task(String node, String type, List<SourceLine> stack) {
    static Task of(RecordedMessage message) {
      return new Task(message.src(), message.type(), message.origin().stack());
    }
  }

  private BackgroundWork() {}

  /**
   * Returns one message for each task of the nodes that some shown messages' clients called, unless
   * the task is shown already. The example is the first message since the start of the shown ones
   * that differs from its predecessor, because it may hold their effect. Otherwise it is the last.
   */
  static Collection<RecordedMessage> examples(Focus focus, Collection<RecordedMessage> shown) {
    long firstId = shown.stream().mapToLong(RecordedMessage::id).min().orElse(0);
    Set<String> nodes = new HashSet<>();
    Set<Task> settledTasks = new HashSet<>();
    for (RecordedMessage message : shown) {
      settledTasks.add(Task.of(message));
      if (message.isFromClient()) {
        nodes.add(message.dest());
      }
    }
    Map<Task, RecordedMessage> examples = new LinkedHashMap<>();
    for (RecordedMessage message :
        focus.run().hasOrigins() ? focus.serverMessages() : sentWhileIdle(focus)) {
      Task task = Task.of(message);

      if (nodes.contains(task.node())
          && !settledTasks.contains(task)
          && isBackground(focus, message)) {
        RecordedMessage previous = examples.put(task, message);
        if (message.id() > firstId && (previous == null || !previous.hasContentOf(message))) {
          settledTasks.add(task);
        }
      }
    }
    return examples.values();
  }

  /**
   * Returns the messages that nodes sent while no client was waiting for them. A real process does
   * not say what caused a message, so any other message may belong to a request.
   */
  private static List<RecordedMessage> sentWhileIdle(Focus focus) {
    Map<String, Long> lastReplyIds = new HashMap<>();
    List<RecordedMessage> idle = new ArrayList<>();
    for (RecordedMessage message : focus.run().messages()) {
      if (message.isFromClient()) {
        message
            .reply()
            .ifPresent(reply -> lastReplyIds.merge(message.dest(), reply.id(), Math::max));
      } else if (message.isBetweenServers()
          && focus.precedesEnd(message)
          && message.id() > lastReplyIds.getOrDefault(message.src(), 0L)) {
        idle.add(message);
      }
    }
    return idle;
  }

  /**
   * Returns whether a message is no reply, and no client's operation is known to have caused it.
   */
  private static boolean isBackground(Focus focus, RecordedMessage message) {
    return message.request().isEmpty()
        && focus.run().causeOf(message).filter(cause -> cause.operation().isPresent()).isEmpty()
        && focus.subject().sharesKeyWith(message);
  }
}
