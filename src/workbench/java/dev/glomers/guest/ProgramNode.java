package dev.glomers.guest;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.Violation;
import dev.glomers.simulation.world.World;
import dev.glomers.workload.evidence.LineDefect;
import dev.glomers.workload.evidence.ProtocolViolation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node that exchanges lines of JSON on stdin and stdout. This class applies Maelstrom's rules to
 * those lines and to {@code init}. A subclass runs the program: it implements the abstract methods
 * below, and passes each line of the program's stdout to {@link #handleStdoutLine}.
 */
public abstract class ProgramNode extends ServerNode {
  /** How long the frames of a stack trace may take to follow the error that they belong to. */
  private static final Duration STACK_TRACE_DELAY = Duration.ofMillis(100);

  /** The number of errors on stderr that all nodes of a run add to the trace together. */
  private static final int MAX_ERRORS_OF_RUN = 5000;

  private final Duration initTimeout;

  private long errorCount;

  private int startCount;

  /** Whether the test no longer waits for the latest incarnation's reply to {@code init}. */
  protected boolean ready;

  /** Whether the latest incarnation has written a line to stdout. */
  private boolean hasWritten;

  /** Whether the node was paused since the timer for {@code init} last started. */
  private boolean pausedDuringInit;

  protected ProgramNode(String id, World world, Duration initTimeout) {
    super(id, world);
    this.initTimeout = initTimeout;
  }

  /** Starts the program of a new incarnation. */
  protected abstract void startProgram();

  /** Pauses the program, as SIGSTOP does. */
  protected abstract void pauseProgram();

  /** Passes the line of a packet, which includes its newline, to the program's stdin. */
  protected abstract void writeToStdin(Packet packet, byte[] line);

  /** Returns the beginning of what the program has written to stdout since its last newline. */
  protected abstract String unterminatedLine();

  /** Returns the lines of the program's stderr that best explain a failure. */
  protected abstract List<String> lastStderrLines();

  /** Returns whether the program has used a processor just before its deadline for {@code init}. */
  protected boolean isComputing() {
    return false;
  }

  /** Returns the number of incarnations so far, which identifies the latest one. */
  protected final int startCount() {
    return startCount;
  }

  @Override
  protected final void onStart() {
    startCount++;
    ready = false;
    hasWritten = false;
    startProgram();
    if (!mayMissInit()) {
      startInitTimer(startCount);
    }
  }

  @Override
  protected final Duration initTimeout() {
    return initTimeout;
  }

  @Override
  protected final void onPause() {
    pausedDuringInit = true;
    pauseProgram();
  }

  /** Ends the run if {@code init} gets no reply in time. A pause restarts the timer. */
  private void startInitTimer(int incarnation) {
    pausedDuringInit = false;
    world
        .clock()
        .after(
            initTimeout.toNanos(),
            () -> {
              if (incarnation == startCount && isAlive() && !ready) {
                if (pausedDuringInit || isPaused()) {
                  startInitTimer(incarnation);
                } else {
                  abortRun(describeInitTimeout(isComputing()));
                }
              }
            });
  }

  /** Reports a restart that has missed {@code init}, and has never shown a sign of life. */
  @Override
  public final void onOperationsEnded() {
    if (isAlive() && !isPaused() && ready && !hasWritten) {
      world.protocolMonitor().report(describeInitTimeout(/* isComputing= */ false));
    }
  }

  private ProtocolViolation describeInitTimeout(boolean isComputing) {
    return new ProtocolViolation.InitTimedOut(
        id(), initTimeout.toSeconds(), unterminatedLine(), isComputing, lastStderrLines());
  }

  @Override
  protected final void onInitCompleted(@Nullable Throwable failure) {
    if (failure == null) {
      ready = true;
    } else {
      // An exception thrown here would be swallowed by the future of the reply.
      world.clock().post(() -> onSetUpFailed("init", failure));
    }
  }

  @Override
  public final void onSetUpFailed(String request, Throwable failure) {
    abortRun(new ProtocolViolation.SetUpFailed(id(), request, failure, lastStderrLines()));
  }

  @Override
  public final boolean isReady() {
    return ready || !isAlive() || isPaused();
  }

  @SuppressWarnings("DoNotCallSuggester") // Throwing is the purpose of this method.
  protected final void abortRun(ProtocolViolation violation) {
    throw new Violation(violation);
  }

  /** Writes a message to stdin. As in Maelstrom, a restart gets requests before its init_ok. */
  @Override
  public final void receive(Packet packet) {
    boolean takesRequests = ready || (mayMissInit() && (hasWritten || !hasLenientRestarts()));
    if (!takesRequests && packet.involvesClient() && !"init".equals(packet.message().type())) {
      return;
    }
    world.delivered(packet);
    String line = new String(packet.line(), StandardCharsets.UTF_8);
    // Maelstrom adds the field "id" to the envelope of each message.
    String withId = "{\"id\":" + packet.id() + "," + line.substring(1) + "\n";
    writeToStdin(packet, withId.getBytes(StandardCharsets.UTF_8));
  }

  /** Sends the message in a line of stdout, or reports why the line is not a message. */
  protected final void handleStdoutLine(StdoutLine line) {
    hasWritten = true;
    LineDefect defect = line.defect();
    if (defect != null) {
      ProtocolViolation invalid =
          new ProtocolViolation.InvalidLine(id(), defect, Quotes.abbreviate(line.text()));
      if (defect.kind() == LineDefect.Kind.TOO_LONG) {
        // The limit is ours. The run ends here, because we cannot tell how Maelstrom would go on.
        abortRun(invalid);
      }
      silence(invalid);
      return;
    }
    if (!line.trailingText().isEmpty()) {
      ProtocolViolation ignored =
          new ProtocolViolation.TextAfterMessage(id(), Quotes.abbreviate(line.trailingText()));
      world.protocolMonitor().report(ignored);
    }
    String message =
        "{\"src\":"
            + Json.of(line.src())
            + ",\"dest\":"
            + Json.of(line.dest())
            + ",\"body\":"
            + line.body()
            + "}\n";
    byte[] utf8 = message.getBytes(StandardCharsets.UTF_8);
    send(line.src(), line.dest(), utf8, utf8.length);
  }

  /** Adds an exception or a panic on stderr to the trace, once its stack trace has followed. */
  protected final void traceError(StderrErrors.Report error) {
    if (++errorCount * world.nodeIds().size() > MAX_ERRORS_OF_RUN) {
      return;
    }
    long timeNanos = world.nowNanos();
    world
        .clock()
        .after(
            STACK_TRACE_DELAY.toNanos(),
            () -> world.trace().raised(timeNanos, id(), error.headline(), error.frames()));
  }
}
