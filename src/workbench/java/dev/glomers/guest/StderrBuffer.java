package dev.glomers.guest;

import dev.glomers.guest.Language.Frame;
import dev.glomers.simulation.network.LibraryLog;
import dev.glomers.workload.evidence.SourceLine;
import dev.glomers.workload.evidence.StderrExcerpt;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the lines of one incarnation's stderr that help to explain a failure: the beginning of the
 * first panic or, without a panic, the last lines. Any thread may use a buffer.
 */
public final class StderrBuffer {
  private static final int MAX_SHOWN_LINES = 6;
  private static final int MAX_SHOWN_FRAMES = 3;
  private static final int MAX_KEPT_LINES = 40;
  private static final int MAX_STACK_TRACE_CHARS = 100_000;

  private final Language language;

  /** The lines that may be shown. After a panic, the panic's first line stays at index 0. */
  private final List<String> lines = new ArrayList<>();

  private boolean panicked;

  /** The unfiltered text after the first line of the panic, for the language to parse. */
  private final StringBuilder stackTrace = new StringBuilder();

  public StderrBuffer(Language language) {
    this.language = language;
  }

  public synchronized void add(String line) {
    String text = Quotes.abbreviate(line);
    if (panicked) {
      if (stackTrace.length() + line.length() < MAX_STACK_TRACE_CHARS) {
        stackTrace.append(line).append('\n');
      }
      if (lines.size() > MAX_SHOWN_LINES || ErrorFormats.isFrameOfRuntime(text)) {
        return;
      }
    } else if (ErrorFormats.isPanic(text)) {
      panicked = true;
      lines.clear();
    }
    if (!text.isBlank() && !LibraryLog.repeatsMessage(text)) {
      lines.add(text);
    }
    if (lines.size() > MAX_KEPT_LINES) {
      lines.remove(0);
    }
  }

  /** Returns the line that best says why the program exited, and the lines around it. */
  public synchronized StderrExcerpt explainExit() {
    if (lines.isEmpty()) {
      return new StderrExcerpt("", false, List.of());
    }
    return panicked ? explainPanic() : explainLastLines();
  }

  private StderrExcerpt explainPanic() {
    boolean hasSecondLine = ErrorFormats.continuesOnNextLine(lines.get(0));
    int headlineLength = hasSecondLine ? 2 : 1;
    List<String> calls = new ArrayList<>();
    for (Frame frame : framesOfPanic()) {
      String call = Quotes.abbreviate(frame.function() + " at " + frame.line());
      calls.add((calls.isEmpty() ? "in " : "called by ") + call);
    }
    List<String> trace =
        StderrErrors.framesWithCauses(lines.get(0), stackTrace.toString().lines().toList())
            .orElse(calls.isEmpty() ? slice(headlineLength, lines.size()) : calls);
    return new StderrExcerpt(String.join(" ", slice(0, headlineLength)), true, trace);
  }

  private StderrExcerpt explainLastLines() {
    int last = lines.size() - 1;
    for (int i = last; i >= 0; i--) {
      if (ErrorFormats.isException(lines.get(i))) {
        // Python prints the stack trace before the error, the other languages after it.
        List<String> trace =
            i == last ? slice(i - MAX_SHOWN_LINES, i) : slice(i + 1, i + MAX_SHOWN_LINES);
        trace = StderrErrors.framesWithCauses(lines.get(i), slice(i + 1, last + 1)).orElse(trace);
        return new StderrExcerpt(lines.get(i), true, trace);
      }
    }
    return new StderrExcerpt(lines.get(last), false, slice(last - MAX_SHOWN_LINES / 2, last));
  }

  /** Returns the innermost lines of the node's own code that a panic has named. */
  public synchronized List<SourceLine> linesOfPanic() {
    return framesOfPanic().stream().map(Frame::line).toList();
  }

  private List<Frame> framesOfPanic() {
    return language.ownFramesOfPanic(stackTrace.toString()).stream()
        .limit(MAX_SHOWN_FRAMES)
        .toList();
  }

  /** Returns the beginning of the panic if there was one, and otherwise the last few lines. */
  public synchronized List<String> lastLines() {
    return slice(panicked ? 0 : lines.size() - MAX_SHOWN_LINES, lines.size());
  }

  /** Returns those lines of a range that exist. */
  private List<String> slice(int from, int to) {
    int end = Math.min(to, lines.size());
    return List.copyOf(lines.subList(Math.min(Math.max(0, from), end), end));
  }
}
