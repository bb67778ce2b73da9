package dev.glomers.simulation.network;

import java.util.regex.Pattern;

/** Recognizes the lines in which Maelstrom's Go library logs each message of a node. */
public final class LibraryLog {
  private static final Pattern LOGGED_MESSAGE =
      Pattern.compile("(\\S+: )?[\\d/]+ [\\d:.]+ (Received \\{|Sent \\{|Node \\S+ initialized$)");

  private LibraryLog() {}

  /**
   * Returns whether a line only repeats a message. The line may begin with the ID of its node, as a
   * {@linkplain Trace#logged logged line} does. Such lines would bury the node's own log.
   */
  public static boolean repeatsMessage(String line) {
    return LOGGED_MESSAGE.matcher(line).lookingAt();
  }
}
