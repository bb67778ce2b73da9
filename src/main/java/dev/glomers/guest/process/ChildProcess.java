package dev.glomers.guest.process;

import dev.glomers.guest.LineSplitter;
import dev.glomers.guest.StderrBuffer;
import dev.glomers.guest.StderrErrors;
import dev.glomers.guest.StderrTail;
import dev.glomers.guest.StdoutLine;
import dev.glomers.guest.go.GoExecutable;
import dev.glomers.guest.go.GoroutineDump;
import dev.glomers.simulation.network.ThreadDump;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An operating-system process together with the threads that serve its stdin, stdout and stderr.
 * Only those threads ever block on the process, so a stuck process cannot block the simulation.
 */
final class ChildProcess {
  private static final int BYTES_PER_PERMIT = 128 << 10;

  /**
   * A marker in {@link #stdinQueue} that closes the process's stdin. Real lines are never empty.
   */
  private static final byte[] END_OF_INPUT = {};

  /** How long a process's last lines may take to arrive after it has exited. */
  private static final Duration GRACE_AFTER_EXIT = Duration.ofMillis(100);

  /** How long a process may take to exit once it has closed its stdout. */
  private static final Duration GRACE_AFTER_STDOUT_CLOSED = Duration.ofSeconds(1);

  /** How long a Go program may take to write the stacks of its goroutines. */
  private static final Duration THREAD_DUMP_TIMEOUT = Duration.ofSeconds(3);

  /** A process that logs errors in a loop must not flood the simulation's thread with them. */
  private static final int MAX_REPORTED_ERRORS = 10_000;

  /** Guards the two flags below, so that no process starts after the shutdown hook has run. */
  private static final Object START_LOCK = new Object();

  private static boolean shutdownHookAdded;
  private static boolean shuttingDown;

  private final String nodeId;
  private final boolean echoStderr;
  private final StderrFilter stderrFilter;
  private final StderrTail stderrTail;
  private final Executor simulationThread;
  private final Listener listener;
  private final CompletableFuture<Process> process = new CompletableFuture<>();
  private final BlockingQueue<byte[]> stdinQueue = new LinkedBlockingQueue<>();
  private final AtomicLong unwrittenBytes = new AtomicLong();

  private final LineSplitter stdoutLines = new LineSplitter();

  private final StderrBuffer stderr = new StderrBuffer();
  private final StderrErrors stderrErrors = new StderrErrors();

  private final GoroutineDump goroutineDump = new GoroutineDump();

  /** Opens when the last line of stderr has been read. */
  private final CountDownLatch stderrEnded = new CountDownLatch(1);

  /** Whether a requested dump has been read to its end. */
  private volatile boolean isDumpComplete;

  /** The number of errors on stderr so far. Only the thread that reads stderr uses it. */
  private long errorCount;

  /** Completes when the latest signal has been sent. Signals are chained to keep their order. */
  private CompletableFuture<?> lastSignal = process;

  /**
   * Provides backpressure: each line that waits for the simulation's thread holds one permit, and
   * one more for every {@link #BYTES_PER_PERMIT} of its length.
   */
  private final Semaphore backlogPermits = new Semaphore(1000);

  /** Receives the events of a process, on the simulation's thread. */
  interface Listener {
    /** Reports a line that the process wrote to stdout. */
    void onLine(ChildProcess child, StdoutLine line);

    /** Reports an exception or a panic that the process wrote to stderr. */
    void onError(StderrErrors.Report error);

    /**
     * Reports that the process has exited or has closed its stdout. After the grace period, {@link
     * ChildProcess#exitStatus} tells which.
     */
    void onPossibleExit(ChildProcess child, Duration gracePeriod);
  }

  /**
   * Starts a process in the background, once the node's previous process has exited. If the start
   * fails, the exception is thrown on the simulation's thread.
   */
  ChildProcess(
      String nodeId,
      ProcessBuilder command,
      boolean echoStderr,
      StderrFilter stderrFilter,
      StderrTail stderrTail,
      @Nullable ChildProcess predecessor,
      Executor simulationThread,
      Listener listener) {
    this.nodeId = nodeId;
    this.echoStderr = echoStderr;
    this.stderrFilter = stderrFilter;
    this.stderrTail = stderrTail;
    this.simulationThread = simulationThread;
    this.listener = listener;
    daemonThread(nodeId + " stdin", () -> startAndFeed(command, predecessor)).start();
  }

