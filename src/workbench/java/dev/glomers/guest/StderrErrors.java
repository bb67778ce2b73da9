package dev.glomers.guest;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes exceptions and panics, with their stack traces, in the lines of one incarnation's
 * stderr. In many languages an exception ends only its handler, so it may be the only sign of why a
 * request got no reply.
 */
public final class StderrErrors {
  /** Python only warns when a program calls a coroutine without running it. */
  private static final Pattern NEVER_AWAITED =
      Pattern.compile("RuntimeWarning: coroutine .* was never awaited");

  /** Matches a frame of the JDK or of Jackson, either of which can fill a report by itself. */
  private static final Pattern LIBRARY_FRAME =
      Pattern.compile("at (java\\.base/|com\\.fasterxml\\.jackson\\.)");

  /** Begins the line in which Jackson names a position in its input. That line is no frame. */
  private static final String JACKSON_POSITION = "at [Source: ";

  private static final String PYTHON_TRACEBACK = "Traceback (most recent call last)";
  private static final int MAX_FRAME_LINES = 4;
  private static final int MAX_CAUSES = 2;

  /**
   * An error, or one cause of a Java exception. Except in Python, its frames follow its headline,
   * and so are added later.
   */
  public static final class Report {
    private final String headline;
    private final List<String> frames;

    /**
     * The causes of a Java exception. Each has its own limit of frames, because either an exception
     * or its cause may hold the program's faulty line. The list holds only the latest cause, and
     * the earlier causes that are worth showing.
     */
    private List<Report> causes = new ArrayList<>();

    /**
     * While library frames arrive in a row, this field holds the latest of them, and {@link
     * #frames} ends with the first.
     */
    private @Nullable String libraryFrame;

    private Report(String headline, List<String> frames) {
      this.headline = headline;
      this.frames = new ArrayList<>(frames);
    }

    String headline() {
      return headline;
    }

    /** Returns the error's own frames, followed by some of its causes with their frames. */
    synchronized List<String> frames() {
      List<String> lines = new ArrayList<>(frames);
      for (Report cause : causesWorthShowing()) {
        lines.add(cause.headline);
        lines.addAll(cause.frames);
      }
      return List.copyOf(lines);
    }

    /**
     * Returns the outermost and the innermost cause. A cause that lies wholly in the JDK and
     * Jackson usually just repeats the headline. It therefore gives way to any other cause, and is
     * omitted if the error's own frames have reached their limit.
     */
    private List<Report> causesWorthShowing() {
      List<Report> shown = new ArrayList<>(causes);
      shown.removeIf(cause -> isFull() && cause.liesInLibraries());
      if (shown.size() > MAX_CAUSES) {
        shown.remove(
            shown.stream().filter(Report::liesInLibraries).findFirst().orElse(shown.get(1)));
      }
      return shown;
    }

    private boolean isFull() {
      return frames.size() >= MAX_FRAME_LINES;
    }

    private boolean liesInLibraries() {
      return frames.stream()
          .filter(line -> line.startsWith("at ") && !line.startsWith(JACKSON_POSITION))
          .allMatch(frame -> LIBRARY_FRAME.matcher(frame).lookingAt());
    }

    /** Adds the next line of the stack trace, which belongs to the latest cause if there is one. */
    private synchronized void addLine(String line, boolean startsCause) {
      if (startsCause) {
        causes = causesWorthShowing();
        causes.add(new Report(line, List.of()));
      } else if (causes.isEmpty()) {
        addFrame(line);
      } else {
        causes.get(causes.size() - 1).addFrame(line);
      }
    }

    /**
     * Keeps one of several library frames in a row. If another frame follows them, it keeps the
     * last, which is the method that the program called. Otherwise it keeps the first, which may be
     * the only clue.
     */
    private void addFrame(String line) {
      boolean isOfLibrary = LIBRARY_FRAME.matcher(line).lookingAt();
      if (libraryFrame != null && isOfLibrary) {
        libraryFrame = line;
        return;
      }
      if (libraryFrame != null && line.startsWith("at ")) {
        frames.set(frames.size() - 1, libraryFrame);
      }
      libraryFrame = null;
      if (!isFull()) {
        frames.add(line);
        libraryFrame = isOfLibrary ? line : null;
      }
    }
  }

  /** The innermost frames of the Python traceback that is being written, if one is. */
  private @Nullable List<String> traceback;

  /** The first line of a Rust panic, whose reason is on the next line. */
  private @Nullable String panicLocation;

  /** The error to which indented lines and Java's causes belong, until some other line comes. */
  private @Nullable Report current;

  /** Returns the frames and the causes of an exception, unless its stack trace has no cause. */
  static Optional<List<String>> framesWithCauses(String headline, List<String> laterLines) {
    StderrErrors errors = new StderrErrors();
    Optional<Report> exception = errors.accept(headline);
    laterLines.forEach(errors::accept);
    return exception.filter(report -> !report.causes.isEmpty()).map(Report::frames);
  }

  /** Takes the next line of stderr, and returns an error if this line names one. */
  public Optional<Report> accept(String line) {
    boolean isIndented = line.startsWith(" ") || line.startsWith("\t");
    boolean startsCause = line.startsWith("Caused by: ");
    if (isIndented || startsCause) {
      addFrame(Quotes.abbreviate(line.strip()), startsCause);
      return Optional.empty();
    }
    current = recognize(Quotes.abbreviate(line));
    return Optional.ofNullable(current);
  }

  private void addFrame(String frame, boolean startsCause) {
    // Python marks the failing expression with a line of carets, which is useless without indents.
    if (traceback != null && !frame.matches("[~^]*")) {
      traceback.add(frame);
      if (traceback.size() > MAX_FRAME_LINES) {
        traceback.remove(0);
      }
    } else if (traceback == null && current != null) {
      current.addLine(frame, startsCause);
    }
  }

  private @Nullable Report recognize(String line) {
    List<String> frames = traceback;
    String location = panicLocation;
    boolean isError = ErrorFormats.isPanic(line) || ErrorFormats.isException(line);
    Matcher warning = NEVER_AWAITED.matcher(line);
    if (line.startsWith(PYTHON_TRACEBACK)) {
      traceback = new ArrayList<>();
      panicLocation = null;
    } else if (warning.find()) {
      return new Report(warning.group(), List.of(line.substring(0, warning.start()).strip()));
    } else if (location != null) {
      panicLocation = null;
      return new Report(location + " " + line, List.of());
    } else if (isError && ErrorFormats.continuesOnNextLine(line)) {
      panicLocation = line;
    } else if (isError || (frames != null && line.matches("[\\w.]+(: .*)?"))) {
      traceback = null;
      return new Report(line, frames == null ? List.of() : frames);
    }
    return null;
  }
}
