package dev.glomers.output.terminal;

import dev.glomers.support.text.Notice;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.Queue;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows on stderr that a slow task is advancing, until this object is closed. A terminal gets a
 * {@link StatusLine}, which disappears afterwards. A file or a pipe gets an ordinary line now and
 * then. A quick task prints nothing. While several tasks run, only the oldest is shown.
 */
public final class Progress implements AutoCloseable {
  private static final Duration REFRESH_INTERVAL = Duration.ofMillis(500);
  private static final Duration MIN_LOG_INTERVAL = Duration.ofSeconds(10);
  private static final Duration MAX_LOG_INTERVAL = Duration.ofMinutes(10);
  private static final int BAR_WIDTH = 10;

  /**
   * How far a task has come.
   *
   * @param text a few words, such as {@code 37 of 100 seeds}
   * @param fraction the completed share of the task, or empty if its length is unknown
   */
  public record Position(String text, OptionalDouble fraction) {
    public static Position of(String text) {
      return new Position(text, OptionalDouble.empty());
    }

    public static Position of(String text, long completedSteps, long allSteps) {
      return new Position(text, OptionalDouble.of(Math.min(1, (double) completedSteps / allSteps)));
    }
  }

  /** The tasks that have been {@linkplain #start started} and not closed, oldest first. */
  private static final Queue<Progress> RUNNING = new ConcurrentLinkedQueue<>();

  private final String task;

  /** The line to draw in, or null if the output is no terminal. */
  private final @Nullable StatusLine statusLine;

  private final Consumer<String> log;
  private final Timer timer = new Timer("progress", /* isDaemon= */ true);
  private volatile Supplier<Position> position = () -> Position.of("running");
  private Duration nextLogTime = MIN_LOG_INTERVAL;
  private boolean hasDrawn;
  private boolean isClosed;

  Progress(String task, @Nullable StatusLine statusLine, Consumer<String> log) {
    this.task = task;
    this.statusLine = statusLine;
    this.log = log;
  }

  /** Starts the clock of a task, whose name begins each line. */
  public static Progress start(String task) {
    StatusLine statusLine = Console.usesEscapeSequences() ? Terminal.statusLine() : null;
    Progress progress = new Progress(task, statusLine, System.err::println);
    long startNanos = System.nanoTime();
    TimerTask refresh =
        new TimerTask() {
          @Override
          public void run() {
            if (progress.equals(RUNNING.peek())) {
              progress.refresh(Duration.ofNanos(System.nanoTime() - startNanos));
            }
          }
        };
    RUNNING.add(progress);
    progress.timer.schedule(refresh, REFRESH_INTERVAL.toMillis(), REFRESH_INTERVAL.toMillis());
    return progress;
  }

  /** Shows an activity whose length is unknown, such as {@code shrinking}. */
  public void show(String activity) {
    show(Position.of(activity));
  }

  public void show(Position current) {
    follow(() -> current);
  }

  /** Shows a position that changes by itself. Another thread polls the supplier. */
  public void follow(Supplier<Position> changing) {
    position = changing;
  }

  synchronized void refresh(Duration elapsed) {
    if (isClosed) {
      return;
    }
    Position current = position.get();
    String text = task + ": " + current.text();
    String time = " (%d:%02d)".formatted(elapsed.toMinutes(), elapsed.toSecondsPart());
    if (statusLine != null) {
      // A line that fills the last column would move the cursor to the next line.
      int room = Layout.current().width() - 1 - time.length();
      statusLine.show(Layout.longestPrefix(bar(current) + Layout.printable(text), room) + time);
      hasDrawn = true;
    } else if (elapsed.compareTo(nextLogTime) >= 0) {
      log.accept(Notice.PREFIX + text + time);
      // The intervals double, so that a sweep of many hours does not flood its log.
      nextLogTime =
          elapsed.plus(elapsed.compareTo(MAX_LOG_INTERVAL) < 0 ? elapsed : MAX_LOG_INTERVAL);
    }
  }

  private static String bar(Position position) {
    if (position.fraction().isEmpty()) {
      return "";
    }
    int filled = (int) (position.fraction().getAsDouble() * BAR_WIDTH);
    return "[" + "#".repeat(filled) + "-".repeat(BAR_WIDTH - filled) + "] ";
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    timer.cancel();
    RUNNING.remove(this);
    if (statusLine != null && hasDrawn) {
      statusLine.erase();
    }
  }
}
