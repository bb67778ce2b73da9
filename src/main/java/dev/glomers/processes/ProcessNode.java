package dev.glomers.processes;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.evidence.LineDefect;
import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.Violation;
import dev.glomers.simulation.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A node that runs as an operating-system process. Each incarnation is a new process. */
final class ProcessNode extends ServerNode implements ChildProcess.Listener {
  /** How long the frames of a stack trace may take to follow the error that they belong to. */
  private static final Duration STACK_TRACE_DELAY = Duration.ofMillis(100);

  /** If more bytes than this wait for stdin, the process counts as not reading it. */
  private final long maxUnreadBytes = Runtime.getRuntime().maxMemory() / 8;

  private final ProcessBuilder command;
  private final boolean echoStderr;
  private final StderrFilter stderrFilter;
  private final Duration initTimeout;

  /** The latest incarnation; null before the first start. */
  private @Nullable ChildProcess child;

  /** Whether the latest incarnation has replied to {@code init}. */
  private boolean ready;

  /** Whether the node was paused since the timer for {@code init} last started. */
  private boolean pausedDuringInit;

  ProcessNode(
      String id,
      World world,
      ProcessBuilder command,
      boolean echoStderr,
      StderrFilter stderrFilter,
      Duration initTimeout) {
    super(id, world);
    this.command = command;
    this.echoStderr = echoStderr;
    this.stderrFilter = stderrFilter;
    this.initTimeout = initTimeout;
  }

  @Override
  protected void begin() {
    child =
        new ChildProcess(id(), command, echoStderr, stderrFilter, child, world.clock::post, this);
    ready = false;
    startInitTimer(child);
  }

  @Override
  public void onPossibleExit(ChildProcess incarnation, Duration gracePeriod) {
    world.clock.after(
        gracePeriod.toNanos(),
        () -> {
          if (isCurrent(incarnation)) {
            incarnation
                .exitStatus()
                .ifPresentOrElse(
                    status ->
                        abortRun(
                            new ProtocolViolation.Exited(
                                id(), status, incarnation.stderr().explainExit())),
                    () -> silence(new ProtocolViolation.ClosedStdout(id(), lastStderrLines())));
          }
        });
  }

  @Override
  public void onError(StderrErrors.Report error) {
    long timeNanos = world.nowNanos();
    world.clock.after(
        STACK_TRACE_DELAY.toNanos(),
        () -> world.trace().raised(timeNanos, id(), error.headline(), error.frames()));
  }

  private boolean isCurrent(ChildProcess incarnation) {
    return incarnation.equals(child) && isAlive();
  }

  /** Ends the run if {@code init} gets no reply in time. A pause restarts the timer. */
  private void startInitTimer(ChildProcess incarnation) {
    pausedDuringInit = false;
    world.clock.after(
        initTimeout.toNanos(),
        () -> {
          if (isCurrent(incarnation) && !ready) {
            if (pausedDuringInit || isPaused()) {
              startInitTimer(incarnation);
            } else {
              abortRun(
                  new ProtocolViolation.InitTimedOut(
                      id(),
                      initTimeout.toSeconds(),
                      incarnation.unterminatedLine(),
                      lastStderrLines()));
            }
          }
        });
  }

  @Override
  protected void initialised(@Nullable Throwable failure) {
    if (failure == null) {
      ready = true;
    } else {
      // An exception thrown here would be swallowed by the future of the reply.
      world.clock.post(() -> onSetUpFailed("init", failure));
    }
  }

  @Override
  public void onSetUpFailed(String request, Throwable failure) {
    abortRun(new ProtocolViolation.SetUpFailed(id(), request, failure, lastStderrLines()));
  }

  @Override
  protected boolean isReady() {
    return ready || !isAlive() || isPaused();
  }

  @SuppressWarnings("DoNotCallSuggester") // Throwing is the purpose of this method.
  private void abortRun(ProtocolViolation violation) {
    throw new Violation(violation);
  }

  private List<String> lastStderrLines() {
    return child == null ? List.of() : child.stderr().lastLines();
  }

  @Override
  protected void halt() {
    pausedDuringInit = true;
    Objects.requireNonNull(child).signal("STOP");
  }

  @Override
  protected void proceed() {
    Objects.requireNonNull(child).signal("CONT");
  }

  @Override
  protected void end() {
    if (child != null) {
      child.kill();
    }
  }

  @Override
  protected void requestThreadDump() {
    if (child != null && isAlive() && !isPaused()) {
      child.requestThreadDump();
    }
  }

  @Override
  protected void awaitEnd() {
    if (child != null) {
      child.awaitExit();
      child
          .threadDump()
          .ifPresent(dump -> world.trace().dumpedThreads(world.nowNanos(), id(), dump));
    }
  }

  /** Writes a message to stdin. As in Maelstrom, clients' requests before init_ok are lost. */
  @Override
  public void receive(Packet packet) {
    if (!ready && packet.involvesClient() && !"init".equals(packet.message().type())) {
      return;
    }
    world.delivered(packet);
    String line = new String(packet.line(), StandardCharsets.UTF_8);
    // Maelstrom adds the field "id" to the envelope of each message.
    String withId = "{\"id\":" + packet.id() + "," + line.substring(1) + "\n";
    long unreadBytes = Objects.requireNonNull(child).write(withId.getBytes(StandardCharsets.UTF_8));
    if (unreadBytes > maxUnreadBytes) {
      abortRun(new ProtocolViolation.NotReadingStdin(id(), maxUnreadBytes, lastStderrLines()));
    }
  }

  @Override
  public void onLine(ChildProcess incarnation, StdoutLine line) {
    if (!isCurrent(incarnation)) {
      return;
    }
    LineDefect defect = line.defect();
    if (defect != null) {
      ProtocolViolation invalid =
          new ProtocolViolation.InvalidLine(id(), defect, StdoutLine.abbreviate(line.text()));
      if (defect.kind() == LineDefect.Kind.TOO_LONG) {
        // The limit is ours. The run ends here, because we cannot tell how Maelstrom would go on.
        abortRun(invalid);
      }
      silence(invalid);
      return;
    }
    if (!line.trailingText().isEmpty()) {
      ProtocolViolation ignored =
          new ProtocolViolation.TextAfterMessage(id(), StdoutLine.abbreviate(line.trailingText()));
      world.protocolMonitor().report(ignored);
    }
    String message =
        "{\"src\":%s,\"dest\":%s,\"body\":%s}\n"
            .formatted(Json.of(line.src()), Json.of(line.dest()), line.body());
    byte[] utf8 = message.getBytes(StandardCharsets.UTF_8);
    send(line.src(), line.dest(), utf8, utf8.length);
  }
}
