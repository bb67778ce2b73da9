package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.workload.Anomaly;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Explains why two requests received the same id. */
record IdRules(RunRecord record) implements DataRules {
  /** The fewest ids that must fit a pattern before it counts as more than chance. */
  private static final int MIN_IDS_OF_A_PATTERN = 5;

  /** The seconds since 1970, at any time from 2020 to 2033. */
  private static final Pattern UNIX_TIME = Pattern.compile("1[6-9]\\d{8}");

  /** Two requests this close together can have read the same time from a clock in milliseconds. */
  private static final long SAME_MOMENT_NANOS = 3_000_000;

  @Override
  public Optional<Finding> findMistake(Anomaly anomaly) {
    List<ClientCall> calls = record.successfulCalls("generate");
    Map<String, ClientCall> latestById = new HashMap<>();
    List<Collision> collisions = new ArrayList<>();
    for (ClientCall call : calls) {
      ClientCall earlier = latestById.put(idOf(call), call);
      if (earlier != null) {
        collisions.add(new Collision(earlier, call));
      }
    }
    if (collisions.isEmpty()) {
      return Optional.empty();
    }
    Collision first = collisions.get(0);
    return Finding.first(
            () -> findConstant(calls, latestById.size()),
            // Rounding makes a node repeat its own ids. If none does, the nodes' ids overlap
            // anyway.
            () ->
                collisions.stream().anyMatch(Collision::isAtOneNode)
                    ? findRounding(calls)
                    : Optional.empty(),
            () -> findRestart(first),
            () -> findSharedSequence(first, calls),
            () -> findSameMoment(collisions, calls),
            () -> findNoNodeId(collisions),
            () -> findSmallRange(calls))
        .map(
            finding ->
                finding.after(first.toString()).citing(first.earlier.reply(), first.later.reply()));
  }

  /** Two successive calls that received the same id. */
  private record Collision(ClientCall earlier, ClientCall later) {
    boolean isAtOneNode() {
      return earlier.node().equals(later.node());
    }

    /** Returns the time between the two calls, which is negative if they overlapped. */
    long gapNanos() {
      return later.startNanos() - earlier.endNanos();
    }

    @Override
    public String toString() {
      String id = Phrases.abbreviate(idOf(later));
      return isAtOneNode()
          ? "%s gave out the id %s twice.".formatted(later.node(), id)
          : "%s and %s both gave out the id %s.".formatted(earlier.node(), later.node(), id);
    }
  }

  private static String idOf(ClientCall call) {
    return call.result("id").toString();
  }

