package dev.glomers.explanation;

import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value that an anomaly is about, and the key that the value belongs to, if it has one.
 *
 * <p>The format of the messages between nodes is unknown, so a message <i>contains</i> a number if
 * the number appears anywhere in its payload: as a value, in a field's name, or inside a string.
 */
record Subject(OptionalLong key, OptionalLong value) {
  static final Subject NONE = new Subject(OptionalLong.empty(), OptionalLong.empty());

  private static final Pattern DIGITS = Pattern.compile("\\d+");

  /** Matches the ID of a node or a client, whose digits are no data. */
  private static final Pattern ID = Pattern.compile("[nc]\\d+");

  /**
   * Returns whether a message contains the value and, if there is a key, also the key. A reply need
   * not repeat the key of its request.
   */
  boolean isCarriedBy(RecordedMessage message) {
    return value.isPresent() && contains(message, value.getAsLong()) && sharesKeyWith(message);
  }

  /** Returns whether a message or its request contains the key, or there is no key. */
  boolean sharesKeyWith(RecordedMessage message) {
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
  static boolean contains(List<JsonTree> trees, long number) {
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

  static boolean appearsIn(String text, long number) {
    Matcher digits = DIGITS.matcher(ID.matcher(text).matches() ? "" : text);
    while (digits.find()) {
      if (digits.group().equals(Long.toString(number))) {
        return true;
      }
    }
    return false;
  }

  /** Names the value for a sentence, such as {@code 7} or {@code 7 and key 2}. */
  String describe() {
    return value.orElseThrow() + (key.isPresent() ? " with key " + key.getAsLong() : "");
  }
}
