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

/** A node that is a process: a new one after each kill. */
final class ProcessNode extends ServerNode implements Child.Listener {
  /** The most bytes that may wait for a process that does not read. */
  private final long mostWaiting = Runtime.getRuntime().maxMemory() / 8;

  private final ProcessBuilder command;
  private final boolean loggingStderr;
  private final Duration patience;
  private @Nullable Child child;
  private boolean ready;
  private boolean pausedDuringInit;

  ProcessNode(
      String id, World world, ProcessBuilder command, boolean loggingStderr, Duration patience) {
    super(id, world);
    this.command = command;
    this.loggingStderr = loggingStderr;
    this.patience = patience;
  }

  @Override
  protected void begin() {
    child = new Child(id(), command, loggingStderr, child, world.clock::post, this);
    ready = false;
    expectInit(child);
  }

  @Override
  public void left(Child who, Duration settling) {
    world.clock.after(
        settling.toNanos(),
        () -> {
          if (isCurrent(who)) {
            who.exitStatus()
                .ifPresentOrElse(
                    status ->
                        violate(
                            new ProtocolViolation.Exited(id(), status, who.stderr.explainExit())),
                    () -> silence(new ProtocolViolation.ClosedStdout(id(), lastWords())));
          }
        });
  }

  private boolean isCurrent(Child one) {
    return one == child && isAlive();
  }

  private void expectInit(Child of) {
    pausedDuringInit = false;
    world.clock.after(
        patience.toNanos(),
        () -> {
          if (isCurrent(of) && !ready) {
            if (pausedDuringInit || isPaused()) {
              expectInit(of);
            } else {
              violate(
                  new ProtocolViolation.InitTimedOut(
                      id(), patience.toSeconds(), of.unendedLine(), lastWords()));
            }
          }
        });
  }

  @Override
  protected void initialised(@Nullable Throwable failure) {
    if (failure == null) {
      ready = true;
    } else {
      // Not thrown here, where the reply's future would catch it
      world.clock.post(() -> refusedSetUp("init", failure));
    }
  }

  @Override
  public void refusedSetUp(String request, Throwable failure) {
    violate(new ProtocolViolation.SetUpFailed(id(), request, failure, lastWords()));
  }

  @Override
  protected boolean isReady() {
    return ready || !isAlive() || isPaused();
  }

  @SuppressWarnings("DoNotCallSuggester") // It is there to end the run
  private void violate(ProtocolViolation violation) {
    throw new Violation(violation);
  }

  private List<String> lastWords() {
    return child == null ? List.of() : child.stderr.lastLines();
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
  protected void awaitEnd() {
    if (child != null) {
      child.await();
    }
  }

  /** Clients do not reach a process before it has answered {@code init}, as in Maelstrom. */
  @Override
  public void receive(Packet packet) {
    if (!ready && packet.involvesClient() && !"init".equals(packet.message().type())) {
      return;
    }
    world.delivered(packet);
    String line = new String(packet.line(), StandardCharsets.UTF_8);
    String numbered = "{\"id\":" + packet.id() + "," + line.substring(1) + "\n";
    if (Objects.requireNonNull(child).write(numbered.getBytes(StandardCharsets.UTF_8))
        > mostWaiting) {
      violate(new ProtocolViolation.NotReadingStdin(id(), mostWaiting, lastWords()));
    }
  }

  @Override
  public void said(Child who, NodeLine line) {
    if (!isCurrent(who)) {
      return;
    }
    LineDefect defect = line.problem();
    if (defect != null) {
      ProtocolViolation invalid =
          new ProtocolViolation.InvalidLine(id(), defect, NodeLine.shown(line.text()));
      if (defect.kind() == LineDefect.Kind.TOO_LONG) {
        // The limit is ours. The run ends here, because we cannot tell how Maelstrom would go on.
        violate(invalid);
      }
      silence(invalid);
      return;
    }
    if (!line.rest().isEmpty()) {
      ProtocolViolation ignored =
          new ProtocolViolation.TextAfterMessage(id(), NodeLine.shown(line.rest()));
      world.remarks.add(ignored.kind(), ignored);
    }
    String message =
        "{\"src\":%s,\"dest\":%s,\"body\":%s}\n"
            .formatted(Json.of(line.src()), Json.of(line.dest()), line.body());
    byte[] utf8 = message.getBytes(StandardCharsets.UTF_8);
    send(line.src(), line.dest(), utf8, utf8.length);
  }
}
