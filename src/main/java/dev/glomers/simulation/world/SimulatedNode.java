package dev.glomers.simulation.world;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Messenger;
import dev.glomers.runtime.Node;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.Transport;
import dev.glomers.simulation.network.EventQueue.ScheduledEvent;
import dev.glomers.simulation.network.Packet;
import jakarta.inject.Provider;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A node that is an object, with its challenge and its life. */
public final class SimulatedNode extends ServerNode {
  private static final Instant EPOCH = Instant.ofEpochSecond(1_767_225_600); // 2026 begins

  /** A node that ended by itself is restarted after this time. */
  private static final long RESTART_DELAY_NANOS = 1_000_000_000;

  private final Software software;
  private final SplittableRandom random;
  private final SplittableRandom ofStartUps;
  private final Queue<Runnable> backlog = new ArrayDeque<>();
  private @Nullable Life life;
  private @Nullable Node node;
  private @Nullable Challenge challenge;
  private Duration skew = Duration.ZERO;

  /** When the process was last stopped, by its own clock. */
  private Duration stopped = Duration.ZERO;

  private @Nullable SimulatedDisk disk;

  /** Creates a node's challenge, anew each time the node starts. */
  @FunctionalInterface
  public interface Software {
    Challenge install(MessageBus bus, Scheduler scheduler, Provider<Storage> storage);
  }

  public SimulatedNode(String id, World world, Software software) {
    super(id, world);
    this.software = software;
    random = world.random.of(id);
    ofStartUps = random.split();
  }

  @Override
  protected void begin() {
    Life born = new Life(random.split());
    Messenger messenger = new Messenger(born, born);
    challenge = software.install(messenger, born, () -> disk().storage(born));
    node = new Node(challenge, messenger, line -> world.log(id(), line));
    life = born;
  }

  @Override
  long startUpNanos() {
    return ofStartUps.nextLong(LONGEST_START_NANOS);
  }

  private SimulatedDisk disk() {
    if (disk == null) {
      Consumer<String> end = why -> world.clock.after(0, () -> fail(why));
      disk = new SimulatedDisk(world.faults, random.split(), end);
    }
    return disk;
  }

  /** The process has ended by itself; restarts it unless that is useless. */
  private void fail(String why) {
    if (isAlive()) {
      world.log(id(), id() + ": " + why);
      kill();
      world.clock.after(
          RESTART_DELAY_NANOS,
          () -> {
            if (!isAlive() && !isLost()) {
              start();
            }
          });
    }
  }

  @Override
  protected void end() {
    life = null;
    backlog.clear();
    if (disk != null) {
      disk.killed();
    }
  }

  @Override
  boolean isLasting() {
    return disk != null;
  }

  @Override
  public boolean isLost() {
    return disk != null && disk.isLost();
  }

  @Override
  protected void halt() {
    stopped = Objects.requireNonNull(life).now();
  }

  @Override
  protected void proceed() {
    for (Runnable missed = backlog.poll(); missed != null; missed = backlog.poll()) {
      missed.run();
    }
  }

  @Override
  public void skew(Duration ahead) {
    skew = ahead;
  }

  @Override
  public void receive(Packet packet) {
    if (isPaused()) {
      // A process that was stopped cannot tell when a message came meanwhile.
      backlog.add(() -> receive(packet, stopped));
    } else {
      receive(packet, Objects.requireNonNull(life).now());
    }
  }

  private void receive(Packet packet, Duration came) {
    world.delivered(packet);
    node().receive(packet.message(node()::bodyOf), came);
    handled(() -> "received " + packet.message());
  }

  private void handled(Supplier<String> event) {
    world.invariants.check(id(), node(), event);
    world.trace.handled(nowNanos(), id(), node()::shown);
  }

  public Node node() {
    return Objects.requireNonNull(node);
  }

  @Override
  Challenge challenge() {
    return Objects.requireNonNull(challenge);
  }

  /** A run of the node from its start to its kill, with time and network as it sees them. */
  private final class Life implements Scheduler, Transport {
    private final RandomGenerator random;

    /** A process's clock starts with it, so peers must not mix up the clocks of two lives. */
    private final long bornNanos = nowNanos();

    private Duration age = Duration.ZERO;

    Life(RandomGenerator random) {
      this.random = random;
    }

    @Override
    public void send(String dest, byte[] line, int length) {
      SimulatedNode.this.send(id(), dest, line, length);
    }

    @Override
    public void because(String reason) {
      world.trace.because(reason);
    }

    @Override
    public Duration now() {
      long ageNanos = nowNanos() - bornNanos;
      if (age.toNanos() != ageNanos) {
        age = Duration.ofNanos(ageNanos);
      }
      return age;
    }

    @Override
    public Instant wallClock() {
      return EPOCH.plusNanos(nowNanos()).plus(skew);
    }

    @Override
    public RandomGenerator random() {
      return random;
    }

    @Override
    public Timer after(Duration delay, Runnable task) {

      return new SimulatedTimer(delay, task);
    }

    private final class SimulatedTimer implements Timer, Runnable {
      private final ScheduledEvent event;
      private Runnable task;

      SimulatedTimer(Duration delay, Runnable task) {
        this.task = task;
        event = world.clock.after(Math.max(0, delay.toNanos()), this);
      }

      @Override
      public void run() {
        if (isPaused()) {
          backlog.add(this);
        } else {
          Life.this.run(task);
        }
      }

      @Override
      public void cancel() {
        event.cancel();
        // Its time may have come, while the node is paused.
        task = () -> {};
      }
    }

    private void run(Runnable task) {
      if (life != this) {
        return;
      }
      try {
        task.run();
      } catch (RuntimeException e) {
        world.log(id(), id() + ": timer failed: " + e);
      }
      handled(() -> "ran a timer's task");
    }
  }
}
