package dev.glomers.simulation;

import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.world.Violation;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Kept only for programs written against release bb1b943. The base class for the nodes of a
 * deprecated {@link Platform}. The simulation never sees this object, but only its {@link
 * #delegate}.
 *
 * @deprecated Extend {@link dev.glomers.simulation.world.ServerNode}.
 */
@Deprecated
public class ServerNode {
  final dev.glomers.simulation.world.ServerNode delegate;
  private final dev.glomers.simulation.world.World world;
  private int killCount;

  protected ServerNode(String id, World world) {
    this.world = world.delegate;
    delegate = new Adapter(id, world.delegate);
  }

  /**
   * Wraps a simulated node. The simulation then calls that node directly, and never this object.
   */
  ServerNode(dev.glomers.simulation.world.ServerNode simulated, World world) {
    this.world = world.delegate;
    delegate = simulated;
  }

  /** Handles a packet that the network delivers to this node. */
  public void receive(Packet packet) {}

  /** Starts an incarnation (one run of the node's process), with empty memory. */
  protected void begin() {}

  /** Terminates the node's process immediately. */
  protected void end() {}

  /** Pauses the node, as SIGSTOP does. */
  protected void halt() {}

  /** Resumes the node after {@link #halt}. */
  protected void proceed() {}

  /** Called with the result of {@code init}; {@code failure} is null if the node accepted it. */
  protected void initialised(@Nullable Throwable failure) {}

  /** Called when a set-up request of the workload, such as {@code topology}, has failed. */
  protected void refusedSetUp(Throwable failure) {}

  /** Returns false while the simulation has to wait for this node's reply to {@code init}. */
  protected boolean isReady() {
    return true;
  }

  /**
   * Returns the last lines of the node's log. The simulation never calls this method; it remains so
   * that existing overrides compile.
   */
  protected String lastWords() {
    return "";
  }

  /** Releases the node's resources at the end of the run. */
  protected void close() {}

  /** Waits until {@link #close} has taken effect. */
  protected void awaitEnd() {}

  public final String id() {
    return delegate.id();
  }

  protected final boolean isAlive() {
    return delegate.isAlive();
  }

  protected final boolean isPaused() {
    return delegate.isPaused();
  }

  /** Returns the number of the current incarnation, which equals the number of kills so far. */
  protected final int life() {
    return killCount;
  }

  protected final long nowNanos() {
    return world.clock.nowNanos();
  }

  /** Runs an action on the simulation's thread. Any thread may call this method. */
  protected final void post(Runnable action) {
    world.clock.post(action);
  }

  protected final void after(Duration delay, Runnable action) {
    world.clock.after(delay.toNanos(), action);
  }

  /** Sends the first {@code length} bytes of {@code line}: a JSON message followed by a newline. */
  protected final void send(String dest, byte[] line, int length) {
    passOn(id(), dest, line, length);
  }

  /**
   * Sends a message as {@link #send} does, but with {@code src} as its sender instead of this node.
   */
  protected final void passOn(String src, String dest, byte[] line, int length) {
    world.network().send(src, dest, Arrays.copyOf(line, length - 1));
  }

  /** Returns whether a node, service or client has this ID, or had it earlier in the run. */
  protected final boolean isKnown(String dest) {
    return world.network().isKnown(dest) || world.network().closedClient(dest) != null;
  }

  protected final void log(String line) {
    world.log(id(), line);
  }

  /** Records in the trace that the node has received a message. */
  protected final void delivered(Packet packet) {
    world.delivered(packet.toNetworkPacket());
  }

  /** Ends the run with an anomaly of this kind and description. */
  @SuppressWarnings("DoNotCallSuggester") // Subclasses call this method in order to throw.
  protected final void violates(String kind, String description) {
    throw new Violation(new Anomaly(kind, description));
  }

  /** Forwards the simulation's calls to the overridable methods of the deprecated class. */
  private final class Adapter extends dev.glomers.simulation.world.ServerNode {
    private boolean running;

    Adapter(String id, dev.glomers.simulation.world.World world) {
      super(id, world);
    }

    @Override
    public void receive(dev.glomers.simulation.network.Packet packet) {
      ServerNode.this.receive(Packet.of(packet));
    }

    @Override
    protected void begin() {
      running = true;
      ServerNode.this.begin();
    }

    @Override
    protected void end() {
      // The simulation also calls this method at the end of the run, even for a killed node.
      if (running) {
        running = false;
        killCount++;
        ServerNode.this.end();
      }
    }

    @Override
    protected void halt() {
      ServerNode.this.halt();
    }

    @Override
    protected void proceed() {
      ServerNode.this.proceed();
    }

    @Override
    protected void initialised(@Nullable Throwable failure) {
      ServerNode.this.initialised(failure);
    }

    @Override
    public void onSetUpFailed(String requestType, Throwable failure) {
      ServerNode.this.refusedSetUp(failure);
    }

    @Override
    protected boolean isReady() {
      return ServerNode.this.isReady();
    }

    @Override
    protected void awaitEnd() {
      close();
      ServerNode.this.awaitEnd();
    }
  }
}
