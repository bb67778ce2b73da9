package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.Outcome;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.Assign;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.Send;
import dev.glomers.simulation.workload.kafka.Log.Place;
import dev.glomers.simulation.workload.kafka.Log.Sent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks what each client sees: its polls continue where the last one ended and skip nothing; its
 * messages ascend, and no poll shows one that was refused.
 */
record ClientCheck(Evidence evidence, Findings findings) {
  void checkPolls() {
    Set<Integer> succeeded = new HashSet<>();
    Map<Integer, Map<Integer, Long>> ends = new HashMap<>();
    for (Operation operation : evidence.history().operations()) {
      Map<Integer, Long> last = ends.computeIfAbsent(operation.process(), each -> new HashMap<>());
      if (operation.isOk() && operation.request() instanceof Assign assign) {
        last.keySet().retainAll(assign.keys());
      } else if (operation.result() instanceof Polled poll) {
        succeeded.add(poll.number());
        poll.logs().forEach(log -> checkTime(log, operation));
        for (Polled.Entries log : poll.logs()) {
          Long end = last.put(log.key(), log.places().get(log.places().size() - 1).offset());
          checkPoll(poll, log, end, operation);
        }
      }
    }
    for (Polled poll : evidence.polls()) {
      if (!succeeded.contains(poll.number())) {
        poll.logs().forEach(log -> checkPoll(poll, log, null, null));
      }
    }
  }

  private void checkTime(Polled.Entries log, Operation poll) {
    Log all = evidence.logs().get(log.key());
    if (poll.completion() > all.lastSend) {
      return;
    }
    for (Place place : log.places()) {
      Sent sent = all.messages.get(place.message());
      if (sent != null && poll.endedBefore(sent.send)) {
        findings.add(
            "G1c-realtime", !poll.isOfMaelstrom(), () -> poll + "; sent later: " + sent.send);
      }
    }
  }

  /**
   * @param end where the same client's last successful poll ended; null if there was none since the
   *     client assigned itself the key
   * @param operation null if its commit failed
   */
  private void checkPoll(
      Polled poll, Polled.Entries log, @Nullable Long end, @Nullable Operation operation) {
    boolean inHistory = operation != null && operation.isOfMaelstrom();
    Log all = evidence.logs().get(log.key());
    long before = end == null ? log.from() - 1 : end;
    String prefix = "";
    boolean comparable = inHistory && end != null;
    for (Place place : log.places()) {
      long offset = place.offset();
      if (!all.messages.containsKey(place.message())) {
        String message = ", but nobody has sent message " + place.message();
        findings.add("never-sent", !inHistory, () -> poll.brief(log) + message);
      }
      if (offset <= before) {
        String order = ", but offset %d comes after %d".formatted(offset, before);
        findings.add(prefix + "nonmonotonic-poll", !comparable, () -> poll.brief(log) + order);
      } else {
        Place any = all.between(before, offset);
        if (any != null) {
          Place known = evidence.official().get(log.key()).between(before, offset);
          Place skipped = known == null ? any : known;
          Optional<Operation> send = all.sendOf(skipped);
          if (operation != null && send.isPresent()) {
            findings.note(
                new Clue(
                    prefix + "poll-skip", send.get(), operation, log.key(), skipped.message()));
          }
          String skip = "; before offset %d it skips a message: ".formatted(offset);
          findings.add(
              prefix + "poll-skip",
              !comparable || known == null,
              () -> poll.brief(log) + skip + evidence.describe(log.key(), skipped));
        }
      }
      before = offset;
      prefix = "int-";
      comparable = inHistory;
    }
  }

  /** A client's last send to each key, and the keys with one since it assigned itself the key. */
  private record Sends(Map<Integer, Operation> last, Set<Integer> since) {}

  void checkSends() {
    Map<Integer, Sends> clients = new HashMap<>();
    for (Operation operation : evidence.history().operations()) {
      Sends sends =
          clients.computeIfAbsent(
              operation.process(), process -> new Sends(new HashMap<>(), new HashSet<>()));
      if (operation.isOk() && operation.request() instanceof Assign assign) {
        sends.since.retainAll(assign.keys());
      } else if (operation.request() instanceof Send send) {
        Optional<Place> place = place(evidence.logs(), operation);
        if (operation.outcome() == Outcome.FAIL) {
          place.ifPresent(known -> checkRefused(operation, send, known));
        } else if (place.isPresent()) {
          Operation before = sends.last.put(send.key(), operation);
          boolean isFirst = sends.since.add(send.key());
          if (before != null) {
            checkOrder(operation, before, isFirst);
          }
        }
      }
    }
  }

  private void checkRefused(Operation operation, Send send, Place place) {
    Sent official = evidence.official().get(send.key()).messages.get(send.msg());
    findings.add(
        "G1a",
        official == null || !official.isShown(),
        () -> evidence.describe(send.key(), place) + ", but it was refused: " + operation);
  }

  private void checkOrder(Operation send, Operation before, boolean isFirst) {
    long offset = place(evidence.logs(), send).orElseThrow().offset();
    if (offset < place(evidence.logs(), before).orElseThrow().offset()) {
      findings.add(
          "nonmonotonic-send",
          isFirst
              || place(evidence.official(), before).isEmpty()
              || place(evidence.official(), send).isEmpty(),
          () ->
              "%s; its offset %d is lower than that of the same client's earlier send: %s"
                  .formatted(send, offset, before));
    }
  }

  private static Optional<Place> place(List<Log> logs, Operation operation) {
    Send send = operation.request(Send.class);
    return logs.get(send.key()).placeOf(send.msg());
  }
}
