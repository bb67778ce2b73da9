package dev.glomers.explanation.focus;

import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Writes JSON briefly, such as {@code cas key=3 from=[…,12] to=[…,12,13]}. Where a list or an
 * object is too long, the text keeps the parts that have the anomaly's key or value.
 */
public final class BodyText {
  private static final String ELLIPSIS = "…";

  /** A value always gets this many characters, even if the whole text then exceeds its length. */
  private static final int MIN_VALUE_LENGTH = 9;

  private final Subject subject;

  public BodyText(Subject subject) {
    this.subject = subject;
  }

  /** Returns the type and the payload of a message in about the given number of characters. */
  public String describe(RecordedMessage message, int length) {
    JsonTree body = message.body();
    if (message.isError()) {
      return cut(("error " + body.get("code") + " " + body.get("text").text()).strip(), length);
    }
    List<String> names = new ArrayList<>(RecordedMessage.payloadFields(body));
    // Libraries order the fields as they like, but "key, from, to" is the order that reads well.
    names.sort(
        Comparator.comparing((String name) -> !name.equals("key"))
            .thenComparing(name -> name.equals("to")));
    if (message.isToService()) {
      names.remove("create_if_not_exists");
    }
    // Once the key is known, another number that equals it says nothing about relevance.
    BodyText values = message.exchange().stream().anyMatch(subject::namesKey) ? withoutKey() : this;
    String text = "";
    for (int valueLength = length; valueLength >= MIN_VALUE_LENGTH; valueLength--) {
      text = message.type();
      for (String name : names) {
        text += " " + name + "=" + values.describe(body.get(name), valueLength);
      }
      if (text.length() <= length) {
        break;
      }
    }
    return cut(text, 2 * length);
  }

  /** Returns a value in about the given number of characters. */
  public String describe(JsonTree value, int length) {
    List<JsonTree> elements = value.elements();
    // A value with more elements than characters cannot fit, however long its text would be.
    if (elements.size() <= length && value.toString().length() <= length) {
      return value.toString();
    }
    if (elements.isEmpty()) {
      return value.isString() ? cut(value.toString(), length) : value.toString();
    }
    int center = indexOfMostRelevant(value);
    if (value.isObject()) {
      return describeFields(value, center, length);
    }
    int from = center;
    int to = center + 1;
    String text = describeElement(value, center, Math.max(MIN_VALUE_LENGTH, length - 6));
    while (to - from < elements.size()) {
      boolean growsLeft = from > 0 && (to == elements.size() || center - from < to - center);
      String next = elements.get(growsLeft ? from - 1 : to).toString();
      if (text.length() + next.length() + "[…,,…]".length() >= length) {
        break;
      }
      text = growsLeft ? next + "," + text : text + "," + next;
      from -= growsLeft ? 1 : 0;
      to += growsLeft ? 0 : 1;
    }
    text = (from > 0 ? ELLIPSIS + "," : "") + text + (to < elements.size() ? "," + ELLIPSIS : "");
    return "[" + text + "]";
  }

  /** Describes an object by its most relevant field. If that is the key, adds the value's field. */
  private String describeFields(JsonTree object, int mostRelevant, int length) {
    boolean isKey = subject.isKey(object.get(mostRelevant));
    int valueIndex = isKey ? withoutKey().indexOfMostRelevant(object) : mostRelevant;
    List<String> parts = new ArrayList<>();
    for (int index = 0; index < object.elements().size(); index++) {
      if (index == mostRelevant || index == valueIndex) {
        parts.add(describeElement(object, index, Math.max(MIN_VALUE_LENGTH, length - 6)));
      } else if (parts.isEmpty() || !parts.get(parts.size() - 1).equals(ELLIPSIS)) {
        parts.add(ELLIPSIS);
      }
    }
    return "{" + String.join(",", parts) + "}";
  }

  private String describeElement(JsonTree container, int index, int length) {
    String name = container.isObject() ? cut(container.fieldNames().get(index), length) + ":" : "";
    return name
        + (isNamedByKey(container, index) ? withoutKey() : this)
            .describe(container.get(index), Math.max(MIN_VALUE_LENGTH, length - name.length()));
  }

  /**
   * Returns the index of the last element that ranks highest. If none has the key or the value,
   * returns the place of the missing value, or else the end, at which logs grow.
   */
  private int indexOfMostRelevant(JsonTree container) {
    List<Integer> indexes = IntStream.range(0, container.elements().size()).boxed().toList();
    int best =
        Collections.max(
            indexes, Comparator.comparing((Integer i) -> rank(container, i)).thenComparing(i -> i));
    int bestRank = rank(container, best);
    long value = subject.value().orElse(Long.MAX_VALUE);
    if (container.isObject()) {
      // A record begins with its key and its value, and goes on with times and versions.
      return indexes.stream()
          .filter(i -> bestRank > 0 && rank(container, i) == bestRank)
          .findFirst()
          .orElse(best);
    }
    return indexes.stream()
        .filter(
            i ->
                bestRank == 0
                    && container.get(i).integers().stream().anyMatch(number -> number > value))
        .findFirst()
        .orElse(best);
  }

  private int rank(JsonTree container, int index) {
    List<JsonTree> element = List.of(container.get(index));
    boolean hasValue = subject.value().stream().anyMatch(value -> Subject.contains(element, value));
    boolean hasKey = subject.hasKeyIn(element);
    // In a row such as ["r",key,value], the key comes first. Within a log, the offset does.
    List<Long> numbers = container.get(index).integers();
    long leader = subject.key().orElse(subject.value().orElse(Long.MIN_VALUE));
    boolean beginsWithKey = numbers.indexOf(leader) == 0;
    return (isNamedByKey(container, index) || beginsWithKey ? 4 : 0)
        + (hasKey ? 2 : 0)
        + (hasValue ? 1 : 0);
  }

  private boolean isNamedByKey(JsonTree container, int index) {
    return container.isObject() && subject.hasKeyInName(container.fieldNames().get(index));
  }

  private BodyText withoutKey() {
    return new BodyText(subject.withoutKey());
  }

  public static String cut(String text, int length) {
    if (text.length() <= length) {
      return text;
    }
    int end = Character.isLowSurrogate(text.charAt(length - 1)) ? length - 2 : length - 1;
    return text.substring(0, end) + ELLIPSIS;
  }
}
