package dev.glomers.explanation.focus;

import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Writes JSON briefly, such as {@code cas key=3 from=[…,12] to=[…,12,13]}. Where a list or an
 * object is too long, the text keeps the parts that have the anomaly's key or value, the change
 * that a cas makes, or the receiver's own entry in a client's request.
 */
public final class BodyText {
  private static final String ELLIPSIS = "…";

  /** A value always gets this many characters, even if the whole text then exceeds its length. */
  private static final int MIN_VALUE_LENGTH = 9;

  private final Subject subject;

  public BodyText(Subject subject) {
    this.subject = subject;
  }

  /**
   * Returns the type and the payload of a message in about the given number of characters. It keeps
   * every row such as ["r",key,value] that has one of the keys.
   */
  public String describe(RecordedMessage message, Set<Long> keys, int length) {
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
    String receiver = message.isFromClient() ? message.dest() : "";
    String text = "";
    for (int valueLength = length; valueLength >= MIN_VALUE_LENGTH; valueLength--) {
      text = message.type();
      for (String name : names) {
        text += " " + name + "=" + values.describeField(body, name, receiver, keys, valueLength);
      }
      if (text.length() <= length) {
        break;
      }
    }
    return keys.isEmpty() ? cut(text, 2 * length) : text;
  }

  private String describeField(
      JsonTree body, String name, String receiver, Set<Long> keys, int length) {
    JsonTree value = body.get(name);
    if (value.isArray() && !keys.isEmpty() && isShortened(value, length)) {
      IntPredicate hasKey = i -> keys.stream().anyMatch(value.get(i).get(1)::isInteger);
      return join(value, hasKey, i -> value.get(i).toString());
    }
    if (value.fieldNames().contains(receiver) && isShortened(value, length)) {
      return describeFields(value, value.fieldNames().indexOf(receiver), length);
    }
    JsonTree other = body.get(Map.of("from", "to", "to", "from").getOrDefault(name, ""));
    return describeBeside(value, other, length);
  }

  private boolean isShortened(JsonTree value, int length) {
    return describe(value, length).contains(ELLIPSIS);
  }

  /**
   * Describes a value that is printed beside another value, such as the one that it replaces. If
   * shortening would make two different values look equal, the text shows their first difference.
   */
  public String describeBeside(JsonTree value, JsonTree other, int length) {
    String text = describe(value, length);
    boolean looksEqual =
        text.replaceAll("…,|,…", "").equals(describe(other, length).replaceAll("…,|,…", ""));
    return looksEqual && !value.toString().equals(other.toString())
        ? describeChange(value, other)
        : text;
  }

  /** Describes a value by the first part in which it differs from another value. */
  private static String describeChange(JsonTree value, JsonTree other) {
    String text = value.toString();
    if (text.length() <= 3 * MIN_VALUE_LENGTH || value.elements().isEmpty()) {
      int change = Arrays.mismatch(text.toCharArray(), other.toString().toCharArray());
      boolean skipsStart = value.isString() && change > MIN_VALUE_LENGTH;
      return cut(
          skipsStart ? "\"…" + text.substring(text.offsetByCodePoints(change, -3)) : text,
          3 * MIN_VALUE_LENGTH);
    }
    IntFunction<JsonTree> counterpart =
        i -> value.isObject() ? other.get(value.fieldNames().get(i)) : other.get(i);
    int size = value.elements().size();
    int change =
        IntStream.range(0, size)
            .filter(i -> !value.get(i).toString().equals(counterpart.apply(i).toString()))
            .findFirst()
            .orElse(size);
    // In a list, the element before the change tells an append from a replacement.
    return join(
        value,
        i -> i == change || (i == change - 1 && value.isArray()),
        i ->
            (value.isObject() ? value.fieldNames().get(i) + ":" : "")
                + describeChange(value.get(i), counterpart.apply(i)));
  }

  /** Returns a value in about the given number of characters. */
  public String describe(JsonTree value, int length) {
    List<JsonTree> elements = value.elements();
    // A value with more elements than characters cannot fit, however long its text would be.
    if (elements.size() <= length && value.toString().length() <= length) {
      return value.toString();
    }
    if (value.isString() && !value.unquoted().isString()) {
      return '"' + describe(value.unquoted(), length - 2) + '"';
    }
    if (elements.isEmpty()) {
      return value.isString() ? cut(value.toString(), length) : value.toString();
    }
    int center = indexOfMostRelevant(value);
    if (value.isObject()) {
      return describeFields(value, center, length);
    }
    if (elements.size() == 3 && subject.isKey(value.get(1)) && value.get(2).isArray()) {
      // In a row such as ["r",key,list], the key is of no use without a part of the list.
      String list = withoutKey().describeElement(value, 2, length - 8);
      return "[" + value.get(0) + "," + value.get(1) + "," + list + "]";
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
    return join(
        object,
        i -> i == mostRelevant || i == valueIndex,
        i -> describeElement(object, i, Math.max(MIN_VALUE_LENGTH, length - 6)));
  }

  /** Joins the texts of the kept elements, with an ellipsis for each gap. */
  private static String join(JsonTree container, IntPredicate isKept, IntFunction<String> textOf) {
    List<String> parts = new ArrayList<>();
    for (int index = 0; index < container.elements().size(); index++) {
      if (isKept.test(index)) {
        parts.add(textOf.apply(index));
      } else if (parts.isEmpty() || !parts.get(parts.size() - 1).equals(ELLIPSIS)) {
        parts.add(ELLIPSIS);
      }
    }
    return (container.isObject() ? "{%s}" : "[%s]").formatted(String.join(",", parts));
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
            indexes,
            Comparator.comparingInt((Integer i) -> rank(container, i)).thenComparingInt(i -> i));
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
    return (isNamedByKey(container, index) ? 8 : 0)
        + (beginsWithKey ? 4 : 0)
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
