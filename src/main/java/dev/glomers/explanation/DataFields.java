package dev.glomers.explanation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Estimates which fields of the nodes' own messages hold the clients' data. A round or a term often
 * equals some client's value by chance, but the field with the data holds the most such values.
 */
final class DataFields {
  /** The number of messages of each type that the estimate is based on. */
  private static final int SAMPLE_SIZE = 100;

  private final Focus focus;
  private final Set<Long> clientNumbers = new HashSet<>();

  /** For each type of message, the clients' numbers that appear in each field. */
  private final Map<String, Map<String, Set<Long>>> numbersByTypeAndField = new HashMap<>();

  DataFields(Focus focus) {
    this.focus = focus;
  }

  /** Returns whether a field could hold a client's value. */
  boolean mayHoldData(RecordedMessage message, String field) {
    if (message.isError()) {
      return false;
    }
    if (message.isToService()) {
      return field.equals("value") || field.equals("to");
    }
    // Keys and offsets are the clients' numbers too, so only values without keys can be told apart.
    if (focus.subject().key().isPresent()) {
      return true;
    }
    Map<String, Set<Long>> numbersByField =
        numbersByTypeAndField.computeIfAbsent(message.type(), this::sample);
    int most = numbersByField.values().stream().mapToInt(Set::size).max().orElse(0);
    return !numbersByField.containsKey(field) || numbersByField.get(field).size() == most;
  }

  private Map<String, Set<Long>> sample(String type) {
    if (clientNumbers.isEmpty()) {
      focus.run().calls().forEach(call -> clientNumbers.addAll(call.request().numbers()));
    }
    Map<String, Set<Long>> numbersByField = new HashMap<>();
    List<RecordedMessage> messages =
        focus.serverMessages().stream().filter(message -> message.type().equals(type)).toList();
    int stride = messages.size() / SAMPLE_SIZE + 1;
    for (int index = 0; index < messages.size(); index += stride) {
      JsonTree body = messages.get(index).body();
      for (String field : RecordedMessage.payloadFields(body)) {
        body.get(field).integers().stream()
            .filter(clientNumbers::contains)
            .forEach(
                number ->
                    numbersByField.computeIfAbsent(field, unused -> new HashSet<>()).add(number));
      }
    }
    return numbersByField;
  }
}
