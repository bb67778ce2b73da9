package dev.glomers.explanation.focus;

import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The value that an anomaly is about, and the key that the value belongs to, if it has one.
 *
 * <p>The format of the messages between nodes is unknown, so a message <i>contains</i> the value if
 * the number appears anywhere in its payload: as a JSON number, or on its own in a string or a
 * field's name, as in {@code "3,7"}. The digits of an identifier such as {@code "n0-7"} are no
 * value. They can be the key, however, because nodes build names such as {@code "log-7"} from keys.
 */
public record Subject(OptionalLong key, OptionalLong value) {

  /** Matches what separates the words of a text, including JSON that is stored as a string. */
  private static final Pattern WORD_SEPARATOR = Pattern.compile("[\\s,;=\"(){}\\[\\]]+");

  /** Matches a word that has only numbers, such as {@code -3} or the pair {@code 2:17}. */
  private static final Pattern NUMBERS = Pattern.compile("[-\\d:|]+");

  /** Matches a number in a name, or else the ID of a node or a client, whose digits are no key. */
  private static final Pattern NUMBER_OR_ID = Pattern.compile("(?<![a-zA-Z])[nc]\\d+|\\d+");

  /** Matches a node's ID or a version that a word follows, as in {@code v1/log-7}. */
  private static final Pattern NAMESPACE =
      Pattern.compile("(?<![a-zA-Z])[nv]\\d+(?=[^a-zA-Z\\d]+[a-zA-Z])");

  /**
   * Matches a name up to its key, which is its first number, as in {@code entry/7/3}. In a name
   * such as {@code n1-7}, {@code v1/7} or {@code 7fa3}, no number is certainly a key.
   */
  private static final Pattern NAME_FROM_KEY =
      Pattern.compile("\\D*+(?<![^a-zA-Z][nv])(\\d++)(?![a-zA-Z])");

  /**
   * Returns whether a message contains the value and, if there is a key, also the key. A reply need
   * not repeat the key of its request.
   */
  public boolean isCarriedBy(RecordedMessage message) {
    return value.isPresent()
        && hasDigitsOf(message, value.getAsLong())
        && contains(message.payload(), value.getAsLong())
        && sharesKeyWith(message);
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
    return (namesKey(message) && isPairedAmong(message.payload()))
        || message.payload().stream()
            .flatMap(field -> field.unquoted().descendants().stream())
            .filter(part -> !isAboutAnotherKey(part))
            .anyMatch(part -> isPairedAmong(part.elements()) || hasValueUnderKey(part));
  }

  /**
   * If an object has a field that is called "key", no other field, such as a version, is its key.
   */
  boolean isAboutAnotherKey(JsonTree object) {
    return object.fieldNames().stream()
        .anyMatch(name -> name.equalsIgnoreCase("key") && !isKey(object.get(name)));
  }

  /** Returns whether the key is one of a message's own fields, and so applies to the whole. */
  public boolean namesKey(RecordedMessage message) {
    return !isAboutAnotherKey(message.body()) && message.payload().stream().anyMatch(this::isKey);
  }

  boolean isKey(JsonTree tree) {
    return tree.elements().isEmpty() && hasKeyIn(List.of(tree));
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
        .filter(this::hasKeyInName)
        .anyMatch(name -> contains(List.of(object.get(name)), value.orElseThrow()));
  }

  /** Returns whether there are numbers, and a message contains each of them. */
  public static boolean containsAll(RecordedMessage message, List<Long> numbers) {
    List<JsonTree> payload = message.payload();
    return !numbers.isEmpty() && numbers.stream().allMatch(number -> contains(payload, number));
  }

  public Subject withoutKey() {
    return new Subject(OptionalLong.empty(), value);
  }

  /** Returns whether a message or its request contains the key, or there is no key. */
  public boolean sharesKeyWith(RecordedMessage message) {
    return key.isEmpty()
        || hasKeyIn(message)
        || message.request().filter(this::hasKeyIn).isPresent();
  }

  private boolean hasKeyIn(RecordedMessage message) {
    return hasDigitsOf(message, key.orElseThrow()) && hasKeyIn(message.payload());
  }

  boolean hasKeyIn(List<JsonTree> trees) {
    return key.isPresent() && contains(trees, key.getAsLong(), this::hasKeyInName);
  }

  /** Returns whether there is a key, and a name such as {@code log-7} is built from it. */
  boolean hasKeyInName(String name) {
    Matcher parts = NUMBER_OR_ID.matcher(name);
    while (key.isPresent() && parts.find()) {
      if (parts.group().equals(Long.toString(key.getAsLong()))) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether there is a key, and a request's field "key" has a name such as log-7. */
  boolean isAddressedBy(RecordedMessage request) {
    return key.isPresent()
        && hasDigitsOf(request, key.getAsLong())
        && findAddressedKey(request).equals(Optional.of(Long.toString(key.getAsLong())));
  }

  boolean isOtherKeyAddressedBy(RecordedMessage request) {
    return findAddressedKey(request).isPresent() && !isAddressedBy(request);
  }

  private static Optional<String> findAddressedKey(RecordedMessage request) {
    String name = NAMESPACE.matcher(request.body().get("key").toString()).replaceAll("");
    Matcher start = NAME_FROM_KEY.matcher(name);
    return start.lookingAt() ? Optional.of(start.group(1)) : Optional.empty();
  }

  /** Searches the text of a message, which spares most messages the parser. */
  private static boolean hasDigitsOf(RecordedMessage message, long number) {
    return message.bodyText().contains(Long.toString(number));
  }

  /** Returns whether a number appears as a value anywhere in some JSON values. */
  public static boolean contains(List<JsonTree> trees, long number) {
    return contains(trees, number, text -> standsAloneIn(text, Long.toString(number)));
  }

  private static boolean contains(
      List<JsonTree> trees, long number, Predicate<String> textHasNumber) {
    for (JsonTree tree : trees) {
      for (JsonTree part : tree.descendants()) {
        if (part.isInteger(number)
            || (part.isString() && textHasNumber.test(part.text()))
            || part.fieldNames().stream().anyMatch(textHasNumber)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean standsAloneIn(String text, String number) {
    return text.contains(number)
        && Stream.of(WORD_SEPARATOR.split(text, -1))
            .filter(word -> NUMBERS.matcher(word).matches())
            .anyMatch(word -> List.of(word.split("[:|]", -1)).contains(number));
  }

  /** Names the value for a sentence, such as {@code 7} or {@code 7 with key 2}. */
  public String describe() {
    return value.orElseThrow() + (key.isPresent() ? " with key " + key.getAsLong() : "");
  }
}
