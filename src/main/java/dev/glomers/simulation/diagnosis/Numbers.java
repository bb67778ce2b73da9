package dev.glomers.simulation.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Finds numbers in the messages of nodes, whose formats the diagnosis does not know. */
public final class Numbers {
  /** Names of fields that usually hold a protocol's own numbers rather than clients' values. */
  private static final Pattern BOOKKEEPING_FIELD =
      Pattern.compile(
          "(?i)(.*_)?(id|in_reply_to|code|text|from|ack|seq|ts|term|ttl|hops)"
              + "|.*(offset|commit|clock|time|version|index).*");

  /** A number with more digits is no value of a workload, and might not fit an {@code int}. */
  private static final int MAX_DIGITS = 8;

  private Numbers() {}

  public static boolean isBookkeeping(String fieldName) {
    return BOOKKEEPING_FIELD.matcher(fieldName).matches();
  }

  /**
   * Returns the integers that stand as whole words in a text. For example, {@code log_9} contains 9
   * and {@code n1} contains none. Digits after a decimal point do not count.
   */
  public static List<Integer> in(String text) {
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
   * Calls a visitor with each number in a message, outside bookkeeping fields, and with its path,
   * such as {@code gossip.values[]}.
   */
  public static void visit(TracedMessage message, BiConsumer<String, Integer> visitor) {
    visit(message.body(), message.type(), visitor);
  }

  private static void visit(JsonTree tree, String path, BiConsumer<String, Integer> visitor) {
    if (tree.isArray()) {
      String elementPath = path + "[]";
      tree.elements().forEach(element -> visit(element, elementPath, visitor));
      return;
    }
    in(tree.text()).forEach(number -> visitor.accept(path, number));
    for (int i = 0; i < tree.fieldNames().size(); i++) {
      // A set may be written as an object whose field names are the elements.
      String name = tree.fieldNames().get(i);
      List<Integer> numbersInName = in(name);
      numbersInName.forEach(number -> visitor.accept(path + "{}", number));
      if (!isBookkeeping(name)) {
        visit(tree.get(i), path + "." + (numbersInName.isEmpty() ? name : ""), visitor);
      }
    }
  }
}
