package dev.glomers.simulation.diagnosis;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.glomers.simulation.workload.History.Clue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * Finds the messages between servers that carry a value which a client wrote.
 *
 * <p>Only the nodes know the format of their messages, so the search looks for the value's digits.
 * The difficulty is that values are small integers, and so are message ids, clocks and offsets. The
 * search tells them apart by the names of fields and by where in a message a number appears.
 */
final class ValueSearch {
  /** Names of fields that usually hold a protocol's own numbers rather than clients' values. */
  private static final Pattern BOOKKEEPING_FIELD =
      Pattern.compile(
          "(?i)(.*_)?(id|in_reply_to|code|text|from|ack|seq|ts|term|ttl|hops)"
              + "|.*(offset|commit|clock|time|version|index).*");

  /** Names of fields that usually hold a key. */
  private static final Pattern KEY_FIELD = Pattern.compile("(?i)k|.*key|topic");

  /** A number with more digits is no value of a workload, and might not fit an {@code int}. */
  private static final int MAX_DIGITS = 8;

  private ValueSearch() {}

  /** Returns the messages that carry the clue's value, in the order in which they were sent. */
  static List<TracedMessage> findCarriers(Clue clue, Transcript transcript) {
    if (clue.key() == Clue.NO_KEY) {
      return findCarriersOfElement(clue.value(), transcript);
    }
    return transcript
        .messagesBetweenServers()
        .filter(message -> message.sentNanos() >= clue.originOperation().invokedAtNanos())
        .filter(message -> new KeyValueMatcher(clue).matches(message))
        .toList();
  }

  /** The numbers seen at one JSON path in messages of one type, such as {@code gossip.values[]}. */
  private static final class NumbersAtPath {
    /** The greatest number seen at the path, plus one. */
    int upperBound;

    /** Whether the path held a number that no client had added to the set by then. */
    boolean heldNonElement;

    /** The messages that had the wanted value at the path. */
    final List<TracedMessage> carriers = new ArrayList<>();
  }

  /**
   * Finds the carriers of an element of a set. A JSON path is taken to hold elements if both of
   * these are true:
   *
   * <ol>
   *   <li>Every number at the path had been added by a client before. This rules out counters that
   *       run ahead of the elements.
   *   <li>The numbers at the path reach more than half as high as those at any other such path.
   *       This rules out small numbers, such as a level in a tree.
   * </ol>
   */
  private static List<TracedMessage> findCarriersOfElement(long element, Transcript transcript) {
    Map<String, NumbersAtPath> paths = new TreeMap<>();
    BitSet added = new BitSet();
    for (TracedMessage message : transcript.messages().toList()) {
      if (message.isFromClient()) {
        numbersIn(message.field("message") + message.field("element")).forEach(added::set);
      } else if (message.isBetweenServers()) {
        visitNumbers(
            message,
            (path, number) -> {
              NumbersAtPath seen = paths.computeIfAbsent(path, unused -> new NumbersAtPath());
              seen.heldNonElement |= !added.get(number);
              seen.upperBound = Math.max(seen.upperBound, number + 1);
              if (number == element) {
                seen.carriers.add(message);
              }
            });
      }
    }
    paths.values().removeIf(seen -> seen.heldNonElement);
    int highestBound = paths.values().stream().mapToInt(seen -> seen.upperBound).max().orElse(0);
    return paths.values().stream()
        .filter(seen -> 2 * seen.upperBound > highestBound)
        .flatMap(seen -> seen.carriers.stream())
        .distinct()
        .sorted(Comparator.comparingLong(TracedMessage::id))
        .toList();
  }

  /** Calls the visitor with the path of each number in the body, outside bookkeeping fields. */
  private static void visitNumbers(TracedMessage message, BiConsumer<String, Integer> visitor) {
    try (JsonParser parser = message.parseBody()) {
      visitNumbers(parser, message.type(), visitor);
    } catch (IOException nestedTooDeeply) {
      // The visitor keeps the numbers that came before the part that cannot be parsed.
    }
  }

