package dev.glomers.simulation.diagnosis.ids;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.ids.IdHistory.Collision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Explains why two nodes that do not talk to each other generated the same id. */
record IdOverlapRules(IdHistory history) {
  /** Rounding that drops fewer bits than this is unlikely to have erased a node's number. */
  private static final int MIN_BITS_OF_A_NODE_NUMBER = 6;

  private static final String USE_NODE_ID =
      "Put the node's own id into each id. The node learns it from init, so it is still empty when"
          + " the program starts.";

  private static final String USE_DISTINCT_NUMBERS =
      "Look at how a node derives its part of the id from its name. A hash, a random number or a"
          + " part of the name can be equal for two nodes. Use the whole name, or its index in"
          + " node_ids.";

  Optional<Finding> find() {
    List<Collision> overlaps =
        history.collisions().stream().filter(collision -> !collision.isAtOneNode()).toList();
    if (overlaps.isEmpty() || !history.record().serverMessages().isEmpty()) {
      return Optional.empty();
    }
    Collision first = overlaps.get(0);
    return Finding.first(
            () -> findMissingSeparator(first),
            () -> findSharedSequence(overlaps),
            () -> findEqualNodeBits(first),
            () -> findSharedClock(overlaps),
            () -> findOverlappingRanges(overlaps))
        .map(first::explainedBy);
  }

