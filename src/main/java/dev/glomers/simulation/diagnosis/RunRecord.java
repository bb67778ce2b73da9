package dev.glomers.simulation.diagnosis;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.network.KvAccess;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the rules may know about a run: its anomalies, and its messages with each request
 * linked to its reply by their ids. All lists are in the order in which things happened.
 */
public final class RunRecord {
  /** Stands in for the id of a request that has none. A store replies to such a request too. */
  private static final long NO_MSG_ID = -1;

  /** Identifies a request. Some nodes use one {@code msg_id} for requests to several peers. */
  private record RequestId(String sender, String receiver, long msgId) {
    static RequestId of(String sender, String receiver, @Nullable Long msgId) {
      // Any node may reply to a client, for example the leader to which its request was forwarded.
      return new RequestId(
          sender, Packet.isClient(sender) ? "" : receiver, msgId == null ? NO_MSG_ID : msgId);
    }
  }

  private final Run run;
  private final Transcript transcript;
  private final List<TracedMessage> messages;
  private final List<TracedMessage> serverMessages = new ArrayList<>();
  private final List<TracedMessage> peerMessages;
  private final List<ClientCall> clientCalls = new ArrayList<>();
  private final List<StoreCall> storeCalls = new ArrayList<>();
  private final Map<TracedMessage, StoreCall> storeCallsByRequest = new HashMap<>();
  private final Map<Operation, List<ClientCall>> callsByOperation = new HashMap<>();
  private final Set<String> nodes = new LinkedHashSet<>();

  private final long endNanos;

  RunRecord(Run run, Transcript transcript) {
    this.run = run;
    this.transcript = transcript;
    this.messages = withoutSuccessfulAddProbes(transcript.messages());
    Map<RequestId, Deque<TracedMessage>> unanswered = new HashMap<>();
    Map<List<Object>, StoreCall> latestChanges = new HashMap<>();
    for (TracedMessage message : messages) {
      if (message.isBetweenServers()) {
        serverMessages.add(message);
      }
      Deque<TracedMessage> requests =
          unanswered.get(RequestId.of(message.dest(), message.src(), message.inReplyTo()));
      if (requests != null && !requests.isEmpty()) {
        TracedMessage request = requests.removeFirst();
        request.setReply(message);
        message.access().ifPresent(access -> addStoreCall(request, access, latestChanges));
      } else if (message.hasArrived() && (message.msgId() != null || message.isToStore())) {
        RequestId id = RequestId.of(message.src(), message.dest(), message.msgId());
        // A node may forward a client's request in the client's name. That copy is no new call.
        if (message.isFromClient() && !unanswered.containsKey(id)) {
          addClientCall(message);
        }
        unanswered.computeIfAbsent(id, unused -> new ArrayDeque<>()).add(message);
      }
    }
    peerMessages = serverMessages.stream().filter(this::isBetweenNodes).toList();
    endNanos =
        Stream.concat(
                messages().stream().map(TracedMessage::timeNanos),
                clientCalls.stream().map(ClientCall::deadlineNanos))
            .filter(nanos -> nanos != TracedMessage.NEVER)
            .reduce(0L, Math::max);
  }

  /**
   * Cuts off the end of a counter's run, unless a probe failed there. The probes raise the counter
   * after its final reads, whereas the rules compare those reads with the state at the end.
   */
  private static List<TracedMessage> withoutSuccessfulAddProbes(List<TracedMessage> messages) {
    List<TracedMessage> probes =
        messages.stream()
            .filter(
                message -> message.operation().filter(sent -> !sent.isOfMaelstrom()).isPresent())
            .filter(message -> message.hasType("add") && !message.body().get("delta").isMissing())
            .toList();
    boolean allSucceeded = probes.stream().allMatch(probe -> probe.operation().get().isOk());
    return allSucceeded && !probes.isEmpty()
        ? messages.subList(0, (int) probes.get(0).id())
        : messages;
  }

  private void addClientCall(TracedMessage request) {
    ClientCall call = new ClientCall(request, request.body(), request.operation().orElse(null));
    clientCalls.add(call);
    nodes.add(call.node());
    request
        .operation()
        .ifPresent(
            operation ->
                callsByOperation.computeIfAbsent(operation, unused -> new ArrayList<>()).add(call));
  }

  private void addStoreCall(
      TracedMessage request, KvAccess access, Map<List<Object>, StoreCall> latestChanges) {
    List<Object> location = List.of(access.service(), access.key());
    StoreCall previous = latestChanges.get(location);
    Json before = previous == null ? null : previous.access().newest();
    StoreCall call = new StoreCall(request, access, before, previous);
    storeCalls.add(call);
    storeCallsByRequest.put(request, call);
    if (call.changedValue()) {
      latestChanges.put(location, call);
    }
  }

