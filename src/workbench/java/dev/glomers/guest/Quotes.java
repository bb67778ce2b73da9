package dev.glomers.guest;

/** Limits the length of a node's text wherever a report quotes it. */
public final class Quotes {
  private static final int MAX_CHARS = 300;

  private Quotes() {}

  public static String abbreviate(String text) {
    return text.length() > MAX_CHARS ? text.substring(0, MAX_CHARS) + "..." : text;
  }
}
