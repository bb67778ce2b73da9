package dev.glomers.simulation.diagnosis.failure;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.ClientValue;
import dev.glomers.simulation.diagnosis.delivery.TrafficRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Explains a client's request that failed because its handler was waiting for another server.
 *
 * <p>No message says which handler sent it, so the rules first establish that the handlers of this
 * type of request wait for a type of RPC. Two facts must hold throughout the run:
 *
 * <ol>
 *   <li>The nodes send such an RPC only while they serve a client, so no timer sends it.
 *   <li>No node acknowledged such a request while the RPC that it sent for it was unanswered, so
 *       the RPC is not sent in the background.
 * </ol>
 *
 * <p>It is enough instead if every write was acknowledged only after its RPCs had been answered.
 *
 * <p>An RPC belongs to a request if it carries the value that the client wrote. A request without a
 * value, such as a read, can own any RPC that the node sent while it served that request.
 */
record RpcRules(RunRecord record, ClientCall call) {
  /** The fewest RPCs in a row that count as a reason for a slow reply. */
  private static final int MIN_SEQUENTIAL_RPCS = 10;

  /** The fewest acknowledged writes that show the order of their steps to be no accident. */
  private static final int MIN_ACKNOWLEDGED_WRITES = 4;

  /** The time in which a node may still finish the work that it had begun before it blocked. */
  private static final long SETTLING_NANOS = 200_000_000;

  private static final String REPLY_FIRST =
      "A client must not depend on a server that may be unreachable. Reply first and send in the"
          + " background, or wait with a short timeout and carry on without the reply.";

  Optional<Finding> find() {
    List<TracedMessage> rpcs = rpcsOf(call);
    Map<String, Boolean> awaitedByType = new HashMap<>();
    List<TracedMessage> awaited =
        rpcs.stream()
            .filter(rpc -> isOutstanding(rpc, call, rpcs))
            .filter(rpc -> awaitedByType.computeIfAbsent(rpc.type(), this::isAwaited))
            .limit(record.nodes().size())
            .toList();
    return Finding.firstAmong(awaited, this::explainOutstanding).or(() -> findLongChain(rpcs));
  }

  /**
   * Returns whether the node had no unanswered RPC that any of these calls could be waiting for.
   */
  boolean wasIdle(List<ClientCall> calls) {
    long sinceNanos = calls.get(0).startNanos();
    List<TracedMessage> sent =
        record.serverMessages().stream()
            .filter(message -> message.src().equals(call.node()) && !message.isReply())
            .filter(message -> message.timeNanos() >= sinceNanos)
            .toList();
    Set<String> types = new HashSet<>(sent.stream().map(TracedMessage::type).toList());
    boolean keepsWorking = sent.size() > MIN_SEQUENTIAL_RPCS * calls.size();
    return types.stream().noneMatch(type -> keepsWorking && isSentOnlyForClients(type))
        && sent.stream().noneMatch(message -> message.wasDropped() && call.spans(message));
  }

  /** Returns the RPCs that the node sent during a call and that can belong to it. */
  private List<TracedMessage> rpcsOf(ClientCall owner) {
    List<TracedMessage> rpcs =
        record.messagesDuring(owner).stream()
            .filter(message -> message.src().equals(owner.node()) && message.isRpc())
            .toList();
    List<ClientValue> values = ClientValue.writtenBy(owner);
    return values.isEmpty()
        ? rpcs
        : rpcs.stream()
            .filter(rpc -> rpc.isToStore() || values.stream().anyMatch(value -> value.isIn(rpc)))
            .toList();
  }

  /** Returns whether neither an RPC nor a repetition of it was answered before a call ended. */
  private static boolean isOutstanding(
      TracedMessage rpc, ClientCall owner, List<TracedMessage> rpcs) {
    return rpc.replyArrivedNanos() > owner.deadlineNanos()
        && rpcs.stream()
            .filter(other -> other.id() > rpc.id() && other.dest().equals(rpc.dest()))
            .filter(other -> other.hasType(rpc.type()))
            .allMatch(other -> other.replyArrivedNanos() > owner.deadlineNanos());
  }

  private boolean isAwaited(String rpcType) {
    return precedesEveryAcknowledgement(rpcType) || isAwaitedAtThisNode(rpcType);
  }

  /**
   * Returns whether each write was acknowledged only after all RPCs with its value were answered.
   */
  private boolean precedesEveryAcknowledgement(String rpcType) {
    List<ClientCall> writes = record.successfulCalls(call.type());
    return writes.size() >= MIN_ACKNOWLEDGED_WRITES
        && !ClientValue.writtenBy(call).isEmpty()
        && writes.stream()
            .allMatch(
                write -> {
                  List<TracedMessage> rpcs =
                      rpcsOf(write).stream()
                          .filter(rpc -> rpc.hasType(rpcType) && !rpc.isToStore())
                          .toList();
                  return !rpcs.isEmpty()
                      && rpcs.stream().noneMatch(rpc -> isOutstanding(rpc, write, rpcs));
                });
  }

