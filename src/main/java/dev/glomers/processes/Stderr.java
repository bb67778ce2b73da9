package dev.glomers.processes;

import dev.glomers.simulation.evidence.StderrExcerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** What is worth keeping of a process's stderr: why it failed, or else the last lines. */
final class Stderr {
  /** Go, Rust, Java, .NET and C++; what follows the first of these is its consequence. */
  private static final Pattern PANIC =
      Pattern.compile(
          "panic: |fatal error: |thread .* panicked at |Exception in thread |Unhandled"
              + " exception|terminate called");

  /** Node.js, Python and Ruby; a program may also log such a line and go on. */
  private static final Pattern ERROR =
      Pattern.compile("[\\w.]*(Error|Exception)( \\[\\w+])?(: |$)|\\S+:\\d+:in .*Error\\)$");

  /** The frames of Go's and Rust's own libraries come before those of the program. */
  private static final Pattern RUNTIME =
      Pattern.compile(
          "(\\s.*/src/)?(internal|runtime|reflect|encoding)[./]|goroutine \\d|stack backtrace|"
              + " *\\d+: (__rust|rust_|core::|std::)| *at /rustc/");

  private static final int SHOWN = 6;
  private static final int KEPT = 40;

  private final List<String> lines = new ArrayList<>();
  private boolean panicked;

  synchronized void add(String line) {
    String text = NodeLine.shown(line);
    if (!panicked && PANIC.matcher(text).lookingAt()) {
      panicked = true;
      lines.clear();
    }
    if (text.isBlank()
        || (panicked && (lines.size() > SHOWN || RUNTIME.matcher(text).lookingAt()))) {
      return;
    }
    lines.add(text);
    if (lines.size() > KEPT) {
      lines.remove(0);
    }
  }

  /** Returns the line that best says why the process exited, and the lines around it. */
  synchronized StderrExcerpt explainExit() {
    if (lines.isEmpty()) {
      return new StderrExcerpt("", false, List.of());
    }
    if (panicked) {
      // Rust ends the first line with a colon and gives the reason on the second line.
      int headlineLength = lines.get(0).endsWith(":") ? Math.min(2, lines.size()) : 1;
      String headline = String.join(" ", lines.subList(0, headlineLength));
      return new StderrExcerpt(headline, true, slice(headlineLength, lines.size()));
    }
    int last = lines.size() - 1;
    for (int i = last; i >= 0; i--) {
      if (ERROR.matcher(lines.get(i)).lookingAt()) {
        // Python prints the stack trace before the error, the other languages after it.
        List<String> trace = i == last ? slice(i - SHOWN, i) : slice(i + 1, i + SHOWN);
        return new StderrExcerpt(lines.get(i), true, trace);
      }
    }
    return new StderrExcerpt(lines.get(last), false, slice(last - SHOWN / 2, last));
  }

  /** Returns the beginning of the panic if there was one, and otherwise the last few lines. */
  synchronized List<String> lastLines() {
    return slice(panicked ? 0 : lines.size() - SHOWN, lines.size());
  }

  private List<String> slice(int from, int to) {
    return List.copyOf(lines.subList(Math.max(0, from), Math.min(to, lines.size())));
  }
}