  /** Finds ids that join a node's name and a number, so that n1 and 10 reads like n11 and 0. */
  private Optional<Finding> findMissingSeparator(Collision collision) {
    String one = collision.earlier().node();
    String other = collision.later().node();
    boolean allNameTheirNode =
        history.calls().stream()
            .allMatch(
                call ->
                    IdHistory.idOf(call)
                        .replaceAll("[\"n]", "")
                        .startsWith(call.node().substring(1)));
    if (!allNameTheirNode || !(one.startsWith(other) || other.startsWith(one))) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.ID_LACKS_NODE,
                "Each id begins with its node's number, but nothing marks where that number ends.")
            .withRemedy("Put a separator after the node's id."));
  }

  private Optional<Finding> findSharedSequence(List<Collision> overlaps) {
    if (!history.startsAlike(overlaps.get(0))) {
      return Optional.empty();
    }
    Set<String> others = nodesWithout(overlaps);
    Finding finding =
        Finding.of(Mistake.ID_LACKS_NODE, "Both nodes generate the same sequence of ids.");
    if (!others.isEmpty()) {
      return Optional.of(
          finding
              .and("The ids of %s collide with none.".formatted(Phrases.nodeList(others)))
              .withRemedy(USE_DISTINCT_NUMBERS));
    }
    return Optional.of(
        finding.withRemedy(
            USE_NODE_ID
                + (history.containsCounter(overlaps.get(0).later().node())
                    ? ""
                    : " Random generators with the same seed produce the same numbers.")));
  }

  /** Returns the nodes that generated several ids, but took part in none of the collisions. */
  private Set<String> nodesWithout(List<Collision> overlaps) {
    Set<String> nodes = new TreeSet<>(history.nodes());
    for (Collision overlap : overlaps) {
      nodes.removeAll(List.of(overlap.earlier().node(), overlap.later().node()));
    }
    nodes.removeIf(node -> history.callsAt(node).size() < IdHistory.MIN_IDS_OF_A_PATTERN);
    return nodes;
  }

  /**
   * Looks at ids that pack a time, a node's number and a sequence number into 64 bits. The node's
   * number is in the bits that never change at one node, but differ between nodes.
   */
  private Optional<Finding> findEqualNodeBits(Collision collision) {
    boolean isRounded = history.areAllRounded();
    Map<String, Long> firstIds = new HashMap<>();
    long changing = 0;
    for (ClientCall call : history.calls()) {
      Optional<Long> id = bitsOf(call.result("id").text(), isRounded);
      if (id.isEmpty() || history.callsAt(call.node()).size() < IdHistory.MIN_IDS_OF_A_PATTERN) {
        return Optional.empty();
      }
      changing |= id.get() ^ firstIds.computeIfAbsent(call.node(), unused -> id.get());
    }
    long reference = firstIds.getOrDefault(collision.later().node(), 0L);
    long changingBits = changing;
    long nodeBits = 0;
    for (long id : firstIds.values()) {
      nodeBits |= (id ^ reference) & ~changing;
    }
    // In a packed id, bits that never change lie below the bits of the time.
    if (Long.bitCount(~changing & (Long.highestOneBit(changing) - 1)) < 4 || changing == 0) {
      return Optional.empty();
    }
    if (nodeBits == 0) {
      return Optional.of(noNodeBits(isRounded ? droppedBits(reference) : 0));
    }
    List<String> twins =
        history.nodes().stream()
            .filter(node -> ((firstIds.getOrDefault(node, 0L) ^ reference) & ~changingBits) == 0)
            .toList();
    return Optional.of(
        Finding.of(
                Mistake.ID_LACKS_NODE,
                "Some bits of the ids hold a number for the node, but %s have the same number."
                    .formatted(String.join(" and ", twins)))
            .withRemedy(USE_DISTINCT_NUMBERS));
  }

  /** Returns how many low bits of an integer a double cannot hold. */
  private static int droppedBits(long id) {
    return Long.numberOfLeadingZeros(JsonTree.MAX_EXACT_DOUBLE) + 1 - Long.numberOfLeadingZeros(id);
  }

  private static Finding noNodeBits(int droppedBits) {
    String rounded =
        "The ids were rounded to doubles, which dropped their lowest %d bits."
            .formatted(droppedBits);
    if (droppedBits >= MIN_BITS_OF_A_NODE_NUMBER) {
      return Finding.of(Mistake.ID_ROUNDED, rounded + " No remaining bit depends on the node.")
          .withRemedy(
              IdHistory.SEND_STRING
                  + " If the node's number belongs in higher bits, check that the node reads its"
                  + " id only after init.");
    }
    Finding finding =
        Finding.of(Mistake.ID_LACKS_NODE, "No bit of the ids depends on the node that made them.")
            .withRemedy("Check the node's number in the id. " + USE_NODE_ID);
    return droppedBits == 0
        ? finding
        : finding.and(rounded).withRemedy(finding.remedy() + " " + IdHistory.SEND_STRING);
  }

  /** Returns the bits of an id that is one large integer. */
  private static Optional<Long> bitsOf(String id, boolean isRounded) {
    // The shortest text of a double has other low digits than its value.
    Optional<Long> bits =
        isRounded
            ? Optional.of((long) Double.parseDouble(id))
            : JsonTree.parse(id).integer().filter(value -> id.matches("\\d+"));
    return bits.filter(value -> value > Integer.MAX_VALUE && value < Long.MAX_VALUE);
  }

  private Optional<Finding> findSharedClock(List<Collision> overlaps) {
    boolean isClock = history.containsUnixTime();
    if (!overlaps.stream().allMatch(Collision::isSimultaneous)) {
      return !isClock
          ? Optional.empty()
          : Optional.of(
              Finding.of(
                      Mistake.ID_REUSED,
                      "The ids contain the time, and different nodes arrive at the same id.")
                  .withRemedy(
                      "All nodes read the same clock, so each id also needs the node's own id,"
                          + " which init provides. Join the parts as text or in separate bits,"
                          + " because sums collide."));
    }
    return Optional.of(
        Finding.of(
                Mistake.ID_REUSED,
                isClock
                    ? "The ids contain the time, and nothing in them tells these two nodes apart."
                    : "The nodes generate the same id whenever they do so at practically the same"
                        + " moment, so nothing in the ids tells them apart.")
            .withRemedy(
                "All nodes read the same clock. "
                    + USE_NODE_ID
                    + (history.areAllRounded() ? " " + IdHistory.SEND_STRING : "")));
  }

  /** Finds that each node's own ids are unique, and only ids of different nodes collide. */
  private Optional<Finding> findOverlappingRanges(List<Collision> overlaps) {
    if (overlaps.size() < IdHistory.MIN_IDS_OF_A_PATTERN || !history.repeatsAtOneNode().isEmpty()) {
      return Optional.empty();
    }
    List<String> starts =
        List.of(overlaps.get(0).earlier().node(), overlaps.get(0).later().node()).stream()
            .map(
                node ->
                    "%s begins with %s"
                        .formatted(
                            node,
                            Phrases.abbreviate(
                                String.join(
                                    ", ",
                                    history.callsAt(node).stream()
                                        .limit(4)
                                        .map(IdHistory::idOf)
                                        .toList()))))
            .toList();
    return Optional.of(
        Finding.of(
                Mistake.ID_LACKS_NODE,
                "No node repeats an id of its own, but one node's sequence"
                    + " runs into the ids of another.")
            .withRemedy(
                "Adding or multiplying the node's number and a counter does not keep them apart."
                    + " Join the node's id and the counter with a separator, or count in steps of"
                    + " the number of nodes.")
            .withDetails(starts));
  }
}
