package dev.glomers.processes;

import dev.glomers.simulation.evidence.SourceLine;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A frame of a Go stack trace, in which it takes two lines:
 *
 * <pre>
 * example.org/counter/store.(*Store).add(0xc00001c0a0, 0x1)
 *     /home/me/counter/store/store.go:45 +0x34
 * </pre>
 *
 * @param function the function with the path of its package, and without its arguments
 */
record GoFrame(String function, SourceLine line) {
  /** The prefix of the functions in Maelstrom's Go library. */
  static final String LIBRARY = "github.com/jepsen-io/maelstrom/demo/go.";

  private static final Pattern LOCATION = Pattern.compile("\t(.+\\.go):(\\d{1,9}).*");

  /** The packages, apart from Maelstrom's library, in which a node's goroutines spend time. */
  private static final Pattern STANDARD_FUNCTION =
      Pattern.compile(
          "panic$|(bufio|context|encoding/\\w+|fmt|golang.org/x/[\\w/]+|internal/[\\w/]+|io|log"
              + "|log/slog|maps|os|os/signal|reflect|runtime|slices|sync|syscall|time)\\.");

  /** Returns the frame that two consecutive lines describe, if they describe one. */
  static Optional<GoFrame> parse(String firstLine, String secondLine) {
    Matcher location = LOCATION.matcher(secondLine);
    int arguments = firstLine.lastIndexOf('(');
    return arguments > 0 && firstLine.endsWith(")") && location.matches()
        ? Optional.of(
            new GoFrame(
                firstLine.substring(0, arguments),
                new SourceLine(location.group(1), Integer.parseInt(location.group(2)))))
        : Optional.empty();
  }

  /** Returns whether the function belongs to the node, and not to Go or to Maelstrom's library. */
  boolean isOwnCode() {
    return !function.startsWith(LIBRARY) && !STANDARD_FUNCTION.matcher(function).lookingAt();
  }

  /** Returns a phrase such as {@code store.(*Store).add at store.go:45}. */
  String describe() {
    // The compiler adds "-fm" and more to the name of a method that is passed as a function.
    String name = function.substring(function.lastIndexOf('/') + 1).replaceAll("-fm.*", "");
    return StdoutLine.abbreviate(name + " at " + line);
  }
}
