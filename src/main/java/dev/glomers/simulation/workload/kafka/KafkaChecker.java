package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.Checker;
import dev.glomers.simulation.workload.EndState;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.SkippedCheck;
import dev.glomers.simulation.workload.kafka.Digest.Reach;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.Send;
import dev.glomers.simulation.workload.kafka.Log.Place;
import dev.glomers.simulation.workload.kafka.Log.Sent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks logs. The anomalies have Jepsen's names:
 *
 * <ul>
 *   <li>{@code inconsistent-offsets}: two messages at one offset; {@code duplicate}: one message at
 *       two;
 *   <li>{@code nonmonotonic-poll}, {@code poll-skip}: a poll goes back behind, or skips a message
 *       after, the end of the client's last poll; {@code int-...}: the same within one poll;
 *   <li>{@code nonmonotonic-send}: a client's message has a lower offset than an earlier one;
 *   <li>{@code lost-write}: no poll showed an acknowledged message, but one showed a later message;
 *       {@code unseen}: no poll showed it until the end;
 *   <li>{@code G1a}: a poll shows a message whose send failed; {@code G1c-realtime}: a poll shows a
 *       message and ended before its send began; {@code never-sent}: nobody sent it, over which
 *       Jepsen's checker fails.
 * </ul>
 *
 * <p>In Jepsen's history a poll whose commit failed has shown no message to anybody, and a client
 * begins anew with each key that it assigns again. Here the reply to such a poll must be right too,
 * a first poll must begin at the offset that it asks for, and a client's sends must ascend
 * throughout. An anomaly is marked if it takes that to find it.
 *
 * <p>Jepsen requires only that some client has seen each message. Here each thread's final polls,
 * which start from the beginning, must reach the end ({@code unreached}). Jepsen does not check
 * committed offsets: {@code commit-beyond}, {@code commit-went-back}, {@code lost-commit} (see
 * {@link CommittedOffsets}), and {@code commit-skip}: a consumer that starts after a committed
 * offset misses a message that no poll had shown.
 */
final class KafkaChecker implements Checker {
  /** Jepsen's checker looks for all others. */
  private static final Set<String> OURS =
      Set.of("unreached", "commit-beyond", "commit-went-back", "lost-commit", "commit-skip");

  /** Jepsen allocates a vector for each key, as long as its largest offset. This many slots fit. */
  private static final double MAX_JEPSEN_SLOTS = 1e7;

  private final List<Polled> polls;
  private final CommittedOffsets committed;
  private final boolean slow;
  private final Findings findings = new Findings(kind -> !OURS.contains(kind), kind -> false);

  /** In a slow test the latency alone may keep the final polls from the end. */
  KafkaChecker(List<Polled> polls, CommittedOffsets committed, boolean slow) {
    this.slow = slow;
    this.polls = polls;
    this.committed = committed;
  }

  @Override
  public Findings check(History history, EndState endState) {
    Evidence evidence = Evidence.of(history, polls);
    for (int key = 0; key < evidence.logs().size(); key++) {
      checkPlaces(key, evidence);
    }
    ClientCheck clients = new ClientCheck(evidence, findings);
    clients.checkPolls();
    clients.checkSends();
    for (int key = 0; key < evidence.logs().size(); key++) {
      checkLosses(key, evidence, endState.isWhole());
    }
    if (slow) {
      findings.skip(SkippedCheck.Simple.POLLS_MAY_BE_SLOW);
    } else {
      checkEnds(evidence, endState);
    }
    committed.check(evidence, endState, findings);
    // Jepsen's checker may throw an exception if it has no polled message, or huge offsets.
    double slots = evidence.logs().stream().mapToDouble(Log::last).sum();
    if (polls.isEmpty() || slots > MAX_JEPSEN_SLOTS) {
      findings.predict(MaelstromVerdict.UNKNOWN);
    }
    findings.figure("worst-lag-ms", RealtimeLag.worstNanos(evidence.digest()) / 1_000_000);
    findings.figure("keys", evidence.logs().size());
    findings.figure(
        "sends", evidence.digest().appends.stream().filter(send -> send.told() != null).count());
    findings.figure(
        "largest-offset", evidence.logs().stream().mapToLong(Log::last).max().orElse(-1));
    return findings;
  }