  private void startAndFeed(ProcessBuilder command, @Nullable ChildProcess predecessor) {
    if (predecessor != null) {
      predecessor.awaitExit();
    }
    try {
      Process started = start(command);
      InputStream stderrPipe = stderrFilter.wrap(nodeId, started.getErrorStream());
      daemonThread(nodeId + " stderr", () -> readStderr(stderrPipe)).start();
      daemonThread(nodeId + " stdout", () -> readStdout(started.getInputStream())).start();
      reportExitOf(started);
      process.complete(started);
      feedStdin(started.getOutputStream());
    } catch (IOException e) {
      process.cancel(false);
      simulationThread.execute(
          () -> {
            throw new UncheckedIOException(e);
          });
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Posting a task cannot fail.
  private void reportExitOf(Process started) {
    started
        .onExit()
        .thenRun(
            () -> simulationThread.execute(() -> listener.onPossibleExit(this, GRACE_AFTER_EXIT)));
  }

  private static Process start(ProcessBuilder command) throws IOException {
    synchronized (START_LOCK) {
      if (shuttingDown) {
        throw new IOException("cannot start a node, because glomers is shutting down");
      }
      if (!shutdownHookAdded) {
        shutdownHookAdded = true;
        Runtime.getRuntime().addShutdownHook(new Thread(ChildProcess::killAll));
      }
      return command.start();
    }
  }

  private static void killAll() {
    synchronized (START_LOCK) {
      shuttingDown = true;
      ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }
  }

  private static Thread daemonThread(String name, Runnable body) {
    Thread thread = new Thread(body, name);
    thread.setDaemon(true);
    return thread;
  }

  private void readStdout(InputStream stdout) {
    readLines(
        stdout,
        stdoutLines,
        line -> {
          StdoutLine parsed = stdoutLines.parse(line);
          int permits = 1 + line.length() / BYTES_PER_PERMIT;
          backlogPermits.acquireUninterruptibly(permits);
          simulationThread.execute(
              () -> {
                backlogPermits.release(permits);
                listener.onLine(this, parsed);
              });
        });
    simulationThread.execute(() -> listener.onPossibleExit(this, GRACE_AFTER_STDOUT_CLOSED));
  }

  /** Passes on each line until the pipe closes. */
  private static void readLines(InputStream pipe, LineSplitter splitter, Consumer<String> lines) {
    byte[] block = new byte[8192];
    try (pipe) {
      for (int count = pipe.read(block); count >= 0; count = pipe.read(block)) {
        splitter.add(block, count, lines);
      }
      splitter.finish(lines);
    } catch (IOException e) {
      // A broken pipe means the same as the end of the stream.
    }
  }

  private void readStderr(InputStream pipe) {
    readLines(pipe, new LineSplitter(), this::onStderrLine);
    stderrEnded.countDown();
  }

  private void onStderrLine(String line) {
    if (goroutineDump.accept(line)) {
      return;
    }
    if (echoStderr) {
      System.err.println(nodeId + ": " + line);
    }
    stderrTail.add(line);
    stderr.add(line);
    stderrErrors
        .accept(line)
        .filter(error -> ++errorCount <= MAX_REPORTED_ERRORS)
        .ifPresent(error -> simulationThread.execute(() -> listener.onError(error)));
  }

  StderrBuffer stderr() {
    return stderr;
  }

  /** Returns the beginning of what the process has written to stdout since its last newline. */
  String unterminatedLine() {
    return stdoutLines.unterminatedLine();
  }

  /** Queues a line, which includes its newline, and returns how many bytes wait for stdin. */
  long write(byte[] line) {
    stdinQueue.add(line);
    return unwrittenBytes.addAndGet(line.length);
  }

  private void feedStdin(OutputStream pipe) {
    try (OutputStream out = new BufferedOutputStream(pipe)) {
      for (byte[] line = stdinQueue.take(); line.length > 0; line = stdinQueue.take()) {
        out.write(line);
        if (stdinQueue.isEmpty()) {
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

  /** Sends a signal, such as {@code STOP}, to the process and its descendants. */
  void signal(String name) {
    afterEarlierSignals(started -> send(name, withDescendants(started).toList()));
  }

  private static void send(String signal, List<ProcessHandle> receivers) {
    StringBuilder kill = new StringBuilder("kill -" + signal);
    receivers.forEach(handle -> kill.append(' ').append(handle.pid()));
    try {
      new ProcessBuilder("/bin/sh", "-c", kill.toString()).start().waitFor();
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Makes a Go program write the stacks of its goroutines and exit. Later signals wait for that. A
   * program in another language receives no signal, because SIGQUIT would make it dump core.
   */
  void requestThreadDump() {
    afterEarlierSignals(
        started -> {
          // A script or "go run" may have started the node, so only the innermost process counts.
          List<ProcessHandle> programs =
              withDescendants(started)
                  .filter(handle -> handle.children().findAny().isEmpty())
                  .filter(ChildProcess::isGoProgram)
                  .toList();
          if (programs.size() == 1) {
            send("QUIT", programs);
            isDumpComplete = awaitEndOfStderr();
          }
        });
  }

  private static boolean isGoProgram(ProcessHandle process) {
    return process.info().command().map(Path::of).filter(GoExecutable::isGoExecutable).isPresent();
  }

  private boolean awaitEndOfStderr() {
    try {
      return stderrEnded.await(THREAD_DUMP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Returns the stacks that {@link #requestThreadDump} has obtained. The process must be killed.
   */
  Optional<ThreadDump> threadDump() {
    lastSignal.handle((sent, failure) -> sent).join();
    return isDumpComplete ? goroutineDump.result() : Optional.empty();
  }

  void kill() {
    afterEarlierSignals(
        started -> {
          stdinQueue.add(END_OF_INPUT);
          // Process.destroyForcibly would block on closing the pipes; the handles' method does not.
          withDescendants(started).toList().forEach(ProcessHandle::destroyForcibly);
        });
  }

  private void afterEarlierSignals(Consumer<Process> signal) {
    lastSignal =
        lastSignal.handleAsync(
            (previous, failure) -> {
              signal.accept(process.join());
              return null;
            },
            task -> daemonThread(nodeId + " signal", task).start());
  }

  private static Stream<ProcessHandle> withDescendants(Process process) {
    return Stream.concat(process.descendants(), Stream.of(process.toHandle()));
  }

  /** Waits until the process has exited or has failed to start, but at most 5 s. */
  void awaitExit() {
    process
        .thenCompose(Process::onExit)
        .orTimeout(5, TimeUnit.SECONDS)
        .handle((exited, failure) -> exited)
        .join();
  }

  /** Returns the exit status, or nothing if the process has not exited. */
  Optional<Integer> exitStatus() {
    return Optional.ofNullable(process.getNow(null))
        .filter(started -> !started.isAlive())
        .map(Process::exitValue);
  }
}
