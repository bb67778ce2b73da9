package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.workload.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds three mistakes in the use of Maelstrom's key-value stores: a lost update, an ignored
 * failure of a compare-and-set (cas), and trust in a stale read. The rules reconstruct the changes
 * of each key from the stores' replies.
 */
final class StoreRules {
  /** A key, as JSON text, in one of the stores. */
  private record Location(String store, String key) {
    @Override
    public String toString() {
      return key + " in " + store;
    }
  }

  /** A location as one node uses it. */
  private record Use(String node, Location location) {}

  /**
   * A request to a store with the store's reply.
   *
   * @param previousChange the latest call before this one that changed the value at the location
   */
  private record Call(
      TracedMessage request,
      TracedMessage reply,
      Location location,
      @Nullable Call previousChange) {
    String node() {
      return request.src();
    }

    /** Returns the JSON text of the value that a write or a cas asks the store to hold. */
    String writtenValue() {
      return request.field(request.hasType("cas") ? "to" : "value");
    }

    boolean changedValue() {
      boolean succeeded = reply.hasType("write_ok") || reply.hasType("cas_ok");
      return succeeded && !writtenValue().equals(request.field("from"));
    }

    /** Guesses whether the key holds a committed offset, for which a careless write is harmless. */
    boolean isOffsetCommit() {
      return location.key().contains("commit");
    }
  }

  private final String anomalyKind;
  private final Transcript transcript;

  /**
   * The calls in the order of the stores' replies, which is the order in which they took effect.
   */
  private final List<Call> calls = new ArrayList<>();

  StoreRules(String anomalyKind, Transcript transcript) {
    this.anomalyKind = anomalyKind;
    this.transcript = transcript;
    List<TracedMessage> requests =
        transcript
            .messagesBetweenServers()
            .filter(message -> message.isToStore() && message.reply().isPresent())
            .sorted(Comparator.comparingLong(request -> request.reply().orElseThrow().id()))
            .toList();
    Map<Location, Call> latestChanges = new HashMap<>();
    for (TracedMessage request : requests) {
      Location location = new Location(request.dest(), request.field("key"));
      Call call =
          new Call(request, request.reply().orElseThrow(), location, latestChanges.get(location));
      calls.add(call);
      if (call.changedValue()) {
        latestChanges.put(location, call);
      }
    }
  }

  /** Returns the cause if a node lost an update or ignored a failed cas. */
  Optional<Cause> findCarelessWrite() {
    return findLostUpdate().or(this::findIgnoredCasFailure);
  }

  /** Finds a node that read a key and then wrote it, overwriting a change that it had not seen. */
  private Optional<Cause> findLostUpdate() {
    Map<Use, Deque<Call>> unusedReads = new HashMap<>();
    for (Call call : calls) {
      Use use = new Use(call.node(), call.location());
      Deque<Call> reads = unusedReads.computeIfAbsent(use, unused -> new ArrayDeque<>());
      if (call.request().hasType("read")) {
        reads.add(call);
      } else if (call.request().hasType("write") && !reads.isEmpty() && !call.isOffsetCommit()) {
        Call read = reads.removeLast();
        Call overwritten = call.previousChange();
        if (overwritten != null && !hadSeen(overwritten, read, call)) {
          return Optional.of(lostUpdate(read, overwritten, call));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the node had read a change, or had made it itself, before it sent its write.
   */
  private static boolean hadSeen(Call change, Call read, Call write) {
    boolean wasRead = change.writtenValue().equals(read.reply().field("value"));
    boolean isOwnCompletedChange =
        change.node().equals(write.node())
            && change.reply().arrivedNanos() <= write.request().sentNanos();
    return wasRead || isOwnCompletedChange;
  }

  private Cause lostUpdate(Call read, Call overwritten, Call write) {
    return new Cause(
        anomalyKind,
        "%s read %s and then wrote it, and so replaced a write of %s that it had not seen."
            .formatted(write.node(), write.location(), overwritten.node()),
        "Others may write between your read and your write: use cas, and start again when it"
            + " fails.",
        read.reply(),
        overwritten.request(),
        write.request());
  }

  /**
   * Finds nodes whose next message after a failed cas acknowledges a client's write. Now and then
   * that message belongs to another handler, so the rule needs it after most of the failures.
   */
  private Optional<Cause> findIgnoredCasFailure() {
    List<Call> failures =
        calls.stream()
            .filter(call -> call.request().hasType("cas") && call.request().wasRefused())
            .filter(call -> !call.isOffsetCommit())
            .toList();
    List<Cause> ignored = new ArrayList<>();
    for (Call failure : failures) {
      transcript
          .messagesAfter(failure.reply())
          .filter(next -> next.src().equals(failure.node()))
          .findFirst()
          .filter(next -> next.hasType("add_ok") || next.hasType("send_ok"))
          .ifPresent(acknowledgement -> ignored.add(ignoredCasFailure(failure, acknowledgement)));
    }
    return 2 * ignored.size() > failures.size() ? Optional.of(ignored.get(0)) : Optional.empty();
  }

  private Cause ignoredCasFailure(Call cas, TracedMessage acknowledgement) {
    return new Cause(
        anomalyKind,
        "%s refused a cas of %s, which replied %s all the same."
            .formatted(cas.location().store(), cas.node(), acknowledgement.type()),
        "A cas that fails has changed nothing: read again and repeat it until it succeeds.",
        cas.request(),
        cas.reply(),
        acknowledgement);
  }

  /**
   * Finds a key of which a node's latest read from the store had returned an outdated value when
   * the node replied to a client's read.
   */
  Optional<Cause> findStaleRead(Operation clientRead) {
    Map<Location, Call> latestReads = new LinkedHashMap<>();
    calls.stream()
        .filter(call -> call.node().equals(clientRead.node()) && call.request().hasType("read"))
        .filter(call -> call.reply().arrivedNanos() <= clientRead.completedAtNanos())
        .forEach(call -> latestReads.put(call.location(), call));
    for (Call read : latestReads.values()) {
      Call change = read.previousChange();
      boolean mayBeStale = !read.location().store().equals("lin-kv");
      if (mayBeStale
          && change != null
          && !change.writtenValue().equals(read.reply().field("value"))) {
        return Optional.of(staleRead(read, change));
      }
    }
    return Optional.empty();
  }

  private Cause staleRead(Call read, Call missedChange) {
    String value = read.reply().field("value");
    String observation =
        "%s trusted a stale read: the store replied that %s is %s, but %s had set it to %s at %s."
            .formatted(
                read.node(),
                read.location(),
                value.isEmpty() ? "missing" : Phrases.abbreviate(value),
                missedChange.node(),
                Phrases.abbreviate(missedChange.writtenValue()),
                Phrases.time(missedChange.reply().sentNanos()));
    String remedy =
        read.location().store().equals("seq-kv")
            ? "seq-kv may serve a node old values until that node changes something in it: write a"
                + " new value, to any key, before a read that must be fresh."
            : "lww-kv may lose writes and serve old values: use another store.";
    return new Cause(
        anomalyKind, observation, remedy, missedChange.request(), read.request(), read.reply());
  }
}
