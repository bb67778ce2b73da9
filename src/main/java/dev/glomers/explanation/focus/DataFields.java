package dev.glomers.explanation.focus;

import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Estimates which fields of the nodes' own messages hold the clients' data. A round or a term often
 * equals some client's value by chance. A field with data, however, holds several different numbers
 * over time, and never one that no client has sent yet.
 */
final class DataFields {
  /** The number of messages of each type that the estimate is based on. */
  private static final int SAMPLE_SIZE = 100;

  private final Focus focus;

  /**
   * For each number, the ID of the first request in which a client sent it. Filled on first use.
   */
  private final Map<Long, Long> firstRequestIds = new HashMap<>();

  private final Map<String, Set<String>> dataFieldsByType = new HashMap<>();

  DataFields(Focus focus) {
    this.focus = focus;
  }

  /** Returns whether a field could hold a client's value. In doubt, every field could. */
  boolean mayHoldData(RecordedMessage message, String field) {
    if (message.isToService()) {
      return field.equals("value") || field.equals("to");
    }
    // Keys and offsets are the clients' numbers too, so only values without keys can be told apart.
    if (focus.subject().key().isPresent()) {
      return true;
    }
    Set<String> dataFields = dataFieldsByType.computeIfAbsent(message.type(), this::findDataFields);
    return dataFields.isEmpty() || dataFields.contains(field);
  }

  private Set<String> findDataFields(String type) {
    Map<String, Set<Long>> numbersByField = new HashMap<>();
    Set<String> fieldsWithOwnNumbers = new HashSet<>();
    List<RecordedMessage> messages =
        focus.serverMessages().stream().filter(message -> message.type().equals(type)).toList();
    for (int index = 0; index < messages.size(); index += messages.size() / SAMPLE_SIZE + 1) {
      RecordedMessage message = messages.get(index);
      JsonTree body = message.body();
      for (String field : RecordedMessage.payloadFields(body)) {
        List<Long> numbers = body.get(field).integers();
        numbersByField.computeIfAbsent(field, unused -> new HashSet<>()).addAll(numbers);
        if (!numbers.stream().allMatch(number -> wasSentBefore(number, message))) {
          fieldsWithOwnNumbers.add(field);
        }
      }
    }
    numbersByField.keySet().removeAll(fieldsWithOwnNumbers);
    numbersByField.values().removeIf(numbers -> numbers.size() < 2);
    return numbersByField.keySet();
  }

  private boolean wasSentBefore(long number, RecordedMessage message) {
    if (firstRequestIds.isEmpty()) {
      for (Call call : focus.run().calls()) {
        call.request()
            .numbers()
            .forEach(sent -> firstRequestIds.putIfAbsent(sent, call.request().id()));
      }
    }
    return firstRequestIds.getOrDefault(number, Long.MAX_VALUE) < message.id();
  }
}
