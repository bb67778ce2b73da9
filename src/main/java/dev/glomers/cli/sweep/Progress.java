package dev.glomers.cli.sweep;

import java.util.Timer;
import java.util.TimerTask;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;

/** A progress bar on stderr. It stays invisible unless the output is a terminal. */
public final class Progress implements AutoCloseable {
  /** The length of a task whose number of steps is not known in advance. */
  public static final long UNKNOWN_LENGTH = -1;

  private static final int UPDATE_INTERVAL_MILLIS = 250;

  private final @Nullable ProgressBar bar;
  private @Nullable Timer timer;

  /** Starts a bar for a task with this number of steps, or with {@link #UNKNOWN_LENGTH}. */
  public Progress(String task, long length) {
    this(builder(task, length), true);
  }

  private Progress(ProgressBarBuilder builder, boolean isWanted) {
    bar =
        isWanted && Ansi.AUTO.enabled()
            ? builder
                .setConsumer(new ConsoleProgressBarConsumer(Terminal.unfiltered(System.err)))
                .build()
            : null;
  }

  /**
   * Starts a bar for a task whose length is an estimate. The bar disappears when it is closed,
   * because the task may end at any position.
   *
   * @param isWanted false if other output would run into the bar, which then stays hidden
   */
  public static Progress estimated(String task, long length, boolean isWanted) {
    return new Progress(
        builder(task, length)
            .setUpdateIntervalMillis(UPDATE_INTERVAL_MILLIS)
            .clearDisplayOnFinish(),
        isWanted);
  }

  private static ProgressBarBuilder builder(String task, long length) {
    return new ProgressBarBuilder()
        .setTaskName(ControlCharacters.escape(task))
        .setInitialMax(length)
        .setStyle(ProgressBarStyle.COLORFUL_UNICODE_BLOCK)
        .hideEta()
        .continuousUpdate();
  }

  /** Moves the bar to a number of completed steps, and shows a status text beside it. */
  public void update(long completedSteps, String status) {
    if (bar != null) {
      bar.stepTo(completedSteps).setExtraMessage(status);
    }
  }

  /**
   * Runs an action several times a second until the bar is closed. A task whose progress depends on
   * the time updates the bar in that action. An invisible bar never runs the action.
   */
  public void repeat(Runnable action) {
    if (bar != null) {
      TimerTask task =
          new TimerTask() {
            @Override
            public void run() {
              action.run();
            }
          };
      timer = new Timer("progress", /* isDaemon= */ true);
      timer.schedule(task, 0, UPDATE_INTERVAL_MILLIS);
    }
  }

  /** Changes the number of steps of the task. */
  public void setLength(long length) {
    if (bar != null) {
      bar.maxHint(length);
    }
  }

  @Override
  public void close() {
    if (timer != null) {
      timer.cancel();
    }
    if (bar != null) {
      bar.close();
    }
  }
}
