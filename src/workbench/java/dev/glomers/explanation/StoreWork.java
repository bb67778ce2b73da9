package dev.glomers.explanation;

import dev.glomers.explanation.fact.StoreCall;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.RecordedMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the requests to stores that matter among those that nodes sent for clients' calls. */
final class StoreWork {
  private final Focus focus;
  private final boolean hasOrigins;
  private final NavigableMap<Long, StoreCall> accessesByRequestId = new TreeMap<>();

  StoreWork(Focus focus, List<StoreCall> accesses) {
    this.focus = focus;
    accesses.forEach(access -> accessesByRequestId.put(access.request().id(), access));
    hasOrigins = focus.run().hasOrigins();
  }

  /**
   * Returns the last access of each of the anomaly's calls to the damaged key. Unless a fact cites
   * messages, a read comes with the write before it. The damaged key is the key of a cited request,
   * or else the last key that one of these calls wrote and another used. Its name need not resemble
   * a client's key.
   */
  List<RecordedMessage> accessesToDamagedKey(List<RecordedMessage> cited) {
    List<List<StoreCall>> byCall = focus.calls().stream().map(this::accessesFor).toList();
    Optional<StoreCall> damage =
        accessesByRequestId.values().stream()
            .filter(access -> cited.contains(access.request()))
            .findFirst()
            .or(() -> findLastSharedWrite(byCall));
    List<RecordedMessage> requests = new ArrayList<>();
    for (StoreCall access : damage.map(found -> lastToKeyOf(found, byCall)).orElse(List.of())) {
      requests.add(access.request());
      if (access.isRead() && cited.isEmpty()) {
        access.previousWrite().ifPresent(write -> requests.add(write.request()));
      }
    }
    return requests;
  }

  private Optional<StoreCall> findLastSharedWrite(List<List<StoreCall>> byCall) {
    return focus.calls().stream()
        .flatMap(call -> writesFor(call).stream())
        .filter(write -> lastToKeyOf(write, byCall).size() > 1)
        .max(Comparator.comparingLong(write -> write.request().id()));
  }

  private static List<StoreCall> lastToKeyOf(StoreCall access, List<List<StoreCall>> byCall) {
    return byCall.stream()
        .map(ofCall -> ofCall.stream().filter(other -> other.location().equals(access.location())))
        .flatMap(toKey -> toKey.reduce((earlier, later) -> later).stream())
        .distinct()
        .toList();
  }

  /** Returns the changes that a call's node made to the stores, evidently for that call. */
  List<StoreCall> writesFor(Call call) {
    boolean isEvident = hasOrigins || focus.isOnlyOpenCall(call);
    if (!isEvident && focus.subject().key().isEmpty()) {
      return List.of();
    }
    return accessesFor(call).stream()
        .filter(StoreCall::isEffectiveWrite)
        .filter(write -> isEvident || focus.subject().namesKey(write.request()))
        .toList();
  }

  /**
   * Finds a refused write of a call that succeeded although none of its writes to that key did. The
   * call may still have changed other keys, such as a lock.
   */
  Optional<StoreCall> findAbandonedWrite(Call call) {
    List<StoreCall> own = hasOrigins || focus.isOnlyOpenCall(call) ? accessesFor(call) : List.of();
    List<String> changed = writesFor(call).stream().map(StoreCall::location).toList();
    return own.stream()
        .filter(access -> !call.hasFailed() && access.isRefusedWrite())
        .filter(refused -> !changed.contains(refused.location()))
        .reduce((earlier, later) -> later);
  }

  /** A real process reports no causes, so any of its accesses during a call may serve the call. */
  private List<StoreCall> accessesFor(Call call) {
    List<StoreCall> found = new ArrayList<>();
    for (StoreCall access : accessesByRequestId.tailMap(call.request().id() + 1).values()) {
      RecordedMessage request = access.request();
      if (!call.spans(request)) {
        break;
      } else if (request.src().equals(call.node())
          && (!hasOrigins || focus.run().firstCauseOf(request).equals(call.request()))) {
        found.add(access);
      }
    }
    found.sort(Comparator.comparingLong(access -> access.request().reply().orElseThrow().id()));
    return found;
  }
}