  private Optional<Finding> findConstant(List<ClientCall> calls, int distinctIds) {
    long nodeAndIdPairs =
        calls.stream().map(call -> List.of(call.node(), idOf(call))).distinct().count();
    long nodes = calls.stream().map(ClientCall::node).distinct().count();
    long spanNanos = calls.get(calls.size() - 1).startNanos() - calls.get(0).startNanos();
    // An id that contains the time in seconds also stays the same for a while.
    if (nodeAndIdPairs > nodes
        || calls.size() < MIN_IDS_OF_A_PATTERN * nodes
        || spanNanos < 1.1e9) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.ID_REUSED,
                "Each node returns the same id every time: %d requests received %s."
                    .formatted(calls.size(), Phrases.count(distinctIds, "id")))
            .withRemedy("Increment a counter for each request, and keep it between requests."));
  }

  /** Finds ids that are too large for a double, and all of which are the text of a double. */
  private Optional<Finding> findRounding(List<ClientCall> calls) {
    boolean allAreRounded =
        calls.stream().map(call -> call.result("id")).allMatch(IdRules::isRounded);
    if (!allAreRounded) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.ID_ROUNDED,
                ("All %d ids are above 2^53 and were rounded to a double, which drops"
                        + " their low bits.")
                    .formatted(calls.size()))
            .withRemedy(
                "Send the id as a string. JavaScript holds every number as a double, and so does"
                    + " Reply in Maelstrom's Go library."));
  }

  /**
   * Returns whether a number is a double, written out exactly or with the 17 significant digits
   * that identify it. Above 2^56, few other integers are.
   */
  private static boolean isRounded(JsonTree id) {
    if (id.isString() || !id.text().matches("\\d[\\d.eE+]*")) {
      return false;
    }
    double value = Double.parseDouble(id.text());
    String significantDigits = id.text().replaceAll("[eE].*|\\.", "").replaceAll("0+$", "");
    boolean isExact = id.integer().filter(integer -> (long) value == integer).isPresent();
    return value > 8.0 * JsonTree.MAX_EXACT_DOUBLE && (isExact || significantDigits.length() <= 17);
  }

  private Optional<Finding> findRestart(Collision collision) {
    return record
        .firstKill(
            collision.later.node(), collision.earlier.startNanos(), collision.later.startNanos())
        .filter(kill -> collision.isAtOneNode())
        .map(
            kill ->
                Finding.of(Mistake.LOST_IN_KILL, "It was killed in between.")
                    .withRemedy(
                        "A counter starts again from the beginning after a kill. Add something"
                            + " that differs for each start.")
                    .citing(kill));
  }

  /** Finds two nodes whose first ids are the same, as far as both have generated any. */
  private Optional<Finding> findSharedSequence(Collision collision, List<ClientCall> calls) {
    Set<String> one = firstIdsOf(collision.earlier.node(), calls);
    Set<String> other = firstIdsOf(collision.later.node(), calls);
    if (collision.isAtOneNode()
        || !record.serverMessages().isEmpty()
        || !(one.containsAll(other) || other.containsAll(one))) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(Mistake.ID_LACKS_NODE, "Both nodes generate the same sequence of ids.")
            .withRemedy(
                "Put the node's own id into each id. The node learns it from init, so it is still"
                    + " empty when the program starts."));
  }

  private static Set<String> firstIdsOf(String node, List<ClientCall> calls) {
    return calls.stream()
        .filter(call -> call.node().equals(node))
        .limit(MIN_IDS_OF_A_PATTERN)
        .map(IdRules::idOf)
        .collect(Collectors.toSet());
  }

  /** Finds that only requests at nearly the same time collide, as with a clock or a data race. */
  private Optional<Finding> findSameMoment(List<Collision> collisions, List<ClientCall> calls) {
    long maxGapNanos = collisions.stream().mapToLong(Collision::gapNanos).max().orElseThrow();
    boolean isClock = idsFollowTheClock(calls);
    if (!isClock && (maxGapNanos > SAME_MOMENT_NANOS || !record.serverMessages().isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.ID_REUSED,
                isClock
                    ? "The ids contain the time, and requests that read the same time collide."
                    : "Every duplicate went to requests that ran at practically the same moment.")
            .withRemedy(
                "A clock does not tell requests apart. Combine the node's id with a counter, and"
                    + " increment and read the counter under one lock."));
  }

  /** Returns whether the ids contain a Unix time that advances with the time of the requests. */
  private static boolean idsFollowTheClock(List<ClientCall> calls) {
    ClientCall first = calls.get(0);
    ClientCall last = calls.get(calls.size() - 1);
    Matcher firstSeconds = UNIX_TIME.matcher(idOf(first));
    Matcher lastSeconds = UNIX_TIME.matcher(idOf(last));
    if (!firstSeconds.find() || !lastSeconds.find()) {
      return false;
    }
    long advance = Long.parseLong(lastSeconds.group()) - Long.parseLong(firstSeconds.group());
    return Math.abs(advance - (last.startNanos() - first.startNanos()) / 1e9) < 1.5;
  }

  /** Finds ids that jump up and down within a range that is too small for random choices. */
  private Optional<Finding> findSmallRange(List<ClientCall> calls) {
    List<Integer> ids = new ArrayList<>();
    for (ClientCall call : calls) {
      List<Integer> numbers = Numbers.in(idOf(call));
      if (numbers.size() == 1 && call.node().equals(calls.get(0).node())) {
        ids.add(numbers.get(0));
      }
    }
    long descents = IntStream.range(1, ids.size()).filter(i -> ids.get(i) < ids.get(i - 1)).count();
    if (ids.size() < 4 * MIN_IDS_OF_A_PATTERN || 3 * descents < ids.size()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.ID_REUSED,
                "The ids are random numbers up to only %d.".formatted(Collections.max(ids)))
            .withRemedy(
                "Random numbers collide long before their range is used up. Use the node's id and a"
                    + " counter, or 128 random bits."));
  }

  /** Finds that each node's own ids are unique, and only ids of different nodes collide. */
  private Optional<Finding> findNoNodeId(List<Collision> collisions) {
    if (collisions.size() < MIN_IDS_OF_A_PATTERN
        || collisions.stream().anyMatch(Collision::isAtOneNode)
        || !record.serverMessages().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.ID_LACKS_NODE,
                "No node repeats an id of its own, but the nodes' ids overlap.")
            .withRemedy("Put the node's own id into each id, with a separator after it."));
  }
}