  private static void visitNumbers(
      JsonParser parser, String path, BiConsumer<String, Integer> visitor) throws IOException {
    if (parser.currentToken() == JsonToken.START_OBJECT) {
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        parser.nextToken();
        // A set may be written as an object whose field names are the elements.
        List<Integer> numbersInName = numbersIn(name);
        numbersInName.forEach(number -> visitor.accept(path + "{}", number));
        if (isBookkeeping(name)) {
          parser.skipChildren();
        } else {
          visitNumbers(parser, path + "." + (numbersInName.isEmpty() ? name : ""), visitor);
        }
      }
    } else if (parser.currentToken() == JsonToken.START_ARRAY) {
      String elementPath = path + "[]";
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        visitNumbers(parser, elementPath, visitor);
      }
    } else {
      numbersIn(parser.getText()).forEach(number -> visitor.accept(path, number));
    }
  }

  private static boolean isBookkeeping(String fieldName) {
    return BOOKKEEPING_FIELD.matcher(fieldName).matches();
  }

  /**
   * Returns the integers that stand as whole words in a text. For example, {@code log_9} contains 9
   * and {@code n1} contains none. Digits after a decimal point do not count.
   */
  private static List<Integer> numbersIn(String text) {
    List<Integer> numbers = new ArrayList<>(1);
    int wordStart = 0;
    boolean wordIsNumber = true;
    for (int i = 0; i <= text.length(); i++) {
      char character = i < text.length() ? text.charAt(i) : ' ';
      if (Character.isLetterOrDigit(character)) {
        wordIsNumber &= character >= '0' && character <= '9';
      } else {
        if (wordIsNumber && i > wordStart && i - wordStart <= MAX_DIGITS) {
          numbers.add(Integer.parseInt(text.substring(wordStart, i)));
        }
        wordStart = i + 1;
        wordIsNumber = character != '.';
      }
    }
    return numbers;
  }

  /**
   * Decides whether one message carries a value together with its key. For key 3 and value 7 it
   * recognizes three layouts:
   *
   * <ul>
   *   <li>an object with a key field: {@code {"key": 3, "value": 7}};
   *   <li>an array whose first or second element is the key: {@code ["w", 3, 7]}, but not the read
   *       {@code ["r", 3, 7]};
   *   <li>a field that is named after the key: {@code {"3": [5, 7]}}.
   * </ul>
   */
  private static final class KeyValueMatcher {
    private final Clue clue;
    private boolean matched;

    KeyValueMatcher(Clue clue) {
      this.clue = clue;
    }

    boolean matches(TracedMessage message) {
      try (JsonParser parser = message.parseBody()) {
        scan(parser);
        return matched;
      } catch (IOException nestedTooDeeply) {
        return false;
      }
    }

    /**
     * Consumes one JSON value and returns whether the wanted value occurs anywhere in it. Sets
     * {@link #matched} if the wanted value occurs together with the key.
     */
    private boolean scan(JsonParser parser) throws IOException {
      if (parser.currentToken().isScalarValue()) {
        return numbersIn(parser.getText()).contains((int) clue.value());
      }
      boolean isArray = parser.currentToken() == JsonToken.START_ARRAY;
      boolean isRead = false;
      boolean hasKey = false;
      boolean hasValue = false;
      boolean hasValueAfterKey = false;
      for (int index = 0; !parser.nextValue().isStructEnd(); index++) {
        String name = isArray ? "" : parser.currentName();
        boolean mayBeKey = isArray ? index < 2 : KEY_FIELD.matcher(name).matches();
        isRead |= isArray && parser.getText().equals("r");
        if (!hasKey && mayBeKey && isAtKey(parser)) {
          hasKey = true;
        } else if (isBookkeeping(name)) {
          parser.skipChildren();
        } else if (scan(parser)) {
          hasValue = true;
          hasValueAfterKey |= hasKey;
          matched |= namesKey(name);
        }
      }
      matched |= isArray ? hasValueAfterKey && !isRead : hasKey && hasValue;
      return hasValue;
    }

    private boolean isAtKey(JsonParser parser) throws IOException {
      // The kafka workload's keys are strings, which tells them apart from its offsets.
      boolean mustBeString = clue.originOperation().name().equals("send");
      boolean isString = parser.currentToken() == JsonToken.VALUE_STRING;
      return (isString || !mustBeString) && namesKey(parser.getText());
    }

    /** Returns whether the first number in a text is the key, as in "3" or "log_3". */
    private boolean namesKey(String text) {
      return numbersIn(text).indexOf(clue.key()) == 0 && !isBookkeeping(text);
    }
  }
}
