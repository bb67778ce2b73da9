package dev.glomers.node;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Messenger;
import dev.glomers.runtime.Node;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The node on stdin and stdout, running the challenge that the configuration names. */
@Singleton
public final class StdioNode {
  // Static, because reading begins before Quarkus creates the instance.
  private static @Nullable LineQueue stdin;

  private final NodeConfig config;
  private final Instance<Challenge> challenges;
  private final Messenger messenger;
  private final RealScheduler scheduler;
  private final LineWriter writer;

  @Inject
  StdioNode(
      NodeConfig config,
      @Any Instance<Challenge> challenges,
      Messenger messenger,
      RealScheduler scheduler,
      LineWriter writer) {
    this.config = config;
    this.challenges = challenges;
    this.messenger = messenger;
    this.scheduler = scheduler;
    this.writer = writer;
  }

  /**
   * Starts logging and reading on a second core while the container starts, which would spend a
   * good part of that on logging; {@code init} is decoded by then.
   */
  public static void open() {
    // stdout carries only messages, wherever other code would print or log
    System.setOut(System.err);
    // Quarkus sets this too, but perhaps later than logging needs it.
    System.setProperty("logging.initial-configurator.min-level", "WARNING");
    LineQueue lines =
        new LineQueue(
            new LineReader(new FileInputStream(FileDescriptor.in), 1 << 26),
            System.err::println,
            StdioNode::createdNanos);
    stdin = lines;
    EventLoop.start(
        "reader",
        () -> {
          Logger.getLogger(StdioNode.class);
          lines.read();
        });
  }

  private static long createdNanos() {
    Instant now = Instant.now();
    Instant created = ProcessHandle.current().info().startInstant().orElse(now);
    return System.nanoTime() - Duration.between(created, now).toNanos();
  }

  /** Runs until the input ends or the output is closed. */
  public void run() {
    Instance<Challenge> named = challenges.select(NamedLiteral.of(config.challenge()));
    if (!named.isResolvable()) {
      throw new NoSuchElementException("glomers.challenge: no challenge " + config.challenge());
    }
    // Maelstrom keeps each node's stderr in a file.
    Node node = new Node(named.get(), messenger, System.err::println);
    new EventLoop(node, scheduler, stdin(), writer, System.err::println, this::beginTest)
        .run(config.drainTimeout());
  }

  /**
   * Deletes the journal of an earlier test. This happens before the node answers init, because
   * Maelstrom may kill it at once after that. A directory that the user chose is left alone.
   */
  private void beginTest(String nodeId) {
    if (config.dataDir().isEmpty()) {
      TemporaryDirectories.ofSystem().deleteJournal(TemporaryDirectories.parentProcess(), nodeId);
    }
  }

  static LineQueue stdin() {
    return Objects.requireNonNull(stdin, "not opened");
  }
}