  private void checkPlaces(int key, Evidence evidence) {
    Log log = evidence.logs().get(key);
    Log official = evidence.official().get(key);
    for (Place place : log.conflicts) {
      String words = "key %d holds two messages at one offset: %s";
      log.sendOf(log.at(place.offset()))
          .flatMap(
              one ->
                  log.sendOf(place)
                      .map(
                          other ->
                              new Clue("inconsistent-offsets", one, other, key, place.offset())))
          .ifPresent(findings::note);
      findings.add(
          "inconsistent-offsets",
          official.conflicts.stream().noneMatch(each -> each.offset() == place.offset()),
          () -> words.formatted(key, evidence.describe(key, log.at(place.offset()), place)));
    }
    for (Place place : log.duplicates) {
      String words = "key %d holds one message at two offsets: %s";
      Place before = log.placeOf(place.message()).orElseThrow();
      findings.add(
          "duplicate",
          official.duplicates.stream().noneMatch(each -> each.message() == place.message()),
          () -> words.formatted(key, evidence.describe(key, before, place)));
    }
  }

  private void checkLosses(int key, Evidence evidence, boolean whole) {
    Log log = evidence.official().get(key);
    if (log.messages.stream().allMatch(Sent::isShown)) {
      return;
    }
    OptionalLong end =
        log.messages.stream()
            .filter(Sent::isShown)
            .flatMap(sent -> sent.place().stream())
            .mapToLong(Place::offset)
            .max();
    for (Sent sent : log.messages) {
      Operation send = sent.append.operation();
      if (send.isOk() && send.isOfMaelstrom() && !sent.isShown()) {
        if (end.isPresent() && sent.place().orElseThrow().offset() <= end.getAsLong()) {
          note("lost-write", send, evidence.lastPoll(any -> true));
          findings.add(
              "lost-write",
              () ->
                  "%s; no poll showed it, but one came as far as %s"
                      .formatted(send, evidence.describe(key, log.at(end.getAsLong()))));
        } else if (whole) {
          note("unseen", send, evidence.lastPoll(any -> true));
          findings.add("unseen", () -> send + "; no poll ever showed it");
        }
      }
    }
  }

  private void note(String kind, Operation write, Optional<Operation> poll) {
    if (write.request() instanceof Send send && poll.isPresent()) {
      findings.note(new Clue(kind, write, poll.get(), send.key(), send.msg()));
    }
  }

  /** Each thread's final polls must show all messages that were known before the final polls. */
  private void checkEnds(Evidence evidence, EndState endState) {
    @Nullable Reach[] known = new Reach[evidence.logs().size()];
    Map<Integer, Map<Integer, Long>> reached = new TreeMap<>();
    evidence.digest().finals.forEach(each -> reached.put(each.thread(), new HashMap<>()));
    for (Reach reach : evidence.digest().reaches) {
      Reach before = known[reach.key()];
      if (reach.isFinal() && reach.operation().isOfMaelstrom()) {
        Objects.requireNonNull(reached.get(reach.operation().thread()))
            .merge(reach.key(), reach.offset(), Math::max);
      } else if (!reach.isFinal()
          && (before == null || before.offset() < reach.offset())
          && endState.core().contains(reach.node())) {
        known[reach.key()] = reach;
      }
    }
    String words = "the final polls of thread %d showed key %d up to offset %d; but %s";
    reached.forEach(
        (thread, ends) -> {
          for (Reach last : known) {
            if (last != null && ends.getOrDefault(last.key(), -1L) < last.offset()) {
              long end = ends.getOrDefault(last.key(), -1L);
              note(
                  "unreached",
                  last.operation(),
                  evidence.lastPoll(poll -> poll.thread() == thread));
              findings.add(
                  "unreached", () -> words.formatted(thread, last.key(), end, last.operation()));
            }
          }
        });
  }
}
