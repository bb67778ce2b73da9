package dev.glomers.simulation.world;

import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.network.Network.ClosedClient;
import dev.glomers.simulation.network.Packet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node of a world, running or between two lives: an object of ours, or a process. */
public abstract class ServerNode {
  /** The upper bound of {@link #startUpNanos}. */
  public static final long LONGEST_START_NANOS = 1_000_000_000;

  private final String id;
  protected final World world;
  final List<Long> killsNanos = new ArrayList<>();
  private boolean alive;
  private boolean paused;

  protected ServerNode(String id, World world) {
    this.id = id;
    this.world = world;
  }

  public abstract void receive(Packet packet);

  /** Begins a life, with empty memory. */
  protected abstract void begin();

  /** Ends the life at once, if there is one. */
  protected abstract void end();

  /** Stops, as by SIGSTOP. */
  protected abstract void halt();

  /** Resumes after {@link #halt}. */
  protected abstract void proceed();

  /**
   * The {@code init} of the present life has failed, or has succeeded if {@code failure} is null.
   */
  protected void initialised(@Nullable Throwable failure) {}

  /** The node has not answered the set-up request correctly. */
  public void refusedSetUp(String request, Throwable failure) {}

  /** How long it takes to start; {@code init} cannot be sent before. */
  long startUpNanos() {
    return 0;
  }

  /** Whether the node is lost for good, because its journal is damaged. */
  public boolean isLost() {
    return false;
  }

  /** Whether it has answered {@code init}, if it runs. */
  protected boolean isReady() {
    return true;
  }

  /** Waits until {@link #end} has taken effect. */
  protected void awaitEnd() {}

  /** The challenge that runs here, or ran last; an empty one if it is not visible from here. */
  Challenge challenge() {
    return (cluster, on) -> {};
  }

  /** Sets how far the node's clock is ahead of the true time; negative if it is behind. */
  public void skew(Duration ahead) {
    throw new UnsupportedOperationException("the clock of " + id);
  }

  /** Whether a kill loses nothing that the node has acknowledged. */
  boolean isLasting() {
    return false;
  }

  /** Starts the process, with empty memory, and sends it {@code init} once it is up. */
  public final void start() {
    startProcess();
    int life = killsNanos.size();
    world.clock.after(
        startUpNanos(),
        () -> {
          if (alive) {
            sendInit(life);
          }
        });
  }

  record Init(String nodeId, List<String> nodeIds) {}

  private void sendInit(int life) {
    // The node itself decides what takes too long.
    ClientConnection client = connect(-1, Duration.ofDays(1));
    client
        .call(new Init(id, world.ids), "init_ok", reply -> reply)
        .whenComplete(
            (ok, failure) -> {
              client.close();
              if (life == killsNanos.size()) {
                initialised(failure);
              }
            });
  }

  /** Starts the process, with empty memory; {@code init} comes from elsewhere. */
  public final void startProcess() {
    world.silenced.remove(id);
    begin();
    alive = true;
    world.invariants.born(id);
    world.network.connect(id, this::receive);
    changed("started");
  }

  private void changed(String how) {
    world.trace.changed(nowNanos(), id, how);
  }

  /** A client of this node for a new process; it waits so long for a reply. */
  public final ClientConnection connect(int process, Duration timeout) {
    return new ClientConnection(world, process, id, this::challenge, timeout);
  }

  /** Ends the process at once. Its memory and the messages in flight to it are lost. */
  public final void kill() {
    world.network.disconnect(id);
    alive = false;
    paused = false;
    killsNanos.add(nowNanos());
    end();
    world.invariants.died(id);
    changed("killed");
  }

  public final boolean isAlive() {
    return alive;
  }

  /** Stops the process: it does nothing, and messages to it and its timers wait. */
  public final void pause() {
    paused = true;
    halt();
    changed("paused");
  }

  public final boolean isPaused() {
    return paused;
  }

  public final void resume() {
    paused = false;
    changed("resumed");
    proceed();
  }

  public final String id() {
    return id;
  }

  /** Nanoseconds since the start of the run. */
  protected final long nowNanos() {
    return world.clock.nowNanos();
  }

  /**
   * Sends a line that ends with a line end. The bytes are copied.
   *
   * @param src the node itself, or whoever it claims to be
   */
  protected final void send(String src, String dest, byte[] line, int length) {
    boolean reachable = world.network.isKnown(dest);
    ClosedClient closed = reachable ? null : world.network.whyClosed(dest);
    if (closed != null) {
      silence(
          closed.timedOut()
              ? new ProtocolViolation.LateReply(id, dest, closed.timeoutMillis())
              : new ProtocolViolation.SecondReply(id, dest, closed.lastRequestType()));
    } else if (!src.equals(id) && !world.network.isKnown(src)) {
      silence(new ProtocolViolation.UnknownSource(id, src));
    } else if (!reachable) {
      silence(new ProtocolViolation.UnknownDestination(id, dest));
    }
    if (!world.silenced.contains(id)) {
      world.network.send(src, dest, line, length);
    }
  }

  /**
   * From now on this life is not heard: after such a line Maelstrom's thread that reads a node's
   * output takes no more of it.
   */
  protected final void silence(ProtocolViolation violation) {
    world.silence(violation, isReady());
  }
}
