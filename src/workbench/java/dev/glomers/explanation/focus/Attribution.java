package dev.glomers.explanation.focus;

import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.RecordedRun;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the client's call for which a node sent a message. A real process reports no causes, and
 * any message that it sends during a call may serve another call or a timer. A message therefore
 * belongs to a call only if the run rules out both.
 */
public final class Attribution {
  /** The messages of one type that a node sends to the stores, or else to its peers. */
  private record Activity(String node, String type, boolean isToService) {
    static Activity of(RecordedMessage message) {
      return new Activity(message.src(), message.type(), message.isToService());
    }
  }

  private final RecordedRun run;

  /** The activities that also occur while no call is open at their node. Filled on first use. */
  private @Nullable Set<Activity> backgroundActivities;

  Attribution(RecordedRun run) {
    this.run = run;
  }

  /** Returns whether a message, or the request that it replies to, was sent for a call. */
  public boolean belongsTo(RecordedMessage message, Call call) {
    return findCallOf(message.request().orElse(message)).filter(call::equals).isPresent();
  }

  /**
   * Returns the only open call whose request a message repeats. Failing that, returns the only open
   * call of the sender, unless the sender also sends such messages while no call is open.
   */
  public Optional<Call> findCallOf(RecordedMessage message) {
    List<Call> open = run.calls().stream().filter(call -> isOpenAt(call, message)).toList();
    List<Call> repeated = open.stream().filter(call -> repeats(message, call)).toList();
    if (repeated.size() == 1) {
      return Optional.of(repeated.get(0));
    }
    return open.size() == 1 && !isBackgroundActivity(message)
        ? Optional.of(open.get(0))
        : Optional.empty();
  }

  /** A call is open until its node replies, because the node does not learn of a timeout. */
  private static boolean isOpenAt(Call call, RecordedMessage message) {
    return call.request().arrivedBefore(message)
        && message.id() < replyIdOf(call.request())
        && call.node().equals(message.src());
  }

  private static long replyIdOf(RecordedMessage request) {
    return request.reply().map(RecordedMessage::id).orElse(Long.MAX_VALUE);
  }

  /** Returns whether a message has every field of a call's request, with the same value. */
  private static boolean repeats(RecordedMessage message, Call call) {
    JsonTree request = call.request().body();
    JsonTree body = message.body();
    List<String> names = RecordedMessage.payloadFields(request);
    return !names.isEmpty()
        && names.stream()
            .allMatch(name -> body.get(name).toString().equals(request.get(name).toString()));
  }

  private boolean isBackgroundActivity(RecordedMessage message) {
    if (backgroundActivities == null) {
      backgroundActivities = findBackgroundActivities();
    }
    return backgroundActivities.contains(Activity.of(message));
  }

  private Set<Activity> findBackgroundActivities() {
    Set<Activity> activities = new HashSet<>();
    Map<String, Long> lastReplyIds = new HashMap<>();
    for (RecordedMessage message : run.messages()) {
      if (message.isFromClient()) {
        lastReplyIds.merge(message.dest(), replyIdOf(message), Math::max);
      } else if (message.isBetweenServers()
          && message.id() > lastReplyIds.getOrDefault(message.src(), 0L)) {
        activities.add(Activity.of(message));
      }
    }
    return activities;
  }
}
