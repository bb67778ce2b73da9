package dev.glomers.processes;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A process and the threads at its pipes. Only these threads wait for the process, so it can hold
 * up nothing else.
 */
final class Child {
  private static final byte[] END = {};

  /** How long a process's last lines may take to arrive after its end. */
  private static final Duration LAST_WORDS = Duration.ofMillis(100);

  /** How long a process may take to end once it has closed its stdout. */
  private static final Duration GOODBYE = Duration.ofSeconds(1);

  /** Held while a process is started, so that none starts after the end. */
  private static final Object STARTING = new Object();

  private static boolean hooked;
  private static boolean over;

  private final String id;
  private final boolean loggingStderr;
  private final Executor world;
  private final Listener listener;
  private final CompletableFuture<Process> process = new CompletableFuture<>();
  private final BlockingQueue<byte[]> stdin = new LinkedBlockingQueue<>();
  private final AtomicLong waiting = new AtomicLong();
  private final ByteArrayOutputStream unended = new ByteArrayOutputStream();
  final Stderr stderr = new Stderr();

  /** Sending a signal takes time; each is sent after the one before. */
  private CompletableFuture<?> signalled = process;

  /** How many more lines, or parts of 128 KiB, may wait for the world's thread. */
  private final Semaphore room = new Semaphore(1000);

  /** Is called on the world's thread when a process does something. */
  interface Listener {
    void said(Child who, NodeLine line);

    /** It has ended, or only closed its stdout; once this settles, its exit status tells. */
    void left(Child who, Duration settling);
  }

  /** Starts a process once its predecessor has ended; the world's thread throws a failure. */
  Child(
      String id,
      ProcessBuilder command,
      boolean loggingStderr,
      @Nullable Child predecessor,
      Executor world,
      Listener listener) {
    this.id = id;
    this.loggingStderr = loggingStderr;
    this.world = world;
    this.listener = listener;
    thread(id + " stdin", () -> run(command, predecessor)).start();
  }

  private void run(ProcessBuilder command, @Nullable Child predecessor) {
    if (predecessor != null) {
      predecessor.await();
    }
    try {
      Process started = start(command);
      thread(
              id + " stderr",
              () -> read(started.getErrorStream(), new ByteArrayOutputStream(), this::logged))
          .start();
      thread(id + " stdout", () -> read(started.getInputStream())).start();
      started.onExit().thenRun(() -> world.execute(() -> listener.left(this, LAST_WORDS)));
      process.complete(started);
      write(started.getOutputStream());
    } catch (IOException e) {
      process.cancel(false);
      world.execute(
          () -> {
            throw new UncheckedIOException(e);
          });
    }
  }

  private static Process start(ProcessBuilder command) throws IOException {
    synchronized (STARTING) {
      if (over) {
        throw new IOException("the end has come");
      }
      if (!hooked) {
        hooked = true;
        Runtime.getRuntime().addShutdownHook(new Thread(Child::killAll));
      }
      return command.start();
    }
  }

  private static void killAll() {
    synchronized (STARTING) {
      over = true;
      ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }
  }

  private static Thread thread(String name, Runnable body) {
    Thread thread = new Thread(body, name);
    thread.setDaemon(true);
    return thread;
  }

  private void read(InputStream stdout) {
    read(
        stdout,
        unended,
        line -> {
          NodeLine read =
              unended.size() > NodeLine.MAX_BYTES ? NodeLine.tooLong(line) : NodeLine.of(line);
          int weight = 1 + (line.length() >> 17);
          room.acquireUninterruptibly(weight);
          world.execute(
              () -> {
                room.release(weight);
                listener.said(this, read);
              });
        });
    world.execute(() -> listener.left(this, GOODBYE));
  }

  /** Passes on each line without its end, cut off if it is too long, until the pipe is closed. */
  private static void read(InputStream pipe, ByteArrayOutputStream line, Consumer<String> lines) {
    byte[] block = new byte[8192];
    try (pipe) {
      for (int count = pipe.read(block); count >= 0; count = pipe.read(block)) {
        int start = 0;
        for (int i = 0; i < count; i++) {
          if (block[i] == '\n') {
            append(line, block, start, i);
            lines.accept(line.toString(StandardCharsets.UTF_8));
            line.reset();
            start = i + 1;
          }
        }
        append(line, block, start, count);
      }
      if (line.size() > 0) {
        lines.accept(line.toString(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      // Its end, too
    }
  }

  /** Keeps at most one byte beyond the limit, which shows that the line is too long. */
  private static void append(ByteArrayOutputStream line, byte[] block, int from, int to) {
    line.write(block, from, Math.min(to - from, NodeLine.MAX_BYTES + 1 - line.size()));
  }

  private void logged(String line) {
    if (loggingStderr) {
      System.err.println(id + ": " + line);
    }
    stderr.add(line);
  }

  /** What it has written to stdout since the last line end. */
  String unendedLine() {
    return NodeLine.shown(unended.toString(StandardCharsets.UTF_8));
  }

  /** Sends a line, with its line end; returns how many bytes the process has not read yet. */
  long write(byte[] line) {
    stdin.add(line);
    return waiting.addAndGet(line.length);
  }

  private void write(OutputStream pipe) {
    try (OutputStream out = new BufferedOutputStream(pipe)) {
      for (byte[] line = stdin.take(); line != END; line = stdin.take()) {
        out.write(line);
        if (stdin.isEmpty()) {
          out.flush();
        }
        waiting.addAndGet(-line.length);
      }
    } catch (IOException e) {
      // The process has ended or closed its stdin, so nothing reads the line.
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Sends a signal, such as {@code STOP}, to the process and its descendants. */
  void signal(String name) {
    inTurn(
        started -> {
          StringBuilder kill = new StringBuilder("kill -" + name);
          family(started).forEach(one -> kill.append(' ').append(one.pid()));
          try {
            new ProcessBuilder("/bin/sh", "-c", kill.toString()).start().waitFor();
          } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
          }
        });
  }

  void kill() {
    stdin.add(END);
    // Not the process's own method, which would wait for the pipes
    inTurn(started -> family(started).toList().forEach(ProcessHandle::destroyForcibly));
  }

  private void inTurn(Consumer<Process> signal) {
    signalled =
        signalled.handleAsync(
            (done, failure) -> process.thenAccept(signal),
            task -> thread(id + " signal", task).start());
  }

  private static Stream<ProcessHandle> family(Process process) {
    return Stream.concat(process.descendants(), Stream.of(process.toHandle()));
  }

  void await() {
    process.thenCompose(Process::onExit).orTimeout(5, TimeUnit.SECONDS).handle((p, e) -> p).join();
  }

  Optional<Integer> exitStatus() {
    return Optional.ofNullable(process.getNow(null))
        .filter(started -> !started.isAlive())
        .map(Process::exitValue);
  }
}
