package dev.glomers.explanation.fact;

import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.simulation.network.KvAccess;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A request that a key-value store has executed, with the store's own report on it. */
public final class StoreCall {
  private final RecordedMessage request;
  private final RecordedMessage reply;
  private final KvAccess access;
  private final String location;

  /** The write or cas that had produced the key's newest value before this call, if any. */
  private final @Nullable StoreCall previousWrite;

  private @Nullable StoreCall basis;

  private StoreCall(
      RecordedMessage request,
      RecordedMessage reply,
      KvAccess access,
      @Nullable StoreCall previousWrite) {
    this.request = request;
    this.reply = reply;
    this.access = access;
    this.previousWrite = previousWrite;
    location = locationOf(access);
  }

  /** Returns the calls among some messages, in the order in which the stores executed them. */
  public static List<StoreCall> among(List<RecordedMessage> messages) {
    List<StoreCall> calls = new ArrayList<>();
    Map<String, StoreCall> latestWrites = new HashMap<>();
    for (RecordedMessage reply : messages) {
      if (reply.access().isPresent() && reply.request().isPresent()) {
        KvAccess access = reply.access().get();
        StoreCall call =
            new StoreCall(
                reply.request().get(), reply, access, latestWrites.get(locationOf(access)));
        calls.add(call);
        if (call.isEffectiveWrite()) {
          latestWrites.put(call.location(), call);
        }
      }
    }
    linkToBases(calls);
    return calls;
  }

  /** Goes through the requests in the order of sending, and the replies in the order of arrival. */
  private static void linkToBases(List<StoreCall> calls) {
    Deque<StoreCall> arrivals = new ArrayDeque<>();
    calls.stream()
        .filter(call -> !call.isRefusedWrite())
        .sorted(Comparator.comparing(StoreCall::reply, RecordedMessage.BY_ARRIVAL))
        .forEachOrdered(arrivals::add);
    Map<List<String>, StoreCall> lastByNodeAndLocation = new HashMap<>();
    for (StoreCall call :
        calls.stream().sorted(Comparator.comparingLong(each -> each.request.id())).toList()) {
      while (!arrivals.isEmpty() && arrivals.getFirst().reply.arrivedBefore(call.request)) {
        StoreCall arrived = arrivals.removeFirst();
        lastByNodeAndLocation.put(List.of(arrived.node(), arrived.location), arrived);
      }
      call.basis = lastByNodeAndLocation.get(List.of(call.node(), call.location));
    }
  }

  /** Returns, for each key, the last call that showed a node its value before it replied. */
  static List<StoreCall> lastSeenBy(Call call, List<StoreCall> calls) {
    Map<String, StoreCall> lastByLocation = new LinkedHashMap<>();
    calls.stream()
        .filter(access -> !access.isRefusedWrite() && call.endsAfterArrivalOf(access.reply()))
        .sorted(Comparator.comparing(StoreCall::reply, RecordedMessage.BY_ARRIVAL))
        .forEachOrdered(access -> lastByLocation.put(access.location(), access));
    return List.copyOf(lastByLocation.values());
  }

  static Set<String> locationsOf(Stream<StoreCall> calls) {
    return calls.map(StoreCall::location).collect(Collectors.toSet());
  }

  private static String locationOf(KvAccess access) {
    return access.service() + " " + access.key();
  }

  /** Identifies the store and the key. */
  public String location() {
    return location;
  }

  public RecordedMessage request() {
    return request;
  }

  RecordedMessage reply() {
    return reply;
  }

  KvAccess access() {
    return access;
  }

  String node() {
    return request.src();
  }

  public boolean isRead() {
    return access.type().equals("read");
  }

  /**
   * Returns whether the call is a write or a cas that has produced the key's newest value. Success
   * is not enough, because a store may accept a call on an outdated copy that it leaves unchanged.
   */
  public boolean isEffectiveWrite() {
    return !isRead() && access.result() != null && !access.isStale();
  }

  boolean isPlainWrite() {
    return access.type().equals("write");
  }

  public boolean isRefusedWrite() {
    return !isRead() && access.result() == null;
  }

  /** Returns the value that was read or written, or a missing value after an error. */
  JsonTree result() {
    return JsonTree.of(access.result());
  }

  /** Returns the key's newest value after this call, which is missing if the key has none. */
  JsonTree newest() {
    return JsonTree.of(access.newest());
  }

  /** Returns the last read or write that had shown the sender the key's value before this call. */
  Optional<StoreCall> basis() {
    return Optional.ofNullable(basis);
  }

  public Optional<StoreCall> previousWrite() {
    return Optional.ofNullable(previousWrite);
  }
}