  private boolean isAwaitedAtThisNode(String rpcType) {
    List<ClientCall> acknowledged =
        record.successfulCalls(call.type()).stream()
            .filter(other -> other.node().equals(call.node()))
            .toList();
    int withRoundTrip = 0;
    for (ClientCall other : acknowledged) {
      List<TracedMessage> rpcs =
          rpcsOf(other).stream().filter(rpc -> rpc.hasType(rpcType)).toList();
      if (rpcs.stream().anyMatch(rpc -> rpc.replyArrivedNanos() <= other.endNanos())) {
        withRoundTrip++;
      } else if (!rpcs.isEmpty() && record.concurrentCalls(other).isEmpty()) {
        return false;
      }
    }
    // A node that replies first and sends afterwards has no round trip within any request.
    return isSentOnlyForClients(rpcType) && (withRoundTrip > 0 || acknowledged.isEmpty());
  }

  /** Returns whether each message of a type was sent while its sender owed somebody a reply. */
  private boolean isSentOnlyForClients(String rpcType) {
    Map<String, Integer> owedReplies = new HashMap<>();
    for (TracedMessage message : record.messages()) {
      if (message.hasType(rpcType)
          && message.isBetweenServers()
          && !message.isReply()
          && owedReplies.getOrDefault(message.src(), 0) == 0) {
        return false;
      }
      if (message.isReply()) {
        owedReplies.merge(message.request().orElseThrow().dest(), -1, Integer::sum);
      } else if (message.hasArrived() && (message.isFromClient() || message.isRpc())) {
        owedReplies.merge(message.dest(), 1, Integer::sum);
      }
    }
    return true;
  }

  private Optional<Finding> explainOutstanding(TracedMessage rpc) {
    String sent = "It had sent %s to %s".formatted(rpc.type(), rpc.dest());
    TracedMessage lastLeg = rpc.reply().orElse(rpc);
    Optional<Finding> finding;
    if (lastLeg.wasDropped()) {
      String claim =
          "%s and was waiting for the reply, but %s dropped %s."
              .formatted(sent, lastLeg.droppedBy(), rpc.reply().isPresent() ? "it" : "the request");
      finding =
          Optional.of(Finding.of(Mistake.WAITS_FOR_LOST_MESSAGE, claim).withRemedy(REPLY_FIRST));
    } else if (!rpc.hasArrived()) {
      finding = Optional.empty();
    } else if (rpc.reply().isPresent()) {
      finding = findLossDownstream(rpc, sent);
    } else {
      finding =
          Finding.first(
              () -> new ReplyAddressRule(record).check(rpc).map(found -> found.after(sent + ".")),
              () -> findLossDownstream(rpc, sent),
              () -> findDeadlock(rpc, sent),
              () -> findIgnoredType(rpc, sent));
    }
    return finding.map(found -> found.citing(call.request()).citing(rpc.withReply()));
  }

  /** Finds that the receiver was itself waiting for an RPC with the value, which was dropped. */
  private Optional<Finding> findLossDownstream(TracedMessage rpc, String sent) {
    List<ClientValue> values = ClientValue.writtenBy(call);
    Set<String> waiting = new HashSet<>(List.of(rpc.dest()));
    for (TracedMessage next : record.messagesDuring(call)) {
      if (!next.isRpc()
          || !next.hasType(rpc.type())
          || !waiting.contains(next.src())
          || next.replyArrivedNanos() <= call.deadlineNanos()
          || values.stream().noneMatch(value -> value.isIn(next))) {
        continue;
      }
      if (next.wasDropped() && wasEverAnswered(rpc.type())) {
        String claim =
            ("%s, which passed the value on instead of replying, and %s dropped it between %s"
                    + " and %s.")
                .formatted(sent, next.droppedBy(), next.src(), next.dest());
        return Optional.of(
            Finding.of(Mistake.WAITS_FOR_LOST_MESSAGE, claim).withRemedy(REPLY_FIRST).citing(next));
      }
      waiting.add(next.dest());
    }
    return Optional.empty();
  }

