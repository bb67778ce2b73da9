package dev.glomers.support.text;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Prints an error, a warning or a remark for the user. Notices go to stderr, because stdout holds a
 * command's results or a node's messages, which another program may read.
 */
public final class Notice {
  /** The start of every notice. A command wraps such lines to the width of the terminal. */
  public static final String PREFIX = "glomers: ";

  private static final Set<String> PRINTED_ONCE = ConcurrentHashMap.newKeySet();

  private Notice() {}

  public static void print(String text) {
    System.err.println(PREFIX + text);
  }

  /** Prints a notice, unless an earlier call of this method has printed the same text. */
  public static void printOnce(String text) {
    if (PRINTED_ONCE.add(text)) {
      print(text);
    }
  }
}
