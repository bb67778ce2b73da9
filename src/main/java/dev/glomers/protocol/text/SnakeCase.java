package dev.glomers.protocol.text;

import java.util.Locale;

/** The spelling of field names and message types in Maelstrom's protocol. */
public final class SnakeCase {
  private SnakeCase() {}

  /** Converts a Java name such as {@code nodeIds} or {@code ReadOk} to snake case. */
  public static String of(String javaName) {
    return javaName.replaceAll("(?<!^)\\p{Lu}", "_$0").toLowerCase(Locale.ROOT);
  }
}
