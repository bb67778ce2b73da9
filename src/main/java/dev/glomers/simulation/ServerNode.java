package dev.glomers.simulation;

import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.world.Violation;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A node of a deprecated {@link Platform}. The simulation drives {@link #delegate}, which is either
 * a simulated node or an adapter that calls the methods of a subclass.
 *
 * @deprecated Extend {@link dev.glomers.simulation.world.ServerNode}.
 */
@Deprecated
public class ServerNode {
  final dev.glomers.simulation.world.ServerNode delegate;
  private final dev.glomers.simulation.world.World world;
  private int kills;

  protected ServerNode(String id, World world) {
    this.world = world.delegate;
    delegate = new Adapter(id, world.delegate);
  }

  /** Wraps a simulated node, which calls none of the methods of this class. */
  ServerNode(dev.glomers.simulation.world.ServerNode simulated, World world) {
    this.world = world.delegate;
    delegate = simulated;
  }

  public void receive(Packet packet) {}

  /** Starts an incarnation, with empty memory. */
  protected void begin() {}

  /** Ends the current incarnation at once. */
  protected void end() {}

  /** Pauses the node, as SIGSTOP does. */
  protected void halt() {}

  /** Resumes the node after {@link #halt}. */
  protected void proceed() {}

  /** Reports the result of {@code init}; {@code failure} is null if the node accepted it. */
  protected void initialised(@Nullable Throwable failure) {}

  /** Reports that the node did not answer the workload's set-up request correctly. */
  protected void refusedSetUp(Throwable failure) {}

  /** Whether the node has answered {@code init}, if it runs. */
  protected boolean isReady() {
    return true;
  }

  /** The end of the node's log. The simulation does not call this method. */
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

  /** The number of the current incarnation, which is how often the node has been killed. */
  protected final int life() {
    return kills;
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

  /** Sends a message, which is a line of JSON with its line end. */
  protected final void send(String dest, byte[] line, int length) {
    passOn(id(), dest, line, length);
  }

  /** Sends a message in the name of another sender. */
  protected final void passOn(String src, String dest, byte[] line, int length) {
    world.network.send(src, dest, line, length);
  }

  /** Whether a node, service or client has, or ever had, this name. */
  protected final boolean isKnown(String dest) {
    return world.network.isKnown(dest) || world.network.whyClosed(dest) != null;
  }

  protected final void log(String line) {
    world.log(id(), line);
  }

  /** Records in the trace that the node has received a message. */
  protected final void delivered(Packet packet) {
    world.delivered(packet.toNetworkPacket());
  }

  /** Ends the run with an anomaly of this kind and description. */
  @SuppressWarnings("DoNotCallSuggester") // Its purpose is to throw
  protected final void violates(String kind, String description) {
    throw new Violation(new Anomaly(kind, description));
  }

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
        kills++;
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
    public void refusedSetUp(String request, Throwable failure) {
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
