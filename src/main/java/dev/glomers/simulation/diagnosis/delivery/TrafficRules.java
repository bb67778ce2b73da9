package dev.glomers.simulation.diagnosis.delivery;

import dev.glomers.part.Figures;
import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Explains where a run's many messages came from. */
public record TrafficRules(RunRecord record) {
  private static final int LISTED_MESSAGE_TYPES = 4;

  /**
   * A flood exceeds both this number of messages for each operation and {@link #FLOOD_MESSAGES}.
   */
  private static final int FLOOD_MESSAGES_PER_OPERATION = 1000;

  private static final int FLOOD_MESSAGES = 10_000;

  /** A node that takes this long to reply to a client is not keeping up with its input. */
  private static final long BACKLOG_NANOS = 1_000_000_000;

  /** Finds nodes that sent each other far more than any design needs, while clients had to wait. */
  public Optional<Finding> findFlood() {
    int peerMessages = record.peerMessages().size();
    boolean isFlood =
        peerMessages > FLOOD_MESSAGES
            && (peerMessages > FLOOD_MESSAGES_PER_OPERATION * (long) record.run().operations()
                || !record.transcript().isComplete());
    boolean clientsWaited =
        !record.transcript().isComplete()
            || record.clientCalls().stream()
                .filter(call -> call.operation() != null && (call.wasAnswered() || call.timedOut()))
                .anyMatch(call -> call.deadlineNanos() - call.startNanos() >= BACKLOG_NANOS);
    if (!isFlood || !clientsWaited) {
      return Optional.empty();
    }
    Map.Entry<String, Long> top = countsByType(record.peerMessages()).get(0);
    String claim =
        "The nodes flooded each other with %s%d messages of the type %s."
            .formatted(
                record.transcript().isComplete() ? "" : "at least ", top.getValue(), top.getKey());
    return Optional.of(
        describeSpread(Finding.of(Mistake.TOO_MANY_MESSAGES, claim))
            .orElseGet(
                () ->
                    Finding.of(Mistake.TOO_MANY_MESSAGES, claim)
                        .withRemedy(
                            ("If receiving %s makes a node send it again, the exchange never ends."
                                    + " If a loop sends it, the loop needs a pause.")
                                .formatted(top.getKey()))
                        .citing(
                            record.peerMessages().stream()
                                .filter(message -> message.hasType(top.getKey()))
                                .limit(4)
                                .toList()))
            .withDetails(countByType(record.serverMessages())));
  }

  /** Lists the most common types of messages and, for broadcast, how often one value was sent. */
  public Finding explainMessageCount() {
    Finding finding =
        Finding.of(
            Mistake.TOO_MANY_MESSAGES,
            "The servers sent %s messages for each operation."
                .formatted(Figures.format(record.run().serverMessagesPerOperation())));
    return describeSpread(finding)
        .orElse(finding.withRemedy("Let one message carry several updates or acknowledgements."))
        .withDetails(countByType(record.serverMessages()));
  }

  /** Adds how the first broadcast value spread, which serves as a sample of all values. */
  private Optional<Finding> describeSpread(Finding finding) {
    List<ClientCall> broadcasts = record.clientCalls("broadcast");
    if (broadcasts.isEmpty()) {
      return Optional.empty();
    }
    ClientValue value = ClientValue.writtenBy(broadcasts.get(0)).get(0);
    List<TracedMessage> carriers = new ValueSearch(record).carriersOf(value).toList();
    Map<List<String>, List<TracedMessage>> carriersByLink = new LinkedHashMap<>();
    for (TracedMessage carrier : carriers) {
      carriersByLink
          .computeIfAbsent(List.of(carrier.src(), carrier.dest()), unused -> new ArrayList<>())
          .add(carrier);
    }
    long receivers = carriers.stream().map(TracedMessage::dest).distinct().count();
    Finding spread =
        finding.and(
            "They used %s to carry %s to %s, over %s."
                .formatted(
                    Phrases.count(carriers.size(), "message"),
                    value,
                    Phrases.count(receivers, "node"),
                    Phrases.count(carriersByLink.size(), "link")));
    if (carriers.size() > 2 * carriersByLink.size()) {
      return carriersByLink.values().stream()
          .max(Comparator.comparingInt(List::size))
          .map(onLink -> describeRepetition(spread, onLink));
    }
    // A spanning tree needs one link for each receiver.
    String remedy =
        carriersByLink.size() > 1.5 * receivers
            ? "Each node receives a value from several neighbors. A tree or a star needs one link"
                + " for each node, and you need not use the topology that you are given."
            : "Let one message carry several values or acknowledgements.";
    return carriers.isEmpty() ? Optional.empty() : Optional.of(spread.withRemedy(remedy));
  }

  private static Finding describeRepetition(Finding spread, List<TracedMessage> onLink) {
    TracedMessage first = onLink.get(0);
    long ackNanos = onLink.stream().mapToLong(TracedMessage::replyArrivedNanos).min().orElseThrow();
    long afterAck = onLink.stream().filter(message -> message.timeNanos() > ackNanos).count();
    String acknowledgement =
        ackNanos == TracedMessage.NEVER
            ? "and never received a reply"
            : "%d of them after the first reply had arrived".formatted(afterAck);
    return spread
        .and(
            "%s sent it to %s %d times, %s."
                .formatted(first.src(), first.dest(), onLink.size(), acknowledgement))
        .withRemedy(
            "Pass a value on only when it is new to the node, wait for longer than a round trip"
                + " before a retry, and stop when the value is acknowledged.")
        .citing(first.withReply())
        .citing(onLink.get(onLink.size() - 1));
  }

  /** Returns one line for each of the most common types among some messages. */
  public static List<String> countByType(List<TracedMessage> messages) {
    return countsByType(messages).stream()
        .limit(LISTED_MESSAGE_TYPES)
        .map(type -> "%s: %s".formatted(type.getKey(), Phrases.count(type.getValue(), "message")))
        .toList();
  }

  private static List<Map.Entry<String, Long>> countsByType(List<TracedMessage> messages) {
    Map<String, Long> counts = new LinkedHashMap<>();
    messages.forEach(message -> counts.merge(message.type(), 1L, Long::sum));
    return counts.entrySet().stream()
        .sorted(Comparator.comparingLong(type -> -type.getValue()))
        .toList();
  }
}
