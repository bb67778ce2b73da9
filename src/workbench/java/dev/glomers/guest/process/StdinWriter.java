package dev.glomers.guest.process;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Queues the lines for a process's stdin, so that the simulation never waits for the process. */
final class StdinWriter {
  /** The last element of the queue. Real lines are never empty. */
  private static final byte[] END_OF_INPUT = {};

  private final BlockingQueue<byte[]> lines = new LinkedBlockingQueue<>();
  private final AtomicLong unwrittenBytes = new AtomicLong();

  /** Queues a line, which includes its newline, and returns how many bytes wait to be written. */
  long add(byte[] line) {
    lines.add(line);
    return unwrittenBytes.addAndGet(line.length);
  }

  void close() {
    lines.add(END_OF_INPUT);
  }

  /** Writes the lines as they are queued, and blocks until this writer or the pipe is closed. */
  void writeTo(OutputStream pipe) {
    try (OutputStream out = new BufferedOutputStream(pipe)) {
      for (byte[] line = lines.take(); line.length > 0; line = lines.take()) {
        out.write(line);
        if (lines.isEmpty()) {
          out.flush();
        }
        unwrittenBytes.addAndGet(-line.length);
      }
    } catch (IOException e) {
      // The process has ended or closed its stdin, so nothing reads the line.
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