  /** Finds a chain of unanswered RPCs that leads back to the node, in which nobody moves again. */
  private Optional<Finding> findDeadlock(TracedMessage rpc, String sent) {
    List<TracedMessage> chain = new ArrayList<>(List.of(rpc));
    while (!chain.get(chain.size() - 1).dest().equals(call.node())) {
      TracedMessage last = chain.get(chain.size() - 1);
      Optional<TracedMessage> next =
          record.peerMessages().stream()
              .filter(message -> message.src().equals(last.dest()) && message.isRpc())
              .filter(
                  message ->
                      message.hasArrived() && message.replyArrivedNanos() > call.deadlineNanos())
              .filter(message -> message.timeNanos() <= call.deadlineNanos())
              .min(Comparator.comparing(message -> !message.dest().equals(call.node())));
      if (next.isEmpty() || chain.contains(next.get())) {
        return Optional.empty();
      }
      chain.add(next.get());
    }
    // Unanswered RPCs also form a cycle by chance if a handler never replies or blocks for another
    // reason. In a deadlock, a node reacts to nothing from its peers once it has begun to wait.
    if (chain.stream().anyMatch(this::reactsToPeersAfter)) {
      return Optional.empty();
    }
    String cycle =
        chain.stream()
            .map(link -> "%s waits for %s".formatted(link.src(), link.dest()))
            .collect(Collectors.joining(", and "));
    return Optional.of(
        Finding.of(Mistake.MUTUAL_WAIT, "%s, which did not reply: %s.".formatted(sent, cycle))
            .withRemedy(
                "A node must keep handling requests while it waits for a reply. Do not wait while"
                    + " you hold a lock or occupy the only thread.")
            .citing(chain));
  }

  private Optional<Finding> findIgnoredType(TracedMessage rpc, String sent) {
    if (wasEverAnswered(rpc.type()) || record.transcript().wasKilledOrPaused(rpc.dest())) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.PEER_NEVER_REPLIES,
                "%s, but no %s between servers ever received a reply.".formatted(sent, rpc.type()))
            .withRemedy(
                rpc.isToStore()
                    ? "A store knows only read, write and cas."
                    : "If the sender waits for a reply, the handler of %s must send one, with"
                            .formatted(rpc.type())
                        + " in_reply_to."));
  }

  private boolean wasEverAnswered(String type) {
    return record.serverMessages().stream()
        .anyMatch(message -> message.hasType(type) && message.reply().isPresent());
  }

  /** Returns whether the receiver of an RPC went on exchanging messages with its peers. */
  private boolean reactsToPeersAfter(TracedMessage rpc) {
    // Timeouts may end a deadlock. But if no such RPC was ever answered, only a permanent
    // standstill
    // tells a deadlock from a handler that does not reply.
    long untilNanos =
        wasEverAnswered(rpc.type()) ? call.deadlineNanos() - SETTLING_NANOS : TracedMessage.NEVER;
    List<TracedMessage> sentLater =
        record.peerMessages().stream()
            .filter(message -> message.src().equals(rpc.dest()))
            .filter(message -> message.timeNanos() > rpc.arrivedNanos() + SETTLING_NANOS)
            .filter(message -> message.timeNanos() < untilNanos)
            .toList();
    return sentLater.stream().anyMatch(message -> message.isReply() || message.hasType(rpc.type()));
  }

  /** Finds a node that spent the client's whole wait on one round trip after another. */
  private Optional<Finding> findLongChain(List<TracedMessage> rpcs) {
    List<TracedMessage> chain = new ArrayList<>();
    long busyNanos = 0;
    long previousReplyNanos = 0;
    for (TracedMessage rpc : rpcs) {
      if (rpc.timeNanos() >= previousReplyNanos && rpc.replyArrivedNanos() != TracedMessage.NEVER) {
        chain.add(rpc);
        previousReplyNanos = rpc.replyArrivedNanos();
        busyNanos += previousReplyNanos - rpc.timeNanos();
      }
    }
    long refusals = chain.stream().filter(rpc -> rpc.hasType("cas") && rpc.wasRefused()).count();
    long waitNanos = call.deadlineNanos() - call.startNanos();
    boolean repliedLate = call.timedOut() && call.request().reply().isPresent();
    // Among concurrent requests, only a long chain that ends in a reply belongs to this request.
    boolean isOwnChain =
        !record.concurrentCalls(call).isEmpty()
            ? repliedLate && chain.size() >= MIN_SEQUENTIAL_RPCS
            : call.timedOut() && chain.size() > 2;
    if (!isOwnChain || 10 * busyNanos < 7 * waitNanos || !isAwaited(chain.get(0).type())) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.TOO_MANY_ROUND_TRIPS,
                "While the client waited, the node made %d round trips, one after another."
                    .formatted(chain.size()))
            .and(
                refusals == 0
                    ? ""
                    : "The store refused %s among them, which forced it to start again."
                        .formatted(Phrases.count(refusals, "cas request")))
            .withRemedy(
                "Each round trip costs twice the network's latency. Send requests concurrently,"
                    + " fetch more with each, and do not hold a lock while you wait.")
            .citing(call.request(), chain.get(0), chain.get(chain.size() - 1))
            .withDetails(TrafficRules.countByType(chain)));
  }
}