  public Run run() {
    return run;
  }

  public Transcript transcript() {
    return transcript;
  }

  public History history() {
    return run.history().orElseGet(History::new);
  }

  /** Returns the clues that the checker left for one kind of anomaly. */
  public List<Clue> clues(String kind) {
    return history().clues().stream().filter(clue -> clue.kind().equals(kind)).toList();
  }

  public Set<String> nodes() {
    return nodes;
  }

  public List<TracedMessage> messages() {
    return messages;
  }

  /** Returns the time of the last message or timeout, at which the run was still in progress. */
  public long endNanos() {
    return endNanos;
  }

  /** Returns the messages that were sent during a call, by anyone. */
  public List<TracedMessage> messagesDuring(ClientCall call) {
    List<TracedMessage> all = messages();
    int start = (int) call.request().id() + 1;
    int end = start;
    while (end < all.size() && call.spans(all.get(end))) {
      end++;
    }
    return all.subList(start, end);
  }

  /** Returns the messages that have no client at either end. */
  public List<TracedMessage> serverMessages() {
    return serverMessages;
  }

  /** Returns the messages from one node to another. */
  public List<TracedMessage> peerMessages() {
    return peerMessages;
  }

  public boolean isBetweenNodes(TracedMessage message) {
    return nodes.contains(message.src()) && nodes.contains(message.dest());
  }

  public List<ClientCall> clientCalls() {
    return clientCalls;
  }

  public List<ClientCall> clientCalls(String type) {
    return clientCalls.stream().filter(call -> call.hasType(type)).toList();
  }

  public List<ClientCall> successfulCalls(String type) {
    return clientCalls.stream().filter(call -> call.hasType(type) && call.isOk()).toList();
  }

  /** Returns the first read that each node answered after the faults had ended. */
  public List<ClientCall> firstFinalReads() {
    Set<String> readers = new HashSet<>();
    return successfulCalls("read").stream()
        .filter(read -> read.isFinal() && readers.add(read.node()))
        .toList();
  }

  /** Returns the other calls that a call's node was serving while that call's client waited. */
  public List<ClientCall> concurrentCalls(ClientCall call) {
    return clientCalls.stream()
        .filter(other -> other.node().equals(call.node()) && !other.equals(call))
        .filter(
            other ->
                !other.precedes(call)
                    && (other.request().id() < call.request().id() || call.spans(other.request())))
        .toList();
  }

  /** Returns the calls of an operation whose requests reached their node. */
  public List<ClientCall> callsOf(Operation operation) {
    return callsByOperation.getOrDefault(operation, List.of());
  }

  public Optional<ClientCall> firstCallOf(Operation operation) {
    return callsOf(operation).stream().findFirst();
  }

  /** Returns the calls to key-value stores, in the order in which the stores executed them. */
  public List<StoreCall> storeCalls() {
    return storeCalls;
  }

  /** Returns the calls to stores that a node made while it was serving a client's call. */
  public List<StoreCall> storeCallsDuring(ClientCall call) {
    return messagesDuring(call).stream()
        .filter(message -> message.src().equals(call.node()))
        .flatMap(message -> Optional.ofNullable(storeCallsByRequest.get(message)).stream())
        .filter(storeCall -> call.spans(storeCall.reply()))
        .toList();
  }

  /** Returns whether a node asked a peer, and had its reply, before it answered a client's call. */
  public boolean consultedPeer(ClientCall call) {
    return messagesDuring(call).stream()
        .filter(message -> message.src().equals(call.node()) && isBetweenNodes(message))
        .anyMatch(message -> message.replyArrivedNanos() <= call.endNanos());
  }

  /** Returns a node's first kill in a period that includes both of its ends. */
  public Optional<Event.Kill> firstKill(String node, long fromNanos, long toNanos) {
    return transcript.kills().stream()
        .filter(kill -> kill.node().equals(node))
        .filter(kill -> kill.timeNanos() >= fromNanos && kill.timeNanos() <= toNanos)
        .findFirst();
  }

  /** Returns whether a node could run, and be heard, from the start of the run to its end. */
  public boolean wasAlwaysUp(String node) {
    return !transcript.wasKilledOrPaused(node)
        && run.anomalies().stream()
            .noneMatch(
                anomaly ->
                    anomaly.evidence() instanceof ProtocolViolation.Silenced silenced
                        && silenced.node().equals(node));
  }

  /** Returns whether several nodes ran without any message to each other or to a store. */
  public boolean nodesNeverCommunicated() {
    return nodes.size() > 1 && serverMessages.isEmpty();
  }
}
