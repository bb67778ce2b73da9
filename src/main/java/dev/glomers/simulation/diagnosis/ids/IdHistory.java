package dev.glomers.simulation.diagnosis.ids;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Numbers;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.RunRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The ids that the nodes generated, their collisions, and the parts that they consist of. */
final class IdHistory {
  /** The fewest ids that must fit a pattern before it counts as more than chance. */
  static final int MIN_IDS_OF_A_PATTERN = 5;

  static final String SEND_STRING =
      "Send the id as a string. JavaScript holds every number as a double, and so does Reply in"
          + " Maelstrom's Go library.";

  /** The seconds since 1970, at any time from 2020 to 2033. */
  private static final Pattern UNIX_TIME = Pattern.compile("1[6-9]\\d{8}");

  /** Two requests this close together can have read the same time from a clock in milliseconds. */
  private static final long SAME_MOMENT_NANOS = 3_000_000;

  /** Two successive calls that received the same id. */
  record Collision(ClientCall earlier, ClientCall later) {
    boolean isAtOneNode() {
      return earlier.node().equals(later.node());
    }

    boolean isSimultaneous() {
      return later.startNanos() - earlier.endNanos() <= SAME_MOMENT_NANOS;
    }

    /** Puts this collision in front of a finding, as its example. */
    Finding explainedBy(Finding finding) {
      String id = Phrases.abbreviate(idOf(later));
      return finding
          .after(
              isAtOneNode()
                  ? "%s gave out the id %s twice.".formatted(later.node(), id)
                  : "%s and %s both gave out the id %s."
                      .formatted(earlier.node(), later.node(), id))
          .citing(earlier.reply(), later.reply());
    }
  }

  private final RunRecord record;
  private final List<ClientCall> calls;
  private final Map<String, List<ClientCall>> callsByNode = new TreeMap<>();
  private final List<Collision> collisions = new ArrayList<>();
  private final List<Collision> repeatsAtOneNode = new ArrayList<>();

  IdHistory(RunRecord record) {
    this.record = record;
    this.calls = record.successfulCalls("generate");
    Map<String, ClientCall> latest = new HashMap<>();
    Map<String, ClientCall> latestAtNode = new HashMap<>();
    for (ClientCall call : calls) {
      String id = idOf(call);
      callsByNode.computeIfAbsent(call.node(), unused -> new ArrayList<>()).add(call);
      Optional.ofNullable(latest.put(id, call))
          .ifPresent(earlier -> collisions.add(new Collision(earlier, call)));
      Optional.ofNullable(latestAtNode.put(call.node() + " " + id, call))
          .ifPresent(earlier -> repeatsAtOneNode.add(new Collision(earlier, call)));
    }
  }

  static String idOf(ClientCall call) {
    return call.result("id").toString();
  }

  RunRecord record() {
    return record;
  }

  List<ClientCall> calls() {
    return calls;
  }

  List<ClientCall> callsAt(String node) {
    return callsByNode.getOrDefault(node, List.of());
  }

  /** Returns the nodes that generated any id. */
  Set<String> nodes() {
    return callsByNode.keySet();
  }

  List<Collision> collisions() {
    return collisions;
  }

  List<Collision> repeatsAtOneNode() {
    return repeatsAtOneNode;
  }

  /** Returns whether the two nodes of a collision begin with the same ids. */
  boolean startsAlike(Collision collision) {
    Set<String> one = firstIdsOf(collision.earlier.node());
    Set<String> other = firstIdsOf(collision.later.node());
    return !collision.isAtOneNode() && (one.containsAll(other) || other.containsAll(one));
  }

  private Set<String> firstIdsOf(String node) {
    return callsAt(node).stream()
        .sorted(Comparator.comparingLong(call -> call.reply().id()))
        .limit(MIN_IDS_OF_A_PATTERN)
        .map(IdHistory::idOf)
        .collect(Collectors.toSet());
  }

  /** Returns whether the ids contain a Unix time that advances with the time of the requests. */
  boolean containsUnixTime() {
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

  /** Returns whether most ids of a node contain, as a word, about the number of ids before them. */
  boolean containsCounter(String node) {
    Set<String> seen = new HashSet<>();
    int counting = 0;
    for (ClientCall call : callsAt(node)) {
      seen.add(idOf(call));
      int tolerance = 2 + seen.size() / 10;
      if (Numbers.in(idOf(call).replace(node, " ")).stream()
          .anyMatch(number -> Math.abs(number - seen.size()) <= tolerance)) {
        counting++;
      }
    }
    return counting >= 2 * MIN_IDS_OF_A_PATTERN && 3 * counting >= 2 * callsAt(node).size();
  }

  /** Returns whether all ids are too large for a double, and yet are the text of a double. */
  boolean areAllRounded() {
    return calls.stream().map(call -> call.result("id")).allMatch(IdHistory::isRounded);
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
}
