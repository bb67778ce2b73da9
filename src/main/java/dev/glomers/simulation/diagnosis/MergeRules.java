package dev.glomers.simulation.diagnosis;

import dev.glomers.protocol.Json;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * Finds out how a counter's node merges the numbers that its peers send. The rules replay the
 * node's input on models of the usual mistakes, and name the model that predicts the node's reads.
 */
record MergeRules(CounterHistory history, ClientCall read) {
  /** The fewest reads that a model must predict. */
  private static final int MIN_PREDICTED_READS = 3;

  private static final String REMEDY =
      "Keep one total for each node. Merge by taking the greater of each pair, and add the totals"
          + " up for a read.";

  /**
   * A field in one type of message between nodes that holds a number, or a number for each node.
   */
  private record Field(String type, String name, boolean isMap) {
    /** Returns the numbers by node. A single number is merged with the receiver's own total. */
    Map<String, Long> numbersIn(TracedMessage message) {
      Map<String, Long> numbers = new HashMap<>();
      if (message.hasType(type)) {
        JsonTree value = message.body().get(name);
        if (isMap) {
          value
              .fieldNames()
              .forEach(
                  node -> value.get(node).integer().ifPresent(number -> numbers.put(node, number)));
        } else {
          JsonTree number = value.isObject() && value.elements().size() == 1 ? value.get(0) : value;
          number.integer().ifPresent(total -> numbers.put(message.dest(), total));
        }
      }
      return numbers;
    }

    @Override
    public String toString() {
      return "the field %s of each %s".formatted(Json.of(name), type);
    }
  }

  Optional<Finding> find() {
    if (predictsReads(new Field("", "", false), Math::max)) {
      return findOnlyOwnAdds();
    }
    Map<Field, TracedMessage> examples = new LinkedHashMap<>();
    for (TracedMessage message : history.record().peerMessages()) {
      JsonTree body = message.body();
      for (String name : body.fieldNames()) {
        boolean isMap =
            body.get(name).fieldNames().stream().anyMatch(history.record().nodes()::contains);
        Field field = new Field(message.type(), name, isMap);
        if (message.dest().equals(read.node())
            && message.arrivedNanos() <= read.endNanos()
            && !Numbers.isBookkeeping(name)
            && !field.numbersIn(message).isEmpty()) {
          examples.put(field, message);
        }
      }
    }
    return Finding.firstAmong(
        List.copyOf(examples.entrySet()),
        example ->
            findWrongMerge(example.getKey())
                .map(
                    finding ->
                        finding.withRemedy(REMEDY).citing(example.getValue(), read.reply())));
  }

  private Optional<Finding> findOnlyOwnAdds() {
    return Optional.of(
            Finding.of(
                    Mistake.PARTIAL_SUM,
                    "Its reads return only the sum of the adds that clients sent to it.")
                .withRemedy(
                    "A read must include the other nodes' adds. Check that they are sent, and what"
                        + " the receiver does with them.")
                .citing(read.reply())
                .withDetails(TrafficRules.countByType(history.record().serverMessages())))
        .filter(finding -> read.isFinal() && CounterHistory.valueOf(read) != 0);
  }

  private Optional<Finding> findWrongMerge(Field field) {
    if (predictsReads(field, Math::max)) {
      // Taking the maximum is right for a map, so something else must be wrong there.
      return field.isMap
          ? Optional.empty()
          : wrongMerge(
              ("It keeps the greater of its own total and %s, so concurrent adds at"
                      + " different nodes are lost.")
                  .formatted(field));
    }
    if (predictsReads(field, (own, received) -> received)) {
      return wrongMerge(
          "It replaces its %s with %s, even if that is older."
              .formatted(field.isMap ? "totals" : "total", field));
    }
    long allAdds =
        CounterHistory.sumOf(history.adds().stream().filter(add -> !read.precedes(add)).toList());
    if (history.onlyGrows()
        && CounterHistory.valueOf(read) > allAdds
        && predictsReads(field, Long::sum)) {
      return Optional.of(
          Finding.of(
              Mistake.APPLIED_TWICE,
              ("It adds %s to its total, although these messages repeat adds that it has"
                      + " counted already.")
                  .formatted(field)));
    }
    return Optional.empty();
  }

  private static Optional<Finding> wrongMerge(String claim) {
    return Optional.of(Finding.of(Mistake.WRONG_MERGE, claim));
  }

  /** Returns whether a way of merging yields the wrong read, and most reads before it. */
  private boolean predictsReads(Field field, BinaryOperator<Long> merge) {
    List<TracedMessage> input =
        history.record().messages().stream()
            .filter(message -> message.dest().equals(read.node()) && message.hasArrived())
            .sorted(Comparator.comparingLong(TracedMessage::arrivedNanos))
            .toList();
    Map<String, Long> totals = new HashMap<>();
    int reads = 0;
    int predicted = 0;
    for (TracedMessage message : input) {
      if (!message.isFromClient()) {
        field.numbersIn(message).forEach((node, number) -> totals.merge(node, number, merge));
      } else if (message.hasType("add")) {
        totals.merge(read.node(), message.body().get("delta").integer().orElse(0L), Long::sum);
      } else if (message.hasType("read") && message.reply().isPresent()) {
        long sum = totals.values().stream().mapToLong(Long::longValue).sum();
        boolean isRight = message.reply().get().body().get("value").isInteger(sum);
        reads++;
        predicted += isRight ? 1 : 0;
        if (message.equals(read.request())) {
          return isRight && predicted >= MIN_PREDICTED_READS && 3 * predicted >= 2 * reads;
        }
      }
    }
    return false;
  }
}
