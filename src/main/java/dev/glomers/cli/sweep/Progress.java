package dev.glomers.cli.sweep;

import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;

/** Shows the progress of a long command on stderr, if that is a terminal. */
public final class Progress implements AutoCloseable {
  private final @Nullable ProgressBar bar;

  /** A task of this length; less than 0 if unknown. */
  public Progress(String task, long max) {
    bar =
        Ansi.AUTO.enabled()
            ? new ProgressBarBuilder()
                .setTaskName(Terminal.escape(task))
                .setInitialMax(max)
                .setStyle(ProgressBarStyle.COLORFUL_UNICODE_BLOCK)
                .setConsumer(new ConsoleProgressBarConsumer(Terminal.unfiltered(System.err)))
                .hideEta()
                .continuousUpdate()
                .build()
            : null;
  }

  public void show(long done, String doing) {
    if (bar != null) {
      bar.stepTo(done).setExtraMessage(doing);
    }
  }

  @Override
  public void close() {
    if (bar != null) {
      bar.close();
    }
  }
}
