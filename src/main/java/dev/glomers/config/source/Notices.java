package dev.glomers.config.source;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Prints remarks about the configuration, which a process may read many times, on stderr. */
final class Notices {
  private static final Set<String> PRINTED = ConcurrentHashMap.newKeySet();

  private Notices() {}

  /** Prints a notice, unless this process has already printed the same text. */
  static void printOnce(String text) {
    if (PRINTED.add(text)) {
      System.err.println("glomers: " + text);
    }
  }
}
