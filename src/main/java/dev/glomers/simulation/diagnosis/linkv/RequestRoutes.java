package dev.glomers.simulation.diagnosis.linkv;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Follows the requests of {@code lin-kv} from node to node, by their arguments. */
public record RequestRoutes(RunRecord record) {
  /** How long after the end of a call the rules look for copies of its request. */
  private static final long MAX_COPY_DELAY_NANOS = 1_000_000_000;

  /** Returns whether a node replied before any server had answered a message of its own. */
  boolean decidedAlone(ClientCall call) {
    Set<String> contacted = new HashSet<>();
    for (TracedMessage message : record.messagesDuring(call)) {
      if (message.src().equals(call.node()) && message.isBetweenServers()) {
        contacted.add(message.dest());
      } else if (contacted.contains(message.src()) && message.arrivedNanos() <= call.endNanos()) {
        return false;
      }
    }
    return call.reply().src().equals(call.node());
  }

  /** Returns the one peer to which a node passed a request on, or else the node itself. */
  String deciderOf(ClientCall call) {
    List<String> receivers =
        record.messagesDuring(call).stream()
            .filter(
                message ->
                    message.src().equals(call.node())
                        && record.isBetweenNodes(message)
                        && contains(message, call))
            .map(TracedMessage::dest)
            .distinct()
            .toList();
    // A node that replies without waiting has sent a replica its own decision.
    boolean waited = receivers.size() == 1 && !(call.wasAnswered() && decidedAlone(call));
    return waited ? receivers.get(0) : call.node();
  }

  /** Returns whether a node ever acts as a leader, rather than only answering reads. */
  boolean decidesWrites(String node) {
    return decidesWrites(node, 0, TracedMessage.NEVER);
  }

  /** Returns whether a node acts as a leader for a write that begins in a period. */
  boolean decidesWrites(String node, long fromNanos, long toNanos) {
    return record.clientCalls().stream()
        .filter(call -> call.startNanos() >= fromNanos && call.startNanos() <= toNanos)
        .anyMatch(
            call ->
                !call.hasType("read")
                    && call.operation() != null
                    && call.isOk()
                    && deciderOf(call).equals(node));
  }

  /** Returns whether a node had sent a request, before its reply, to a server that accepted it. */
  boolean wasAcceptedElsewhere(ClientCall call) {
    return copiesOf(call).stream()
        .filter(copy -> copy.src().equals(call.node()) && call.spans(copy))
        .anyMatch(copy -> copy.hasArrived() && !copy.wasRefused());
  }

  /**
   * Returns the delivered copies of a request that its node sent to one server. A leader sends its
   * log to all peers, and may repeat it without harm, so its messages do not count.
   */
  List<TracedMessage> forwardsOf(ClientCall call) {
    List<TracedMessage> sent =
        copiesOf(call).stream()
            .filter(copy -> copy.src().equals(call.node()) && !copy.isReply())
            .filter(copy -> RaftMessage.parse(copy, Optional.empty()).isEmpty())
            .toList();
    boolean hasOneReceiver = sent.stream().map(TracedMessage::dest).distinct().count() == 1;
    return hasOneReceiver
        ? sent.stream().filter(copy -> copy.hasArrived() && !copy.wasRefused()).toList()
        : List.of();
  }

  /**
   * Returns the messages between servers that contain a client's write or cas. A copy has the
   * request's arguments, and is told apart from equal requests by its {@code msg_id} or its time.
   */
  List<TracedMessage> copiesOf(ClientCall call) {
    List<ClientCall> twins =
        record.clientCalls().stream()
            .filter(
                other ->
                    !other.equals(call)
                        && keyOf(other) == keyOf(call)
                        && writtenValue(other).equals(writtenValue(call)))
            .toList();
    long endNanos = call.deadlineNanos() + MAX_COPY_DELAY_NANOS;
    return record.serverMessages().stream()
        .filter(message -> message.id() > call.request().id() && message.timeNanos() <= endNanos)
        .filter(
            message ->
                message.body().descendants().stream()
                    .filter(copy -> hasArguments(copy, call))
                    .anyMatch(
                        copy ->
                            twins.stream()
                                .noneMatch(twin -> couldBeSourceOf(twin, copy, message, call))))
        .toList();
  }

  static int keyOf(ClientCall call) {
    return call.body().get("key").integer().orElse(-1L).intValue();
  }

  static boolean contains(TracedMessage message, ClientCall call) {
    return message.body().descendants().stream().anyMatch(copy -> hasArguments(copy, call));
  }

  /** Returns whether a message replicates a cas as a plain write of its new value. */
  static boolean containsResultOf(TracedMessage message, ClientCall cas) {
    return message.body().descendants().stream()
        .anyMatch(
            copy ->
                copy.get("key").isInteger(keyOf(cas))
                    && cas.body()
                        .get("to")
                        .integer()
                        .filter(copy.get("value")::isInteger)
                        .isPresent());
  }

  private static boolean couldBeSourceOf(
      ClientCall twin, JsonTree copy, TracedMessage message, ClientCall call) {
    String id = copy.get("msg_id").text();
    boolean hasIdOfCall =
        id.equals(call.body().get("msg_id").text()) && !id.equals(twin.body().get("msg_id").text());
    boolean isAtSender = twin.node().equals(message.src()) || !call.node().equals(message.src());
    return !hasIdOfCall
        && isAtSender
        && twin.request().id() < message.id()
        && message.timeNanos() - MAX_COPY_DELAY_NANOS <= twin.deadlineNanos();
  }

  private static String writtenValue(ClientCall call) {
    return call.body().get(call.hasType("cas") ? "to" : "value").text();
  }

  private static boolean hasArguments(JsonTree copy, ClientCall call) {
    return (call.hasType("cas") ? Stream.of("key", "from", "to") : Stream.of("key", "value"))
            .allMatch(name -> copy.get(name).text().equals(call.body().get(name).text()))
        && call.hasType("read") == copy.get("type").text().startsWith("read");
  }
}
