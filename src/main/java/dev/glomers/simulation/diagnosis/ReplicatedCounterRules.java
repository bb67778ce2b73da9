package dev.glomers.simulation.diagnosis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Explains a wrong read of a counter whose nodes send each other deltas or totals. */
record ReplicatedCounterRules(CounterHistory history, ClientCall read) {

  /** A field that holds an integer in the messages of one type between nodes. */
  private record Field(String type, String name) {
    Optional<Long> valueIn(TracedMessage message) {
      return message.hasType(type) ? message.body().get(name).integer() : Optional.empty();
    }
  }

  Optional<Finding> find() {
    return Finding.first(
        () -> read.isFinal() ? NoCommunicationRule.find(record()) : Optional.empty(),
        this::findUnreachablePeer,
        () -> Finding.firstAmong(fields(), this::findDroppedDeltas),
        new MergeRules(history, read)::find,
        this::findCirculatingAdds,
        this::findMishandledNegativeAdds);
  }

  private RunRecord record() {
    return history.record();
  }

  private long returned() {
    return CounterHistory.valueOf(read);
  }

  private List<Field> fields() {
    Set<Field> fields = new LinkedHashSet<>();
    for (TracedMessage message : record().peerMessages()) {
      JsonTree body = message.body();
      body.fieldNames().stream()
          .filter(name -> !Numbers.isBookkeeping(name) && body.get(name).integer().isPresent())
          .forEach(name -> fields.add(new Field(message.type(), name)));
    }
    return List.copyOf(fields);
  }

  /** Finds a read that added up the peers that replied, and left out a peer that did not. */
  private Optional<Finding> findUnreachablePeer() {
    List<TracedMessage> questions =
        record().messagesDuring(read).stream()
            .filter(
                message ->
                    message.src().equals(read.node()) && message.isRpc() && !message.isToStore())
            .toList();
    List<TracedMessage> unanswered =
        questions.stream()
            .filter(question -> question.replyArrivedNanos() > read.endNanos())
            .toList();
    long own =
        CounterHistory.sumOf(
            history.addsAt(read.node()).stream().filter(add -> !read.precedes(add)).toList());
    for (Field field : fields()) {
      long received =
          questions.stream()
              .filter(question -> !unanswered.contains(question))
              .mapToLong(question -> field.valueIn(question.reply().orElseThrow()).orElse(0L))
              .sum();
      if (!unanswered.isEmpty() && own + received == returned()) {
        return Optional.of(
            omittedPeer(unanswered.get(0))
                .citing(unanswered.get(0).withReply())
                .citing(read.reply()));
      }
    }
    return Optional.empty();
  }

  private static Finding omittedPeer(TracedMessage question) {
    String asked = "It asked its peers for their totals";
    if (question.withReply().stream().anyMatch(TracedMessage::wasDropped)) {
      return Finding.of(
              Mistake.PARTIAL_SUM,
              "%s, and left out %s, which it could not reach.".formatted(asked, question.dest()))
          .withRemedy(
              "Remember the last total of each peer, and use it when the peer is unreachable.");
    }
    return Finding.of(
            Mistake.PARTIAL_SUM,
            "%s, but replied before it had the answer of %s.".formatted(asked, question.dest()))
        .withRemedy(
            "Reply to the client only when the answers have arrived. A callback runs later than the"
                + " code that sends the request.");
  }

  /**
   * Finds adds that come back to a node, in their original form, more often than clients sent them.
   */
  private Optional<Finding> findCirculatingAdds() {
    List<TracedMessage> received =
        record().peerMessages().stream()
            .filter(
                message ->
                    message.hasType("add")
                        && message.dest().equals(read.node())
                        && message.arrivedNanos() <= read.endNanos())
            .toList();
    List<ClientCall> adds = history.adds().stream().filter(add -> !read.precedes(add)).toList();
    if (!history.onlyGrows()
        || returned() <= CounterHistory.sumOf(adds)
        || received.size() <= adds.size()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.APPLIED_TWICE,
                "It had received %s from nodes, although clients had sent only %d in all."
                    .formatted(Phrases.count(received.size(), "add"), adds.size()))
            .withRemedy(
                "An add is not idempotent. Do not pass on an add that came from a node, and do not"
                    + " count one twice.")
            .citing(received.stream().limit(3).toList()));
  }

  /** Finds deltas that each node sent to each peer exactly once, some of which were dropped. */
  private Optional<Finding> findDroppedDeltas(Field field) {
    Map<List<String>, Long> sumsByLink = new HashMap<>();
    List<TracedMessage> dropped = new ArrayList<>();
    for (TracedMessage message : record().peerMessages()) {
      long delta = field.valueIn(message).orElse(0L);
      if (delta != 0) {
        sumsByLink.merge(List.of(message.src(), message.dest()), delta, Long::sum);
        if (message.wasDropped() && message.dest().equals(read.node())) {
          dropped.add(message);
        }
      }
    }
    boolean eachWasSentOnce =
        sumsByLink.entrySet().stream()
            .allMatch(
                link ->
                    link.getValue() == CounterHistory.sumOf(history.addsAt(link.getKey().get(0))));
    boolean isOnlyData = fields().stream().allMatch(other -> other.type.equals(field.type));
    if (!read.isFinal() || dropped.isEmpty() || !eachWasSentOnce || !isOnlyData) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.NO_RETRY,
                ("The nodes send each delta to each peer only once, and %s dropped %d of"
                        + " those for %s.")
                    .formatted(dropped.get(0).droppedBy(), dropped.size(), read.node()))
            .withRemedy(
                "Send each node's own total again and again, and keep the greatest total of each"
                    + " node. A lost message then does no harm, and neither does a repeated one.")
            .citing(dropped.get(0), dropped.get(dropped.size() - 1)));
  }

  /** Finds that the reads count the positive adds, but drop or invert the negative ones. */
  private Optional<Finding> findMishandledNegativeAdds() {
    // Before the end, a read need not include the adds of other nodes.
    List<ClientCall> reads =
        record().successfulCalls("read").stream()
            .filter(
                other ->
                    read.isFinal()
                        ? other.isFinal()
                        : other.node().equals(read.node()) && !read.precedes(other))
            .toList();
    if (history.onlyGrows() || !reads.stream().allMatch(this::miscountsNegativeAdds)) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.NEGATIVE_ADDS_MISCOUNTED,
                "That is the result if negative adds are left out or counted with the wrong sign.")
            .withRemedy(
                "Keep each node's increments and decrements in two totals, send both, and subtract"
                    + " once.")
            .citing(
                history.addsAt(read.node()).stream()
                    .filter(add -> CounterHistory.deltaOf(add) < 0)
                    .limit(1)
                    .map(ClientCall::request)
                    .toList())
            .citing(read.reply()));
  }

  private boolean miscountsNegativeAdds(ClientCall other) {
    long positive = 0;
    long negative = 0;
    long ownNegative = 0;
    for (ClientCall add : history.adds()) {
      boolean isOwn = add.node().equals(other.node());
      if (add.startNanos() < other.startNanos() && (isOwn || other.isFinal())) {
        long delta = CounterHistory.deltaOf(add);
        positive += Math.max(0, delta);
        negative += Math.max(0, -delta);
        ownNegative += isOwn ? Math.max(0, -delta) : 0;
      }
    }
    long rest = CounterHistory.valueOf(other) - positive;
    boolean isRight = rest == -negative;
    boolean fits = rest == 0 || rest == negative || Math.abs(rest) == ownNegative;
    return fits && !(isRight && other.equals(read));
  }
}
