package dev.glomers.processes;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.Violation;
import dev.glomers.simulation.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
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
                            "ended",
                            "ended by itself with exit status " + status,
                            who.stderr.reason()),
                    () -> silence("closed-stdout", "closed its stdout", lastWords()));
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
              String unended = of.unendedLine();
              String wrote =
                  unended.isEmpty() ? "" : "; it wrote this without a newline: " + unended;
              violate(
                  "no-init", "has not answered init within " + patience.toSeconds() + " s" + wrote);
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
      world.clock.post(() -> violate("no-init", "has not accepted init: " + failure.getMessage()));
    }
  }

  @Override
  public void refusedSetUp(String request, Throwable failure) {
    violate("no-set-up", "has not accepted " + request + ": " + failure.getMessage());
  }

  @Override
  protected boolean isReady() {
    return ready || !isAlive() || isPaused();
  }

  private void violate(String kind, String words) {
    violate(kind, words, lastWords());
  }

  @SuppressWarnings("DoNotCallSuggester") // It is there to end the run
  private void violate(String kind, String words, String stderr) {
    throw new Violation(new Anomaly(kind, id() + " " + words + stderr));
  }

  private String lastWords() {
    return child == null ? "" : child.stderr.toString();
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
      violate("deaf", "does not read its stdin: " + mostWaiting + " bytes wait there");
    }
  }

  @Override
  public void said(Child who, NodeLine line) {
    if (!isCurrent(who)) {
      return;
    }
    if (line.isTooLong()) {
      // The limit is ours. The run ends here, because we cannot tell how Maelstrom would go on.
      violate(
          "not-a-message",
          "wrote a line that is " + line.problem(),
          "\n    the line: " + NodeLine.shown(line.text()));
    } else if (line.problem() != null) {
      silence(
          "not-a-message",
          "wrote a line that is not a message (" + line.problem() + ")",
          "\n    the line: " + NodeLine.shown(line.text()));
      return;
    }
    if (!line.rest().isEmpty()) {
      world.remarks.add(
          "ignored-text",
          () ->
              "%s wrote more than one message on a line; Maelstrom reads the first, and not this: %s"
                  .formatted(id(), NodeLine.shown(line.rest())));
    }
    String message =
        "{\"src\":%s,\"dest\":%s,\"body\":%s}\n"
            .formatted(Json.of(line.src()), Json.of(line.dest()), line.body());
    byte[] utf8 = message.getBytes(StandardCharsets.UTF_8);
    send(line.src(), line.dest(), utf8, utf8.length);
  }
}
