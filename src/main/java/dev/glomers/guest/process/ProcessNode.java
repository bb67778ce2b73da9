package dev.glomers.guest.process;

import dev.glomers.guest.ProgramNode;
import dev.glomers.guest.StderrErrors;
import dev.glomers.guest.StderrTail;
import dev.glomers.guest.StdoutLine;
import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A node that runs as an operating-system process. Each incarnation is a new process. */
final class ProcessNode extends ProgramNode implements ChildProcess.Listener {
  /** If more bytes than this wait for stdin, the process counts as not reading it. */
  private final long maxUnreadBytes = Runtime.getRuntime().maxMemory() / 8;

  private final ProcessBuilder command;
  private final boolean echoStderr;
  private final StderrFilter stderrFilter;
  private final StderrTail stderrTail;

  /** The latest incarnation; null before the first start. */
  private @Nullable ChildProcess child;

  ProcessNode(
      String id,
      World world,
      ProcessBuilder command,
      boolean echoStderr,
      StderrFilter stderrFilter,
      Duration initTimeout) {
    super(id, world, initTimeout);
    this.command = command;
    this.echoStderr = echoStderr;
    this.stderrFilter = stderrFilter;
    stderrTail = new StderrTail(id, world);
  }

  @Override
  protected void startProgram() {
    child =
        new ChildProcess(
            id(), command, echoStderr, stderrFilter, stderrTail, child, world.clock::post, this);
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
                                id(),
                                status,
                                incarnation.stderr().explainExit(),
                                incarnation.stderr().linesOfPanic())),
                    () -> silence(new ProtocolViolation.ClosedStdout(id(), lastStderrLines())));
          }
        });
  }

  @Override
  public void onError(StderrErrors.Report error) {
    traceError(error);
  }

  @Override
  public void onLine(ChildProcess incarnation, StdoutLine line) {
    if (isCurrent(incarnation)) {
      handleStdoutLine(line);
    }
  }

  private boolean isCurrent(ChildProcess incarnation) {
    return incarnation.equals(child) && isAlive();
  }

  @Override
  protected void writeToStdin(Packet packet, byte[] line) {
    if (Objects.requireNonNull(child).write(line) > maxUnreadBytes) {
      abortRun(new ProtocolViolation.NotReadingStdin(id(), maxUnreadBytes, lastStderrLines()));
    }
  }

  @Override
  protected String unterminatedLine() {
    return Objects.requireNonNull(child).unterminatedLine();
  }

  @Override
  protected List<String> lastStderrLines() {
    return child == null ? List.of() : child.stderr().lastLines();
  }

  @Override
  protected void suspendProgram() {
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
      stderrTail.report();
    }
  }
}
