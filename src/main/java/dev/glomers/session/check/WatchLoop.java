package dev.glomers.session.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.session.project.ProjectProgram;
import dev.glomers.session.project.ProjectSources;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a {@link CheckSession} after each save, and obeys the user's commands in between.
 *
 * <p>One thread polls the files, because Java's {@code WatchService} takes seconds on macOS and
 * misses the changes in a Docker mount. Another thread reads the commands. Both put events into one
 * queue, and any event but a request for a hint cancels the check that is running.
 */
public final class WatchLoop {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** The pause between scans is at least this multiple of a scan's duration. */
  private static final int PAUSE_FACTOR = 10;

  /** A reason to act. */
  private enum Event {
    SAVED,
    RERUN,
    HINT,
    QUIT
  }

  private static final Map<String, Event> COMMANDS =
      Map.of("h", Event.HINT, "r", Event.RERUN, "q", Event.QUIT);

  private final CheckSession session;
  private final Path root;
  private final List<ProjectProgram> programs;
  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();

  private final Console out = Console.stdout();
  private ExitStatus status = ExitStatus.TEST_FAILED;

  /** The hints of the first unsolved part, or null if there is no such part in the course. */
  private @Nullable HintGiver hints;

  private WatchLoop(CheckSession session) {
    this.session = session;
    ProjectFile file = ProjectFile.find(Path.of("").toAbsolutePath());
    UserProgram named = session.namedProgram();
    root = file.root();
    programs = named == null ? file.programs() : List.of(ProjectProgram.of(named));
  }

  /** Checks the project until the user quits, and returns the status of the last check. */
  public static ExitStatus run(CheckSession session, boolean rerun)
      throws IOException, InterruptedException {
    WatchLoop loop = new WatchLoop(session);
    ProjectSources first = ProjectSources.scan(loop.root, loop.programs);
    startDaemon("files", () -> loop.pollFiles(first));
    startDaemon("commands", loop::readCommands);
    return loop.handleEvents(rerun);
  }

  private static void startDaemon(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    thread.start();
  }

  private ExitStatus handleEvents(boolean rerunAtFirst) throws InterruptedException {
    check(rerunAtFirst);
    for (Event event = events.take(); event != Event.QUIT; event = events.take()) {
      if (event == Event.HINT) {
        printHint();
      } else {
        out.printSection(List.of("─".repeat(Layout.current().forProse().width())));
        check(/* rerun= */ event == Event.RERUN);
      }
    }
    return status;
  }

  private void check(boolean rerun) throws InterruptedException {

    events.removeIf(event -> event == Event.SAVED);
    try {
      Optional<Part> unsolved = session.checkAndReport(rerun, this::isCanceled);
      status = unsolved.isPresent() ? ExitStatus.TEST_FAILED : ExitStatus.OK;
      Lesson lesson = unsolved.flatMap(Course::lessonOf).orElse(null);
      if (hints == null || !hints.lesson().equals(lesson)) {
        hints = lesson == null ? null : new HintGiver(lesson);
      }
    } catch (IOException | ExecutionException | RuntimeException e) {
      if (isCanceled()) {
        return;
      }
      // The next save may well repair a build or the project's file.
      ErrorReport.print(e);
      status = ExitStatus.ERROR;
    }
    out.printParagraph(
        "Waiting for a save. Type %sr to rerun or q to quit, and press Enter."
            .formatted(hints == null ? "" : "h for a hint, "));
  }

  private void printHint() {
    if (hints == null) {
      out.printParagraph("No part that has hints is failing.");
      return;
    }
    if (hints.hasNext()) {
      hints.printNext();
    }
    if (!hints.hasNext()) {
      hints.printWalkthrough();
    }
  }

  /** Several threads call this method for each message, so the empty queue has to be cheap. */
  private boolean isCanceled() {
    return !events.isEmpty() && events.stream().anyMatch(event -> event != Event.HINT);
  }

  private void readCommands() {
    new BufferedReader(new InputStreamReader(System.in, UTF_8))
        .lines()
        .flatMap(line -> Stream.ofNullable(COMMANDS.get(line.strip().toLowerCase(Locale.ROOT))))
        .forEach(events::add);
  }

  private void pollFiles(ProjectSources first) {
    ProjectSources known = first;
    long pauseNanos = 0;
    while (true) {
      LockSupport.parkNanos(Math.max(pauseNanos, POLL_INTERVAL.toNanos()));
      long startNanos = System.nanoTime();
      try {
        ProjectSources current = ProjectSources.scan(root, programs);
        if (current.differsFrom(known)) {
          known = current;
          events.add(Event.SAVED);
        }
      } catch (IOException | UserError e) {
        Notice.printOnce("cannot watch the files: " + e.getMessage());
      }
      pauseNanos = PAUSE_FACTOR * (System.nanoTime() - startNanos);
    }
  }
}
