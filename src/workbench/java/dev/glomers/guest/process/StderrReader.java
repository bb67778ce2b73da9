package dev.glomers.guest.process;

import dev.glomers.guest.LineSplitter;
import dev.glomers.guest.StderrBuffer;
import dev.glomers.guest.StderrErrors;
import dev.glomers.guest.process.ProcessLanguage.ThreadDumpParser;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.support.text.EscapeSequences;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads a process's stderr, which has its log, its errors and, on request, a thread dump. */
final class StderrReader {
  /** A process that logs errors in a loop must not flood the simulation's thread with them. */
  private static final int MAX_REPORTED_ERRORS = 10_000;

  /** How long a program may take to write the stacks of its threads. */
  private static final Duration THREAD_DUMP_TIMEOUT = Duration.ofSeconds(3);

  private final StderrBuffer buffer;
  private final StderrErrors errors = new StderrErrors();

  /** Opens when the last line has been read. */
  private final CountDownLatch ended = new CountDownLatch(1);

  /** The number of errors so far. Only the reading thread uses it. */
  private long errorCount;

  /** Sees each line first, once a thread dump has been requested. */
  private volatile @Nullable ThreadDumpParser dumpParser;

  StderrReader(ProcessLanguage language) {
    buffer = new StderrBuffer(language);
  }

  /** Blocks until the pipe closes. Both consumers are called on the calling thread. */
  void readFrom(InputStream pipe, Consumer<String> log, Consumer<StderrErrors.Report> onError) {
    new LineSplitter(LineSplitter.MAX_LOG_LINE_BYTES)
        .readToEnd(
            pipe,
            line -> {
              String text = EscapeSequences.removeFrom(line.text());
              ThreadDumpParser parser = dumpParser;
              if (parser == null || !parser.accept(text)) {
                log.accept(text);
                buffer.add(text);
                errors
                    .accept(text)
                    .filter(error -> ++errorCount <= MAX_REPORTED_ERRORS)
                    .ifPresent(onError);
              }
            });
    ended.countDown();
  }

  /**
   * Requests a thread dump, and waits for it. The result is empty if the dump is incomplete.
   *
   * @param request makes the process write the dump and exit
   */
  Optional<ThreadDump> readThreadDump(ThreadDumpParser parser, Runnable request) {
    dumpParser = parser;
    request.run();
    try {
      boolean isComplete = ended.await(THREAD_DUMP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      return isComplete ? parser.result() : Optional.empty();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  StderrBuffer buffer() {
    return buffer;
  }
}
