package dev.glomers.guest.process;

import dev.glomers.guest.LineSplitter;
import dev.glomers.guest.StdoutLine;
import dev.glomers.protocol.wire.Codec;
import java.io.InputStream;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Parses the lines of a process's stdout, and passes them to the simulation's thread. When that
 * thread falls behind, the reader stops, so a node that never stops writing blocks only itself.
 */
final class StdoutReader {
  private static final int BYTES_PER_PERMIT = 128 << 10;
  private static final int PERMITS = 1000;

  /**
   * Each line that waits for the simulation's thread holds one permit, and one more for every
   * {@link #BYTES_PER_PERMIT} of its length.
   */
  private final Semaphore backlogPermits = new Semaphore(PERMITS);

  private final LineSplitter splitter = new LineSplitter(Codec.MAX_LINE_BYTES);
  private volatile boolean isClosed;

  /** Blocks until the pipe closes. */
  void readFrom(InputStream pipe, Executor simulationThread, Consumer<StdoutLine> onLine) {
    splitter.readToEnd(
        pipe,
        line -> {
          if (isClosed) {
            return;
          }
          StdoutLine parsed = StdoutLine.of(line);
          int permits = 1 + line.text().length() / BYTES_PER_PERMIT;
          backlogPermits.acquireUninterruptibly(permits);
          simulationThread.execute(
              () -> {
                backlogPermits.release(permits);
                onLine.accept(parsed);
              });
        });
  }

  /**
   * Discards all further lines. The reader then reaches the end of the pipe even if the
   * simulation's thread never takes the waiting lines, as after the end of the run.
   */
  void close() {
    isClosed = true;
    backlogPermits.release(PERMITS);
  }

  String unterminatedLine() {
    return splitter.unterminatedLine();
  }
}
