package dev.glomers.session.maelstrom;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The nodes whose output Maelstrom has stopped reading during one test. Only a warning in its log
 * shows this, and the test may still be valid.
 */
final class SilencedNodes {
  static final Pattern STACK_FRAME =
      Pattern.compile("\\s+(at \\S+\\(.*|\\.\\.\\. \\d+ (more|common frames omitted))");

  /** Matches the first line of a warning from a thread that reads a node's stdout. */
  private static final Pattern STDOUT_WARNING =
      Pattern.compile("^WARN.*?([^\\s\\[]+) stdout\\W+maelstrom\\.");

  private static final Pattern CLOSED_CLIENT = Pattern.compile("Invalid dest .*:dest \"c\\d");

  private static final Pattern START_OR_KILL =
      Pattern.compile("maelstrom\\.db\\W+(Setting up|Killing|Tearing down) (\\S+)");

  /** A warning about a node that is not running is harmless: a kill can cut a line short. */
  private final Set<String> killedNodes = new HashSet<>();

  private final Set<String> silencedNodes = new TreeSet<>();

  /** The lines of the first error that is no late message, up to its stack trace. */
  private final List<String> firstError = new ArrayList<>();

  private boolean isInFirstError;

  /** The node whose warning began in the previous line. The line after that names the error. */
  private @Nullable String warnedNode;

  /** Takes note of the next line of the log. */
  void add(String line) {
    if (warnedNode != null && !killedNodes.contains(warnedNode)) {
      silencedNodes.add(warnedNode);
      isInFirstError = firstError.isEmpty() && !CLOSED_CLIENT.matcher(line).find();
    }
    isInFirstError &= !STACK_FRAME.matcher(line).matches();
    if (isInFirstError && !line.isBlank()) {
      firstError.add(line.strip());
    }
    Matcher warning = STDOUT_WARNING.matcher(line);
    warnedNode = warning.find() ? warning.group(1) : null;

    Matcher change = START_OR_KILL.matcher(line);
    if (change.find()) {
      if (change.group(1).equals("Setting up")) {
        killedNodes.remove(change.group(2));
      } else {
        killedNodes.add(change.group(2));
      }
    }
  }

  /** Returns a sentence that names the nodes and a cause, or empty if no node is silenced. */
  Optional<String> describe() {
    if (silencedNodes.isEmpty()) {
      return Optional.empty();
    }
    String cause =
        firstError.isEmpty()
            ? " after a message to a client that had closed"
            : ". It logged: " + String.join(" ", firstError);
    return Optional.of("Maelstrom stopped reading " + String.join(", ", silencedNodes) + cause);
  }
}
