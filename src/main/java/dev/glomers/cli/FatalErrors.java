package dev.glomers.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Ends the process with status 2 when an {@link Error} kills any of its threads. Without that
 * thread, the others could wait for ever or reach a wrong verdict.
 *
 * <p>The usual error is a full heap, and then every allocation may take seconds or fail. The
 * message and the thread for that case are therefore created in advance.
 */
final class FatalErrors implements Thread.UncaughtExceptionHandler {
  /** How long the shutdown hooks may take to kill child processes and delete temporary files. */
  private static final long SHUTDOWN_TIMEOUT_MILLIS = 2000;

  private final int status = ExitStatus.ERROR.code();
  private final OutputStream stderr = new FileOutputStream(FileDescriptor.err);
  private final byte[] outOfMemoryMessage =
      """
      glomers: out of memory: make the test smaller, or enlarge the heap, for example
               with JAVA_TOOL_OPTIONS=-Xmx8g
      """
          .getBytes(UTF_8);
  private final Thread orderlyExit =
      new Thread("exit") {
        @Override
        public void run() {
          System.exit(status);
        }
      };

  private FatalErrors() {}

  /** Applies to all threads of the JVM from now on, so tests and dev mode must not call this. */
  static void install() {
    Thread.setDefaultUncaughtExceptionHandler(new FatalErrors());
  }

  @Override
  public void uncaughtException(Thread thread, Throwable failure) {
    if (failure instanceof Error error) {
      reportAndExit(error);
    } else {
      // The thread may belong to a user's challenge, which can do without it.
      System.err.print("Exception in thread \"" + thread.getName() + "\" ");
      failure.printStackTrace();
    }
  }

  /** Never returns, so the lock lets only the first of several failing threads report. */
  private synchronized void reportAndExit(Error error) {
    try {
      if (error instanceof OutOfMemoryError) {
        stderr.write(outOfMemoryMessage);
      } else {
        ErrorReport.print(error);
      }
      orderlyExit.start();
      orderlyExit.join(SHUTDOWN_TIMEOUT_MILLIS);
    } catch (IOException | InterruptedException e) {
      // The process ends all the same.
    } finally {
      Runtime.getRuntime().halt(status);
    }
  }
}
