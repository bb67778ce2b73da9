package dev.glomers.cli.sweep;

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

  private final @Nullable ProgressBar bar;

  /** Starts a bar for a task with this number of steps, or with {@link #UNKNOWN_LENGTH}. */
  public Progress(String task, long length) {
    bar =
        Ansi.AUTO.enabled()
            ? new ProgressBarBuilder()
                .setTaskName(Terminal.escape(task))
                .setInitialMax(length)
                .setStyle(ProgressBarStyle.COLORFUL_UNICODE_BLOCK)
                .setConsumer(new ConsoleProgressBarConsumer(Terminal.unfiltered(System.err)))
                .hideEta()
                .continuousUpdate()
                .build()
            : null;
  }

  /** Moves the bar to a number of completed steps, and shows a status text beside it. */
  public void update(long completedSteps, String status) {
    if (bar != null) {
      bar.stepTo(completedSteps).setExtraMessage(status);
    }
  }

  @Override
  public void close() {
    if (bar != null) {
      bar.close();
    }
  }
}
