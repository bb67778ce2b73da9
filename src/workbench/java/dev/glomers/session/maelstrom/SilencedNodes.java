package dev.glomers.session.maelstrom;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The nodes whose output Maelstrom has stopped reading during one test. Only a warning in its log
 * shows this, and the test may still be valid.
 */
final class SilencedNodes {
  /** Matches the first line of a warning from a thread that reads a node's stdout. */
  static final Pattern STDOUT_WARNING =
      Pattern.compile("^WARN.*?([^\\s\\[]+) stdout\\W+maelstrom\\.");

  private static final Pattern CLOSED_CLIENT = Pattern.compile("Invalid dest .*:dest \"c\\d");

  private static final Pattern START_OR_KILL =
      Pattern.compile("maelstrom\\.db\\W+(Setting up|Killing) (\\S+)");

  /** A warning about a node that is not running is harmless: a kill can cut a line short. */
  private final Set<String> killedNodes = new HashSet<>();

  private final Map<String, Set<String>> nodesByCause = new TreeMap<>();

  /** The node whose warning began in the previous line. The line after that names the error. */
  private @Nullable String warnedNode;

  /** Takes note of the next line of the log. */
  void add(String line) {
    if (warnedNode != null && !killedNodes.contains(warnedNode)) {
      String cause =
          CLOSED_CLIENT.matcher(line).find()
              ? "a message to a client that had closed"
              : "a line that it could not deliver";
      nodesByCause.computeIfAbsent(cause, unused -> new TreeSet<>()).add(warnedNode);
    }
    Matcher warning = STDOUT_WARNING.matcher(line);
    warnedNode = warning.find() ? warning.group(1) : null;

    Matcher change = START_OR_KILL.matcher(line);
    if (change.find()) {
      if (change.group(1).equals("Killing")) {
        killedNodes.add(change.group(2));
      } else {
        killedNodes.remove(change.group(2));
      }
    }
  }

  /** Returns a sentence for each cause, which names the nodes. */
  List<String> describe() {
    return nodesByCause.entrySet().stream()
        .map(
            entry ->
                "Maelstrom stopped reading %s after %s"
                    .formatted(String.join(", ", entry.getValue()), entry.getKey()))
        .toList();
  }
}
