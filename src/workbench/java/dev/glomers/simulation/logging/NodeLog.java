package dev.glomers.simulation.logging;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jboss.logmanager.MDC;
import org.jspecify.annotations.Nullable;

/**
 * The stderr of one incarnation of a simulated node. Many nodes take turns on one thread, so a line
 * belongs to the node whose code that thread is {@linkplain #run running}.
 */
public final class NodeLog {
  private static final ThreadLocal<@Nullable NodeLog> CURRENT = new ThreadLocal<>();

  private final Consumer<String> sink;
  private final Supplier<Instant> wallClock;

  /** The bytes that the node has printed since its last line break. */
  private final ByteArrayOutputStream unfinishedLine = new ByteArrayOutputStream();

  /** The node's mapped diagnostic context (MDC), which is kept here between the node's events. */
  private Map<String, Object> mdc = Map.of();

  /**
   * Creates an empty log.
   *
   * @param sink receives each line, without its line break
   * @param wallClock the node's simulated wall clock, which supplies the time of each log record
   */
  public NodeLog(Consumer<String> sink, Supplier<Instant> wallClock) {
    this.sink = sink;
    this.wallClock = wallClock;
  }

  /** Runs some of the node's code, and directs the calling thread's logging here meanwhile. */
  public void run(Runnable nodeCode) {
    NodeLog outer = CURRENT.get();
    CURRENT.set(this);
    Map<String, Object> outerMdc = replaceMdc(mdc);
    try {
      nodeCode.run();
    } finally {
      mdc = replaceMdc(outerMdc);
      CURRENT.set(outer);
      if (unfinishedLine.size() > 0) {
        finishLine();
      }
    }
  }

  /** Gives the thread's MDC new contents, and returns the previous contents. */
  private static Map<String, Object> replaceMdc(Map<String, Object> contents) {
    Map<String, Object> previous = Map.of();
    if (!MDC.isEmpty()) {
      previous = MDC.copyObject();
      MDC.clear();
    }
    if (!contents.isEmpty()) {
      contents.forEach(MDC::putObject);
    }
    return previous;
  }

  /** Returns the log of the node that the calling thread is running, or null if there is none. */
  public static @Nullable NodeLog current() {
    return CURRENT.get();
  }

  /** Adds UTF-8 text that the node has printed on {@code System.out} or {@code System.err}. */
  public void print(byte[] bytes, int offset, int length) {
    for (int i = offset; i < offset + length; i++) {
      if (bytes[i] == '\n') {
        finishLine();
      } else if (bytes[i] != '\r') {
        unfinishedLine.write(bytes[i]);
      }
    }
  }

  private void finishLine() {
    String line = new String(unfinishedLine.toByteArray(), UTF_8);
    unfinishedLine.reset();
    add(line);
  }

  Instant wallClock() {
    return wallClock.get();
  }

  /** Adds a complete line. */
  void add(String line) {
    // The sink may pass the line to a logger, which must not add it to this log again.
    NodeLog running = CURRENT.get();
    CURRENT.set(null);
    try {
      sink.accept(line);
    } finally {
      CURRENT.set(running);
    }
  }
}
