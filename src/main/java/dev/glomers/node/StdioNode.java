package dev.glomers.node;

import dev.glomers.protocol.wire.Codec;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.host.Messenger;
import dev.glomers.runtime.host.Node;
import dev.glomers.support.error.InvalidSettingException;
import dev.glomers.support.error.UserError;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of a real node, which runs the configured challenge on stdin and stdout. The main
 * method calls {@link #startReadingStdin} before it starts Quarkus, and {@link #run} afterward.
 */
@Singleton
public final class StdioNode {
  /** The inbox is static because reading stdin begins before Quarkus creates this bean. */
  private static @Nullable Inbox inbox;

  /** The stream for the node's messages. A {@code @QuarkusTest} runs no node, and discards them. */
  private static OutputStream output = OutputStream.nullOutputStream();

  private final NodeConfig config;
  private final Instance<Challenge> challenges;
  private final Messenger messenger;
  private final RealScheduler scheduler;
  private final LineWriter writer;
  private final DataDirectory dataDirectory;

  @Inject
  StdioNode(
      NodeConfig config,
      @Any Instance<Challenge> challenges,
      Messenger messenger,
      RealScheduler scheduler,
      LineWriter writer,
      DataDirectory dataDirectory) {
    this.config = config;
    this.challenges = challenges;
    this.messenger = messenger;
    this.scheduler = scheduler;
    this.writer = writer;
    this.dataDirectory = dataDirectory;
  }

  /**
   * Reserves stdout for messages and starts the thread that reads stdin. That thread runs on a
   * second core while Quarkus starts, so {@code init} is already queued when {@link #run} is
   * called.
   */
  public static void startReadingStdin() {
    startReading(new FileInputStream(FileDescriptor.in), new FileOutputStream(FileDescriptor.out));
  }

  /** Starts like {@link #startReadingStdin}, for a node that uses other streams. */
  public static void startReading(InputStream in, OutputStream out) {
    output = out;
    // Stdout must carry only messages, so anything that other code prints or logs goes to stderr.
    System.setOut(System.err);
    LineReader reader = new LineReader(in, Codec.MAX_LINE_BYTES);
    Inbox newInbox =
        new Inbox(reader, System.err::println, System::nanoTime, StdioNode::processStartNanos);
    inbox = newInbox;
    EventLoop.startDaemon("reader", newInbox::readUntilEnd);
  }

  /**
   * Returns when this process or its launcher was created, on the {@link System#nanoTime} scale.
   */
  private static long processStartNanos() {
    Instant start = Harness.launchedProcess().info().startInstant().orElse(Instant.now());
    Duration age = Duration.between(start, Instant.now());
    return System.nanoTime() - age.toNanos();
  }

  /** Runs the node on the calling thread until stdin ends or stdout is closed. */
  public void run() {
    Instance<Challenge> selected = challenges.select(NamedLiteral.of(config.challenge()));
    if (!selected.isResolvable() && config.solution().equals("textbook")) {
      throw new UserError("--solution: this part has no textbook solution");
    }
    if (!selected.isResolvable()) {
      throw new InvalidSettingException(
          config.solution().equals("tuned") ? "glomers.challenge" : "glomers.solution",
          "no challenge %s; a challenge needs @Singleton and @Named".formatted(config.challenge()));
    }
    // The node logs to stderr, which Maelstrom saves in one file per node.
    Node node = new Node(selected.get(), messenger, System.err::println);
    new EventLoop(
            node,
            scheduler,
            inbox(),
            writer,
            System.err::println,
            start -> dataDirectory.onInit(start, new Disk()))
        .run(config.drainTimeout());
  }

  /**
   * Returns a stream that writes to the node's output. The output may be chosen later, because a
   * native build creates the beans that observe the container's initialization, and their
   * dependencies, before the program runs.
   */
  static OutputStream output() {
    return new OutputStream() {
      @Override
      public void write(int oneByte) throws IOException {
        output.write(oneByte);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        output.write(bytes, offset, length);
      }

      @Override
      public void flush() throws IOException {
        output.flush();
      }
    };
  }

  private static Inbox inbox() {
    return Objects.requireNonNull(inbox, "the node has not started to read stdin");
  }
}
