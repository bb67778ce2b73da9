package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.EndState;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.kafka.Log.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the committed offsets that nodes report, against what clients have committed. Maelstrom's
 * clients ask for them and ignore the answer; here it must keep four promises:
 *
 * <ul>
 *   <li>it is never higher than the highest offset that a client has asked to commit, or 0;
 *   <li>one node's answers never go back, nor behind a commit that this node has acknowledged;
 *   <li>after the faults have ended, no node is behind a commit that any node has acknowledged;
 *   <li>a consumer that starts from it misses nothing.
 * </ul>
 */
final class CommittedOffsets {
  private final Map<Integer, Long> requested = new HashMap<>();
  private final Map<String, Map<Integer, Long>> acknowledged = new HashMap<>();
  private final Map<String, Map<Integer, Long>> floors = new HashMap<>();
  private final List<Answer> answers = new ArrayList<>();
  private final List<Suspicion> suspicions = new ArrayList<>();
  private boolean settled;

  void requested(Map<Integer, Long> offsets) {
    raise(requested, offsets);
  }

  void acknowledged(String node, Map<Integer, Long> offsets) {
    if (!settled) {
      raise(acknowledged.computeIfAbsent(node, name -> new HashMap<>()), offsets);
    }
    raise(floor(node), offsets);
  }

  /** Other nodes need not know commits that are acknowledged from now on. */
  void settle() {
    settled = true;
  }

  /** A client asks for these keys. Returns the least valid answer to each; null if any is valid. */
  Map<Integer, @Nullable Long> asked(String node, List<Integer> keys) {
    Map<Integer, @Nullable Long> least = new HashMap<>();
    keys.forEach(key -> least.put(key, floor(node).get(key)));
    return least;
  }

  /** A node answers a request, for which {@link #asked} returned the least valid answer. */
  void answered(String node, Map<Integer, @Nullable Long> least, Answer answer) {
    answers.add(answer);
    least.forEach((key, lowest) -> judge(answer, key, lowest, node));
    raise(floor(node), answer.offsets);
  }

  private void judge(Answer answer, int key, @Nullable Long least, String node) {
    Long told = answer.offsets.get(key);
    Long most = requested.get(key);
    String kind = "commit-beyond";
    String why;
    // Where offsets begin at 1, 0 says that nothing is committed. Where they begin at 0, a message
    // that it hides is found as one that consumers miss.
    if (told != null && told > (most == null ? 0 : most)) {
      why = "no client has asked to commit " + (most == null ? "any" : "more than " + most);
    } else if (least != null && (told == null || told < least)) {
      kind = "commit-went-back";
      why = node + " had already answered " + least;
    } else {
      return;
    }
    String words = "key %d was %s, but %s".formatted(key, at(told), why);
    suspicions.add(new Suspicion(kind, answer, words));
  }

  private static String at(@Nullable Long offset) {
    return offset == null ? "not listed" : "at " + offset;
  }

  private Map<Integer, Long> floor(String node) {
    return floors.computeIfAbsent(node, name -> new HashMap<>());
  }

  private static void raise(Map<Integer, Long> levels, Map<Integer, Long> offsets) {
    offsets.forEach((key, offset) -> levels.merge(key, offset, Math::max));
  }

  /** Reports what is wrong, when the run is over. */
  void check(Evidence evidence, EndState endState, Findings findings) {
    for (Suspicion each : suspicions) {
      findings.add(each.kind, () -> evidence.describe(each.answer) + "; " + each.words);
    }
    Map<Integer, Long> known = new TreeMap<>();
    endState.core().forEach(node -> raise(known, acknowledged.getOrDefault(node, Map.of())));
    evidence
        .digest()
        .lists
        .forEach(
            list ->
                known.forEach(
                    (key, least) ->
                        checkEnd(list.result(Answer.class), key, least, evidence, findings)));
    for (Answer answer : answers) {
      answer.offsets.forEach((key, to) -> checkSkip(answer, key, to, evidence, findings));
    }
  }

  private static void checkEnd(
      Answer list, int key, long least, Evidence evidence, Findings findings) {
    Long told = list.offsets.get(key);
    if (told == null || told < least) {
      String words = "%s; key %d was %s, but a commit of %d was acknowledged";
      findings.add(
          "lost-commit", () -> words.formatted(evidence.describe(list), key, at(told), least));
    }
  }

  private static void checkSkip(
      Answer answer, int key, long offset, Evidence evidence, Findings findings) {
    Place hidden =
        key < evidence.logs().size()
            ? evidence.logs().get(key).firstHidden(offset, answer.polls)
            : null;
    if (hidden != null) {
      String words = "%s; key %d was at %d, but no poll had shown this yet: %s";
      findings.add(
          "commit-skip",
          () ->
              words.formatted(
                  evidence.describe(answer), key, offset, evidence.describe(key, hidden)));
    }
  }

  /**
   * @param offsets the committed offset of each key that has one
   * @param polls how many polls had shown messages before it
   */
  record Answer(Map<Integer, Long> offsets, int polls) {
    @Override
    public String toString() {
      return offsets.toString();
    }
  }

  /** An answer that is wrong in itself. */
  private record Suspicion(String kind, Answer answer, String words) {}
}
