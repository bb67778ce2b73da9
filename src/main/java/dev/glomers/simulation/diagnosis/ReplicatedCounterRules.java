package dev.glomers.simulation.diagnosis;

import dev.glomers.protocol.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongBinaryOperator;

/** Explains a wrong read of a counter whose nodes send each other deltas or totals. */
record ReplicatedCounterRules(CounterHistory history, ClientCall read) {
  /** The fewest reads that a way of merging must predict before it counts as the node's way. */
  private static final int MIN_PREDICTED_READS = 3;

  /** A field that holds an integer in the messages of one type between nodes. */
  private record Field(String type, String name) {
    Optional<Long> valueIn(TracedMessage message) {
      return message.hasType(type) ? message.body().get(name).integer() : Optional.empty();
    }
  }

  Optional<Finding> find() {
    return Finding.first(
        () -> read.isFinal() ? DataRules.findIsolation(record()) : Optional.empty(),
        this::findUnreachablePeer,
        () -> Finding.firstAmong(fields(), this::findDroppedDeltas),
        () -> Finding.firstAmong(fields(), this::findWrongMerge),
        this::findOnlyOwnAdds,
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
            Finding.of(
                    Mistake.PARTIAL_SUM,
                    "It asked its peers for their totals, and left out %s, whose reply did not come."
                        .formatted(unanswered.get(0).dest()))
                .withRemedy(
                    "Remember the last total of each peer, and use it when the peer is unreachable.")
                .citing(unanswered.get(0).withReply())
                .citing(read.reply()));
      }
    }
    return Optional.empty();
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
                "The nodes send each delta to each peer only once, and %s dropped %d of those for %s."
                    .formatted(dropped.get(0).droppedBy(), dropped.size(), read.node()))
            .withRemedy(
                "Send each node's own total again and again, and keep the greatest total of each"
                    + " node. A lost message then does no harm, and neither does a repeated one.")
            .citing(dropped.get(0), dropped.get(dropped.size() - 1)));
  }

  /** Replays the node's input with each way of merging, to find one that predicts its reads. */
  private Optional<Finding> findWrongMerge(Field field) {
    List<TracedMessage> received =
        record().peerMessages().stream()
            .filter(
                message ->
                    message.dest().equals(read.node()) && message.arrivedNanos() <= read.endNanos())
            .filter(message -> field.valueIn(message).orElse(0L) != 0)
            .toList();
    if (received.isEmpty() || predictsReads(field, (own, number) -> own)) {
      return Optional.empty();
    }
    TracedMessage example = received.get(received.size() - 1);
    String source = "the field %s of each %s".formatted(Json.of(field.name), field.type);
    String perNode =
        "Keep one total for each node, let it only grow, and add the totals up for a read.";
    Finding finding;
    if (predictsReads(field, Math::max)) {
      finding =
          Finding.of(
                  Mistake.WRONG_MERGE,
                  "It keeps the greater of its own total and %s, so concurrent adds at different nodes are lost."
                      .formatted(source))
              .withRemedy(perNode);
    } else if (predictsReads(field, (own, number) -> number)) {
      finding =
          Finding.of(Mistake.WRONG_MERGE, "It replaces its own total with %s.".formatted(source))
              .withRemedy(perNode);
    } else if (returned() > CounterHistory.sumOf(history.adds())
        && history.onlyGrows()
        && predictsReads(field, Long::sum)) {
      finding =
          Finding.of(
                  Mistake.APPLIED_TWICE,
                  "It adds %s to its total, although these messages repeat adds that it has counted already."
                      .formatted(source))
              .withRemedy(perNode);
    } else {
      return Optional.empty();
    }
    return Optional.of(finding.citing(example, read.reply()));
  }

  /** Returns whether a way of merging yields the wrong read, and nearly all reads before it. */
  private boolean predictsReads(Field field, LongBinaryOperator merge) {
    List<TracedMessage> input =
        record().messages().stream()
            .filter(message -> message.dest().equals(read.node()) && message.hasArrived())
            .sorted(Comparator.comparingLong(TracedMessage::arrivedNanos))
            .toList();
    long total = 0;
    int reads = 0;
    int predicted = 0;
    for (TracedMessage message : input) {
      if (!message.isFromClient()) {
        Optional<Long> number = field.valueIn(message);
        total = number.isPresent() ? merge.applyAsLong(total, number.get()) : total;
      } else if (message.hasType("add")) {
        total += message.body().get("delta").integer().orElse(0L);
      } else if (message.hasType("read") && message.reply().isPresent()) {
        boolean isRight = message.reply().get().body().get("value").isInteger(total);
        reads++;
        predicted += isRight ? 1 : 0;
        if (message.equals(read.request())) {
          return isRight && predicted >= MIN_PREDICTED_READS && 4 * predicted >= 3 * reads;
        }
      }
    }
    return false;
  }

  private Optional<Finding> findOnlyOwnAdds() {
    long own = CounterHistory.sumOf(history.acknowledgedAt(read.node()));
    boolean followsOwnAdds = predictsReads(new Field("", ""), (total, number) -> total);
    if (!read.isFinal() || own == 0 || returned() != own || !followsOwnAdds) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.PARTIAL_SUM,
                "Its reads return only the sum of the adds that clients sent to it.")
            .withRemedy(
                "A read must include the other nodes' adds. Check that they are sent, and what the receiver does with them.")
            .citing(read.reply())
            .withDetails(TrafficRules.countByType(record().serverMessages())));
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
                "Keep each node's increments and decrements in two totals, send both, and subtract once.")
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
