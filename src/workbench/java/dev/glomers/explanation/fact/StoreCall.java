package dev.glomers.explanation.fact;

import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.network.KvAccess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request that a key-value store has executed, with the store's own report on it. */
public final class StoreCall {
  private final RecordedMessage request;
  private final RecordedMessage reply;
  private final KvAccess access;

  /** The write or cas that had produced the key's newest value before this call, if any. */
  private final @Nullable StoreCall previousWrite;

  private StoreCall(
      RecordedMessage request,
      RecordedMessage reply,
      KvAccess access,
      @Nullable StoreCall previousWrite) {
    this.request = request;
    this.reply = reply;
    this.access = access;
    this.previousWrite = previousWrite;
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
    return calls;
  }

  private static String locationOf(KvAccess access) {
    return access.service() + " " + access.key();
  }

  /** Identifies the store and the key. */
  public String location() {
    return locationOf(access);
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

  /**
   * Returns whether the key's newest value would have led to another reply, or to another error.
   */
  boolean hasStaleReply() {
    return access.isStale()
        || (access.newest() != null && reply.isError(ErrorCode.KEY_DOES_NOT_EXIST));
  }

  boolean isRefusedWrite() {
    return !isRead() && access.result() == null;
  }

  /** Returns the value that was read or written, or a missing value after an error. */
  JsonTree result() {
    return JsonTree.of(access.result());
  }

  public Optional<StoreCall> previousWrite() {
    return Optional.ofNullable(previousWrite);
  }
}
