package dev.glomers.simulation.diagnosis.delivery;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Numbers;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.workload.History.Clue;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A value that a client writes or reads: an element of a set, a message of a log, or a write of a
 * transaction. No value is written twice, so a value identifies the request that wrote it.
 *
 * @param key the value's key, or {@link Clue#NO_KEY} for an element of a set
 */
public record ClientValue(int key, int value) {
  /** Names of fields that usually hold a key. */
  private static final Pattern KEY_FIELD = Pattern.compile("(?i)k|.*key|topic");

  static ClientValue of(Clue clue) {
    return new ClientValue(clue.key(), (int) clue.value());
  }

  /** Returns the values that a call asks its node to write. */
  public static List<ClientValue> writtenBy(ClientCall call) {
    List<ClientValue> values = new ArrayList<>();
    JsonTree body = call.body();
    switch (call.type()) {
      case "broadcast" -> add(values, "", body.get("message"));
      case "add" -> add(values, "", body.get("element"));
      case "send" -> add(values, body.get("key").text(), body.get("msg"));
      case "txn" ->
          body.get("txn").elements().forEach(step -> add(values, step.get(1).text(), step.get(2)));
      default -> {}
    }
    return values;
  }

  /** Returns the values that a successful call has read. */
  public static List<ClientValue> returnedBy(ClientCall call) {
    List<ClientValue> values = new ArrayList<>();
    JsonTree body = call.reply().body();
    Stream.of(body.get("messages"), body.get("value"))
        .flatMap(set -> set.elements().stream())
        .forEach(element -> add(values, "", element));
    for (String key : body.get("msgs").fieldNames()) {
      body.get("msgs").get(key).elements().forEach(entry -> add(values, key, entry.get(1)));
    }
    for (JsonTree step : body.get("txn").elements()) {
      if (step.get(0).text().equals("r")) {
        step.get(2).descendants().forEach(read -> add(values, step.get(1).text(), read));
      }
    }
    return values;
  }

  private static void add(List<ClientValue> values, String key, JsonTree value) {
    int keyNumber = Numbers.in(key).stream().findFirst().orElse(Clue.NO_KEY);
    value.integer().ifPresent(number -> values.add(new ClientValue(keyNumber, number.intValue())));
  }

  boolean hasKey() {
    return key != Clue.NO_KEY;
  }

  /**
   * Returns whether a message contains the value together with its key. For key 3 and value 7,
   * three layouts are recognized:
   *
   * <ul>
   *   <li>an object with a key field: {@code {"key": 3, "value": 7}};
   *   <li>an array whose first or second element is the key: {@code ["w", 3, 7]}, but not the read
   *       {@code ["r", 3, 7]};
   *   <li>a field that is named after the key: {@code {"3": [5, 7]}}.
   * </ul>
   */
  public boolean isIn(TracedMessage message) {
    return message
        .access()
        .map(access -> isStoredAs(access.key(), message.body().get("value")))
        .orElseGet(() -> isIn(message.body()));
  }

  /** Returns whether a store's key and its contents together contain the value and its key. */
  public boolean isStoredAs(Json storeKey, JsonTree contents) {
    JsonTree tree = contents.unquoted();
    if (namesKey(storeKey.toString())) {
      return mentions(tree);
    }
    // In the log of another key, a list such as [3, 7] does not stand for key 3 and value 7.
    boolean isOtherLog = hasKey() && tree.isArray() && !Numbers.in(storeKey.toString()).isEmpty();
    return !isOtherLog && isIn(tree);
  }

  private boolean isIn(JsonTree tree) {
    if (!hasKey()) {
      return mentions(tree);
    }
    List<JsonTree> children = tree.elements();
    if (tree.isArray() && !tree.get(0).text().equals("r")) {
      int keyIndex = namesKey(tree.get(0).text()) ? 0 : 1;
      boolean isList =
          children.size() > 3 && children.stream().allMatch(child -> child.integer().isPresent());
      if (!isList
          && namesKey(tree.get(keyIndex).text())
          && children.stream().skip(keyIndex + 1).anyMatch(this::mentions)) {
        return true;
      }
    }
    List<String> names = tree.fieldNames();
    boolean hasKeyField = false;
    boolean namesOtherKey = false;
    boolean hasValueField = false;
    boolean isNested = false;
    for (int i = 0; i < children.size(); i++) {
      String name = tree.isObject() ? names.get(i) : "";
      JsonTree child = children.get(i).unquoted();
      if (KEY_FIELD.matcher(name).matches()) {
        hasKeyField |= namesKey(child.text());
        namesOtherKey |= !Numbers.in(child.text()).isEmpty();
      } else if (namesKey(name)) {
        isNested |= mentions(child);
      } else if (!Numbers.isBookkeeping(name)) {
        isNested |= !(child.isArray() && name.matches("\\d+")) && isIn(child);
        hasValueField |= tree.isObject() && mentions(child);
      }
    }
    return hasKeyField ? hasValueField : isNested && !namesOtherKey;
  }

  /** Returns whether the value occurs anywhere in a tree, outside bookkeeping fields. */
  private boolean mentions(JsonTree tree) {
    for (int i = 0; i < tree.elements().size(); i++) {
      String name = tree.isObject() ? tree.fieldNames().get(i) : "";
      boolean isElement = !hasKey() && Numbers.in(name).contains(value);
      if (isElement || (!Numbers.isBookkeeping(name) && mentions(tree.get(i)))) {
        return true;
      }
    }
    // A text with letters, such as "n1-7", is an id rather than a list of values.
    return tree.text().chars().noneMatch(Character::isLetter)
        && Numbers.in(tree.text()).contains(value);
  }

  /** Returns whether the first number in a text is the key, as in "3" or "log_3". */
  boolean namesKey(String text) {
    return Numbers.in(text).indexOf(key) == 0 && !Numbers.isBookkeeping(text);
  }

  /** Returns a phrase such as "value 9" or "value 9 of key 2". */
  @Override
  public String toString() {
    return "value " + value + (hasKey() ? " of key " + key : "");
  }
}
