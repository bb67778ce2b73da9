package dev.glomers.simulation.diagnosis.delivery;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds nodes that mean to send one message to each peer, but send all copies to the same peer.
 *
 * <p>A <i>burst</i> is a series of equal requests that one node sends within a few milliseconds.
 */
public record DestinationRule(RunRecord record) {
  private static final long BURST_NANOS = 5_000_000;
  private static final int MIN_BURSTS = 10;

  public Optional<Finding> find() {
    // Retries after a loss also repeat a message, so only delivered requests count.
    List<TracedMessage> requests =
        record.peerMessages().stream()
            .filter(message -> !message.isReply() && !message.type().endsWith("_ok"))
            .filter(TracedMessage::hasArrived)
            .toList();
    List<List<TracedMessage>> bursts = findBursts(requests);
    List<List<TracedMessage>> lopsided = bursts.stream().filter(this::isLopsided).toList();
    if (lopsided.size() < MIN_BURSTS
        || 10 * lopsided.size() < 8 * bursts.size()
        || 2 * lopsided.stream().mapToInt(List::size).sum() < requests.size()
        || !neglectsSomePeer(lopsided.get(0))) {
      return Optional.empty();
    }
    List<TracedMessage> example = lopsided.get(0);
    TracedMessage last = example.get(example.size() - 1);
    String claim =
        ("%s sent several copies of one %s at once to %s, instead of one to each peer. The nodes"
                + " did so in %d of %d rounds.")
            .formatted(last.src(), last.type(), last.dest(), lopsided.size(), bursts.size());
    return Optional.of(
        Finding.of(Mistake.VALUE_NOT_SENT, claim)
            .withRemedy(
                "Each round of the loop over the peers must use its own receiver. "
                    + Remedies.LOOP_VARIABLE)
            .citing(example.stream().limit(3).toList()));
  }

  /**
   * Returns whether most of a burst went to one peer. A goroutine that runs before the loop has
   * advanced still reaches the right peer.
   */
  private boolean isLopsided(List<TracedMessage> burst) {
    String receiver = burst.get(burst.size() - 1).dest();
    long copies = burst.stream().filter(message -> message.dest().equals(receiver)).count();
    return burst.size() <= record.nodes().size() && 2 * copies > burst.size();
  }

  /** Returns whether a burst's sender sends some other node far less than the burst's receiver. */
  private boolean neglectsSomePeer(List<TracedMessage> burst) {
    TracedMessage last = burst.get(burst.size() - 1);
    Map<String, Integer> counts = new HashMap<>();
    record.peerMessages().stream()
        .filter(message -> message.src().equals(last.src()) && message.hasType(last.type()))
        .forEach(message -> counts.merge(message.dest(), 1, Integer::sum));
    int favored = counts.getOrDefault(last.dest(), 0);
    return record.nodes().stream()
        .filter(node -> !node.equals(last.src()))
        .anyMatch(node -> 4 * counts.getOrDefault(node, 0) < favored);
  }

  private static List<List<TracedMessage>> findBursts(List<TracedMessage> requests) {
    List<List<TracedMessage>> bursts = new ArrayList<>();
    Map<List<String>, List<TracedMessage>> latestBursts = new HashMap<>();
    for (TracedMessage message : requests) {
      List<String> contents = List.of(message.src(), contentsOf(message));
      List<TracedMessage> burst = latestBursts.get(contents);
      if (burst == null || message.timeNanos() - burst.get(0).timeNanos() > BURST_NANOS) {
        burst = new ArrayList<>();
        latestBursts.put(contents, burst);
        bursts.add(burst);
      }
      burst.add(message);
    }
    return bursts.stream().filter(burst -> burst.size() > 1).toList();
  }

  private static String contentsOf(TracedMessage message) {
    JsonTree body = message.body();
    StringBuilder contents = new StringBuilder();
    body.fieldNames().stream()
        .filter(name -> !name.equals("msg_id"))
        .forEach(name -> contents.append(name).append(body.get(name)));
    return contents.toString();
  }
}
