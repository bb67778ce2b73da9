package dev.glomers.guest;

import dev.glomers.guest.go.GoFrame;
import dev.glomers.guest.go.GoSourceTree;
import dev.glomers.simulation.evidence.SourceLine;
import dev.glomers.simulation.evidence.StderrExcerpt;
import dev.glomers.simulation.network.LibraryLog;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Keeps the lines of a process's stderr that help to explain a failure: the beginning of the first
 * panic or, without a panic, the last lines.
 */
public final class StderrBuffer {
  /** Stack frames of Go's and Rust's runtimes, which would crowd out the program's own frames. */
  private static final Pattern RUNTIME_FRAME =
      Pattern.compile(
          "(\\s.*/src/)?(internal|runtime|reflect|encoding)[./]|goroutine \\d|stack backtrace|"
              + " *\\d+: (__rust|rust_|core::|std::)| *at /rustc/");

  private static final int MAX_SHOWN_LINES = 6;
  private static final int MAX_GO_FRAMES = 3;
  private static final int MAX_KEPT_LINES = 40;

  private final GoSourceTree sources;
  private final List<String> lines = new ArrayList<>();
  private boolean panicked;

  /** The frames of the node's own code in the first stack of a Go panic. */
  private final List<GoFrame> goFrames = new ArrayList<>();

  private int goStackCount;
  private String previousLine = "";

  public StderrBuffer() {
    this(GoSourceTree.UNKNOWN);
  }

  public StderrBuffer(GoSourceTree sources) {
    this.sources = sources;
  }

  public synchronized void add(String line) {
    if (panicked) {
      addToGoStack(line);
    }
    String text = StdoutLine.abbreviate(line);
    if (!panicked && StderrErrors.PANIC.matcher(text).lookingAt()) {
      panicked = true;
      lines.clear();
    }
    if (text.isBlank()
        || LibraryLog.repeatsMessage(text)
        || (panicked
            && (lines.size() > MAX_SHOWN_LINES || RUNTIME_FRAME.matcher(text).lookingAt()))) {
      return;
    }
    lines.add(text);
    if (lines.size() > MAX_KEPT_LINES) {
      lines.remove(0);
    }
  }

  private void addToGoStack(String line) {
    if (line.startsWith("goroutine ")) {
      goStackCount++;
    }
    GoFrame.parse(previousLine, line)
        .filter(frame -> goStackCount == 1 && goFrames.size() < MAX_GO_FRAMES)
        .map(frame -> frame.locatedIn(sources))
        .filter(GoFrame::isOwnCode)
        .ifPresent(goFrames::add);
    previousLine = line;
  }

  /** Returns the line that best says why the process exited, and the lines around it. */
  public synchronized StderrExcerpt explainExit() {
    if (lines.isEmpty()) {
      return new StderrExcerpt("", false, List.of());
    }
    if (panicked) {
      // Rust ends the first line with a colon and gives the reason on the second line.
      int headlineLength = lines.get(0).endsWith(":") ? Math.min(2, lines.size()) : 1;
      String headline = String.join(" ", lines.subList(0, headlineLength));
      return new StderrExcerpt(
          headline,
          true,
          goFrames.isEmpty() ? slice(headlineLength, lines.size()) : describeGoFrames());
    }
    int last = lines.size() - 1;
    for (int i = last; i >= 0; i--) {
      if (StderrErrors.ERROR.matcher(lines.get(i)).lookingAt()) {
        // Python prints the stack trace before the error, the other languages after it.
        List<String> trace =
            i == last ? slice(i - MAX_SHOWN_LINES, i) : slice(i + 1, i + MAX_SHOWN_LINES);
        return new StderrExcerpt(lines.get(i), true, trace);
      }
    }
    return new StderrExcerpt(lines.get(last), false, slice(last - MAX_SHOWN_LINES / 2, last));
  }

  private List<String> describeGoFrames() {
    List<String> calls = new ArrayList<>();
    goFrames.forEach(
        frame -> calls.add((calls.isEmpty() ? "in " : "called by ") + frame.describe()));
    return calls;
  }

  /** Returns the lines of the node's own code that a Go panic or fatal error has named. */
  public synchronized List<SourceLine> linesOfPanic() {
    return goFrames.stream().map(GoFrame::line).toList();
  }

  /** Returns the beginning of the panic if there was one, and otherwise the last few lines. */
  public synchronized List<String> lastLines() {
    return slice(panicked ? 0 : lines.size() - MAX_SHOWN_LINES, lines.size());
  }

  private List<String> slice(int from, int to) {
    return List.copyOf(lines.subList(Math.max(0, from), Math.min(to, lines.size())));
  }
}
