package dev.glomers.explanation.focus;

import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Decides whether a number in a message between servers is the value that a client sent. Equal
 * digits prove nothing: clients count their values up, as nodes do their sizes, offsets and
 * sequence numbers, so these are often equal throughout a run. Only the form of a message can tell:
 *
 * <ul>
 *   <li>The message is a forwarded copy of the client's request.
 *   <li>The value is in a field that has the same name as in the client's request.
 *   <li>The value has no key, and is a member of a set.
 * </ul>
 */
final class ValueIdentity {
  private final Subject subject;
  private final RecordedMessage source;

  /** The names, in lower case, of the fields that hold clients' values and nothing else. */
  private final Set<String> valueFields = new HashSet<>();

  ValueIdentity(Focus focus, Call source) {
    subject = focus.subject();
    this.source = source.request();
    valueFields.addAll(fieldsWithValue(subject, source.request()));
    // Requests of another type have another sort of number, unless they write to the same keys.
    Set<String> otherTypes = new HashSet<>();
    for (Call call : focus.run().calls()) {
      RecordedMessage request = call.request();
      boolean isNewType = !call.type().equals(source.type()) && !otherTypes.contains(call.type());
      if (isNewType && request.body().get("key").isMissing() && !request.numbers().isEmpty()) {
        otherTypes.add(call.type());
        request.body().fieldNames().forEach(valueFields::remove);
      }
    }
    if (otherTypes.isEmpty()) {
      valueFields.add("value");
    }
  }

  /** Returns the fields in which a client sends the value. A cas only expects its "from". */
  static List<String> fieldsWithValue(Subject subject, RecordedMessage request) {
    JsonTree body = request.body();
    return RecordedMessage.payloadFields(body).stream()
        .filter(name -> !name.equals("key") && !name.equals("from"))
        .filter(name -> Subject.contains(List.of(body.get(name)), subject.value().orElseThrow()))
        .toList();
  }

  boolean isCertainIn(RecordedMessage message) {
    if (message.hasContentOf(source)) {
      return true;
    }
    // The fields of a store's messages have the same names, whatever the nodes keep in them.
    boolean hasOwnNames = !message.exchange().get(0).isToService();
    return subject.isPairedIn(message)
        && ((hasOwnNames && hasValueField(message.body())) || hasSetWithValue(message));
  }

  private boolean hasValueField(JsonTree body) {
    for (JsonTree object : body.descendants()) {
      for (String name : object.fieldNames()) {
        if (valueFields.contains(name.toLowerCase(Locale.ROOT))
            && !subject.isAboutAnotherKey(object)
            && isValueOrOperations(object.get(name))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns whether a field is the value, or lists an operation such as ["w",key,value]. */
  private boolean isValueOrOperations(JsonTree field) {
    long value = subject.value().orElseThrow();
    return field.isInteger(value)
        || field.elements().stream()
            .anyMatch(row -> subject.isKey(row.get(1)) && row.get(2).isInteger(value));
  }

  private boolean hasSetWithValue(RecordedMessage message) {
    return subject.key().isEmpty()
        && message.payload().stream().map(JsonTree::unquoted).anyMatch(this::hasSetWithValue);
  }

  /** A list within a list is no set, but a range, or a pair such as [sequence,value]. */
  private boolean hasSetWithValue(JsonTree tree) {
    return membersOf(tree).contains(Long.toString(subject.value().orElseThrow()))
        || tree.elements().stream()
            .filter(element -> tree.isObject() || element.isObject())
            .anyMatch(this::hasSetWithValue);
  }

  /**
   * Returns the members of a set: a list without repetitions, which a vector clock often has, or an
   * object such as <code>{"7":true}</code>. Any other JSON value has no members.
   */
  private static List<String> membersOf(JsonTree set) {
    if (set.isObject()) {
      boolean hasNumbers = !set.integers().isEmpty();
      return hasNumbers ? List.of() : set.fieldNames();
    }
    List<String> members = set.elements().stream().map(JsonTree::text).toList();
    return new HashSet<>(members).size() == members.size() ? members : List.of();
  }
}
