package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.IntMap;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.Outcome;
import dev.glomers.simulation.workload.kafka.Digest.Append;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.Assign;
import dev.glomers.simulation.workload.kafka.Log.Place;
import dev.glomers.simulation.workload.kafka.Log.Sent;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks what each client sees: its polls continue where the last one ended and skip nothing; its
 * messages ascend, and no poll shows one that was refused.
 */
record ClientCheck(Evidence evidence, Findings findings) {
  void checkPolls() {
    BitSet succeeded = new BitSet();
    IntMap<Map<Integer, Long>> ends = new IntMap<>();
    for (Operation operation : evidence.digest().consuming) {
      Map<Integer, Long> last = ends.computeIfAbsent(operation.process(), each -> new HashMap<>());
      if (operation.request() instanceof Assign assign) {
        last.keySet().retainAll(assign.keys());
      } else if (operation.result() instanceof Polled poll && !poll.logs().isEmpty()) {
        succeeded.set(poll.number());
        poll.logs().forEach(log -> checkTime(log, operation));
        for (Polled.Entries log : poll.logs()) {
          Long end = last.put(log.key(), log.places().get(log.places().size() - 1).offset());
          checkPoll(poll, log, end, operation);
        }
      }
    }
    for (Polled poll : evidence.polls()) {
      if (!succeeded.get(poll.number())) {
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
      Sent sent = all.sent(place.message());
      if (sent != null && poll.completion() < sent.append.invocation()) {
        findings.add(
            "G1c-realtime",
            !poll.isOfMaelstrom(),
            () -> poll + "; sent later: " + sent.append.operation());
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
      if (all.sent(place.message()) == null) {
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
  private record Sends(Map<Integer, Append> last, Set<Integer> since) {}

  void checkSends() {
    IntMap<Sends> clients = new IntMap<>();
    Queue<Operation> assigns = new ArrayDeque<>();
    evidence.digest().consuming.stream()
        .filter(each -> each.request() instanceof Assign)
        .forEach(assigns::add);
    for (Append send : evidence.digest().appends) {
      while (!assigns.isEmpty() && assigns.element().invocation() < send.invocation()) {
        Operation assign = assigns.remove();
        sends(clients, assign.process()).since.retainAll(assign.request(Assign.class).keys());
      }
      checkSend(send, sends(clients, send.process()));
    }
  }

  private static Sends sends(IntMap<Sends> clients, int process) {
    return clients.computeIfAbsent(process, first -> new Sends(new HashMap<>(), new HashSet<>()));
  }

  private void checkSend(Append send, Sends sends) {
    Optional<Place> place = place(evidence.logs(), send);
    if (send.outcome() == Outcome.FAIL) {
      place.ifPresent(known -> checkRefused(send, known));
    } else if (place.isPresent()) {
      Append before = sends.last.put(send.key(), send);
      boolean isFirst = sends.since.add(send.key());
      if (before != null) {
        checkOrder(send, place.get().offset(), before, isFirst);
      }
    }
  }

  private void checkRefused(Append send, Place place) {
    Sent official = evidence.official().get(send.key()).sent(send.message());
    findings.add(
        "G1a",
        official == null || !official.isShown(),
        () -> evidence.describe(send.key(), place) + ", but it was refused: " + send.operation());
  }

  private void checkOrder(Append send, long offset, Append before, boolean isFirst) {
    if (offset < place(evidence.logs(), before).orElseThrow().offset()) {
      findings.add(
          "nonmonotonic-send",
          isFirst
              || place(evidence.official(), before).isEmpty()
              || place(evidence.official(), send).isEmpty(),
          () ->
              "%s; its offset %d is lower than that of the same client's earlier send: %s"
                  .formatted(send.operation(), offset, before.operation()));
    }
  }

  private static Optional<Place> place(List<Log> logs, Append send) {
    return logs.get(send.key()).placeOf(send.message());
  }
}
