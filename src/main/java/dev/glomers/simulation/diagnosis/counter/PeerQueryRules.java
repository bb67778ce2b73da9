package dev.glomers.simulation.diagnosis.counter;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.counter.CounterField.Entry;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Explains a wrong read of a counter whose node asks its peers for their totals for each read.
 *
 * @param field the field in which the peers may be answering
 */
record PeerQueryRules(CounterHistory history, CounterField field, ClientCall read) {
  static final String AWAIT_ANSWERS =
      "Reply to the client only when the answers have arrived. A callback runs later than the code"
          + " that sends the request.";

  /** Finds a read that added up the peers that had replied, and went wrong about another peer. */
  Optional<Finding> find() {
    Map<TracedMessage, Long> answers = new HashMap<>();
    for (Entry entry : field.entries()) {
      entry
          .message()
          .request()
          .ifPresent(question -> answers.merge(question, entry.number(), Long::sum));
    }
    if (answers.isEmpty()) {
      return Optional.empty();
    }
    String type = answers.keySet().iterator().next().type();
    List<TracedMessage> questions = questionsForRead(type);
    List<TracedMessage> unanswered =
        questions.stream()
            .filter(question -> question.replyArrivedNanos() > read.endNanos())
            .toList();
    long received =
        questions.stream()
            .filter(question -> !unanswered.contains(question))
            .mapToLong(question -> answers.getOrDefault(question, 0L))
            .sum();
    long own =
        CounterHistory.sumOf(
            history.addsAt(read.node()).stream().filter(add -> !read.precedes(add)).toList());
    long rest = CounterHistory.valueOf(read) - own - received;
    if (unanswered.isEmpty()) {
      return Optional.empty();
    }
    TracedMessage question = unanswered.get(0);
    boolean wasDropped = question.withReply().stream().anyMatch(TracedMessage::wasDropped);
    // A node that never waits may have seen an answer arrive, and not yet have counted it.
    boolean leftOut = rest == 0 || (!wasDropped && rest == -received);
    if (!leftOut && !(wasDropped && rest == own * unanswered.size())) {
      return Optional.empty();
    }
    String claim =
        !wasDropped
            ? "replied before it had the answer of %s."
            : leftOut
                ? "left out %s, which it could not reach."
                : "counted its own total once more in place of %s, which it could not reach.";
    return Optional.of(
        Finding.of(
                Mistake.PARTIAL_SUM,
                "It asked its peers for their totals, but " + claim.formatted(question.dest()))
            .withRemedy(
                wasDropped
                    ? "Remember the last total of each peer under that peer's id, and use it when"
                        + " the peer is unreachable."
                    : AWAIT_ANSWERS)
            .citing(question.withReply())
            .citing(read.reply()));
  }

  /**
   * Returns the first request of a type to each peer after the read had arrived. The list is empty
   * if the node does not send such a request for each read, but for example on a timer.
   */
  private List<TracedMessage> questionsForRead(String type) {
    Map<String, TracedMessage> firstByPeer = new LinkedHashMap<>();
    Map<String, Integer> countsByPeer = new HashMap<>();
    for (TracedMessage message : history.record().peerMessages()) {
      if (message.hasType(type)
          && message.src().equals(read.node())
          && !message.dest().equals(read.node())) {
        countsByPeer.merge(message.dest(), 1, Integer::sum);
        if (message.id() > read.request().id()) {
          firstByPeer.putIfAbsent(message.dest(), message);
        }
      }
    }
    long reads =
        history.record().clientCalls("read").stream()
            .filter(call -> call.node().equals(read.node()))
            .count();
    boolean asksForEachRead =
        countsByPeer.values().stream().anyMatch(count -> Math.abs(count - reads) <= reads / 20);
    return asksForEachRead ? List.copyOf(firstByPeer.values()) : List.of();
  }
}
