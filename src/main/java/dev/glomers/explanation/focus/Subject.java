package dev.glomers.explanation.focus;

import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value that an anomaly is about, and the key that the value belongs to, if it has one.
 *
 * <p>The format of the messages between nodes is unknown, so a message <i>contains</i> a number if
 * the number appears anywhere in its payload: as a value, in a field's name, or inside a string.
 */
public record Subject(OptionalLong key, OptionalLong value) {

  private static final Pattern DIGITS = Pattern.compile("\\d+");

  /** Matches the ID of a node or a client, whose digits are no data. */
  private static final Pattern ID = Pattern.compile("[nc]\\d+");

  /**
   * Returns whether a message contains the value and, if there is a key, also the key. A reply need
   * not repeat the key of its request.
   */
  public boolean isCarriedBy(RecordedMessage message) {
    return value.isPresent() && contains(message, value.getAsLong()) && sharesKeyWith(message);
  }

  /**
   * Returns whether a message has the value in a place that belongs to the key, such as {@code
   * ["w",key,value]} or <code>{"key":[value]}</code>. Small numbers are everywhere, so a message
   * that merely {@linkplain #isCarriedBy contains} both may not mean them as a pair.
   */
  public boolean isPairedIn(RecordedMessage message) {
    if (!isCarriedBy(message)) {
      return false;
    }
    if (key.isEmpty() || message.request().filter(this::namesKey).isPresent()) {
      return true;
    }
    return isPairedAmong(message.payload())
        || message.payload().stream()
            .flatMap(field -> field.unquoted().descendants().stream())
            .anyMatch(part -> isPairedAmong(part.elements()) || hasValueUnderKey(part));
  }

  /** Returns whether the key is one of a message's own fields, and so applies to the whole. */
  public boolean namesKey(RecordedMessage message) {
    return message.payload().stream().anyMatch(this::isKey);
  }

  boolean isKey(JsonTree tree) {
    return tree.elements().isEmpty() && key.stream().anyMatch(k -> contains(List.of(tree), k));
  }

  /** Returns whether one of some siblings is the key, and another contains the value. */
  private boolean isPairedAmong(List<JsonTree> siblings) {
    List<JsonTree> others = new ArrayList<>(siblings);
    Optional<JsonTree> keySibling = siblings.stream().filter(this::isKey).findFirst();
    keySibling.ifPresent(others::remove);
    return keySibling.isPresent() && contains(others, value.orElseThrow());
  }

  private boolean hasValueUnderKey(JsonTree object) {
    return object.fieldNames().stream()
        .filter(name -> appearsIn(name, key.orElseThrow()))
        .anyMatch(name -> contains(List.of(object.get(name)), value.orElseThrow()));
  }

  public Subject withoutKey() {
    return new Subject(OptionalLong.empty(), value);
  }

  /** Returns whether a message or its request contains the key, or there is no key. */
  public boolean sharesKeyWith(RecordedMessage message) {
    return key.isEmpty()
        || contains(message, key.getAsLong())
        || message.request().filter(request -> contains(request, key.getAsLong())).isPresent();
  }

  private static boolean contains(RecordedMessage message, long number) {
    // The search in the text spares most messages the parser.
    return message.bodyText().contains(Long.toString(number))
        && contains(message.payload(), number);
  }

  /** Returns whether a number appears anywhere in some JSON values. */
  public static boolean contains(List<JsonTree> trees, long number) {
    for (JsonTree tree : trees) {
      for (JsonTree part : tree.descendants()) {
        if (part.isInteger(number)
            || (part.isString() && appearsIn(part.text(), number))
            || part.fieldNames().stream().anyMatch(name -> appearsIn(name, number))) {
          return true;
        }
      }
    }
    return false;
  }

  public static boolean appearsIn(String text, long number) {
    Matcher digits = DIGITS.matcher(ID.matcher(text).matches() ? "" : text);
    while (digits.find()) {
      if (digits.group().equals(Long.toString(number))) {
        return true;
      }
    }
    return false;
  }

  /** Names the value for a sentence, such as {@code 7} or {@code 7 with key 2}. */
  public String describe() {
    return value.orElseThrow() + (key.isPresent() ? " with key " + key.getAsLong() : "");
  }
}
