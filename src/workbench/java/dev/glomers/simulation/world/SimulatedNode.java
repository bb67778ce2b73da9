package dev.glomers.simulation.world;

import dev.glomers.part.CurrentPart;
import dev.glomers.part.Part;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Inspectable;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.host.HandlerListener;
import dev.glomers.runtime.host.Messenger;
import dev.glomers.runtime.host.Node;
import dev.glomers.runtime.host.Transport;
import dev.glomers.runtime.watchdog.ApplyError;
import dev.glomers.runtime.watchdog.NodeBug;
import dev.glomers.runtime.watchdog.NodeStack;
import dev.glomers.runtime.watchdog.SwallowedErrors;
import dev.glomers.simulation.logging.NodeLog;
import dev.glomers.simulation.network.EventQueue.ScheduledEvent;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.RegisterVersion;
import dev.glomers.simulation.world.InvariantViolation.MessageReceived;
import dev.glomers.simulation.world.InvariantViolation.NodeEvent;
import dev.glomers.simulation.world.InvariantViolation.TimerFired;
import dev.glomers.workload.evidence.ProtocolViolation;
import jakarta.inject.Provider;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A node that runs a challenge as an object in this JVM. It uses the same runtime classes as a real
 * node, but gives them a simulated clock, network and disk.
 */
public final class SimulatedNode extends ServerNode {

  /** The time after which a node that crashed because of a disk failure is restarted. */
  private static final long RESTART_DELAY_NANOS = 1_000_000_000;

  /** The number of frames of an exception's stack trace that the trace receives. */
  private static final int MAX_REPORTED_FRAMES = 3;

  private final ChallengeFactory challengeFactory;
  private final SplittableRandom random;
  private final SplittableRandom startupRandom;

  /** The deliveries and timers that became due during the current pause, oldest first. */
  private final Queue<Runnable> missedEvents = new ArrayDeque<>();

  /** The running incarnation, or null while the node is down. */
  private @Nullable Incarnation incarnation;

  /** The runtime of the latest incarnation. It stays available for inspection after a kill. */
  private @Nullable Node runtime;

  /** The challenge of the latest incarnation. It stays available for inspection after a kill. */
  private @Nullable Challenge challenge;

  /** The node's disk, or null if no incarnation has requested storage yet. */
  private @Nullable SimulatedDisk disk;

  /** The reason why the latest incarnation refused {@code init}, or null if it did not. */
  private @Nullable NodeBug startFailure;

  private Duration wallClockOffset = Duration.ZERO;

  /** The time at which the latest pause began, on the incarnation's monotonic clock. */
  private Duration pausedAt = Duration.ZERO;

  /** The time of the run at which the latest pause ended. */
  private long resumedAtNanos = -1;

  /** Creates a new challenge object for each incarnation of a node. */
  @FunctionalInterface
  public interface ChallengeFactory {
    Challenge create(MessageBus bus, Scheduler scheduler, Provider<Storage> storage);

    /** Returns the beans that the latest incarnation has created so far, if it has a container. */
    default List<Object> createdBeans() {
      return List.of();
    }

    /**
     * Returns whether an {@link Error} in the challenge ends the node, as it would end a process.
     * Otherwise the error reaches the caller, which may be a test with assertions in its handlers.
     */
    default boolean endsOnError() {
      return false;
    }
  }

  public SimulatedNode(String id, World world, ChallengeFactory challengeFactory) {
    super(id, world);
    this.challengeFactory = challengeFactory;
    random = world.random().of(id);
    startupRandom = random.split();
  }

  @Override
  protected void onStart() {
    startFailure = null;
    Incarnation started = new Incarnation(random.split());
    Messenger messenger = new Messenger(started, started);
    started.runEvent(
        () -> {
          challenge =
              challengeFactory.create(messenger, started, () -> attachDisk().storage(started));
          runtime = new Node(challenge(), messenger, line -> world.log(id(), line), started);
        });
    incarnation = started;
    if (challenge instanceof Inspectable registers) {
      world.trace().exposedRegisters(nowNanos(), id(), key -> readRegister(registers, key));
    }
    exposeFields();
  }

  /** Gives the trace a reader of the beans' fields, which finds none while details are off. */
  private void exposeFields() {
    if (BeanFields.isUserClass(challenge().getClass())) {
      world
          .trace()
          .exposedFields(nowNanos(), id(), world.recordsDetailsNow() ? newFieldReader() : Map::of);
    }
  }

  /**
   * Returns a reader of the new beans' fields. An injected secret may be in any field and in any
   * form, so the reader of a part with secrets leaves out each field until its value has changed,
   * and whenever it contains a secret.
   */
  private Supplier<Map<String, String>> newFieldReader() {
    Part part = CurrentPart.get();
    List<String> secrets = part == null ? List.of() : part.secrets();
    if (secrets.isEmpty()) {
      return this::readFields;
    }
    Predicate<String> hasSecret = text -> secrets.stream().anyMatch(text::contains);
    Map<String, String> unchanged = readFields();
    return () -> {
      Map<String, String> fields = readFields();
      unchanged.entrySet().retainAll(fields.entrySet());
      fields.keySet().removeAll(unchanged.keySet());
      fields.values().removeIf(hasSecret);
      // The keys of a map are part of a field's name, as in uses["key"].
      fields.keySet().removeIf(name -> name.contains("[") && hasSecret.test(name));
      return fields;
    };
  }

  @SuppressWarnings("ReferenceEquality") // A user's equals method must not run.
  private Map<String, String> readFields() {
    List<Object> beans = new ArrayList<>(List.of(challenge()));
    for (Object bean : challengeFactory.createdBeans()) {
      if (bean != challenge && BeanFields.isUserClass(bean.getClass())) {
        beans.add(bean);
      }
    }
    return BeanFields.read(beans);
  }

  private static @Nullable RegisterVersion readRegister(Inspectable registers, Json key) {
    try {
      Inspectable.Version version = registers.version(key);
      return version == null ? null : new RegisterVersion(version.value(), version.timestamp());
    } catch (RuntimeException notReady) {
      // A trace may ask before the challenge has started, and must never change the run's outcome.
      return null;
    }
  }

  @Override
  long drawStartupNanos() {
    return startupRandom.nextLong(MAX_STARTUP_NANOS);
  }

  /** Creates the node's disk if this is its first use, and returns the disk. */
  private SimulatedDisk attachDisk() {
    if (disk == null) {
      Consumer<String> crashSoon = reason -> world.clock().after(0, () -> crash(reason));
      Consumer<String> log = line -> world.log(id(), id() + ": " + line);
      disk =
          new SimulatedDisk(new SimulatedJournal(), world.faults(), random.split(), crashSoon, log);
    }
    return disk;
  }

  /** Kills the node after a disk failure, and restarts it later unless its journal is corrupt. */
  private void crash(String reason) {
    if (!isAlive()) {
      return;
    }
    world.log(id(), id() + ": " + reason);
    kill();
    world
        .clock()
        .after(
            RESTART_DELAY_NANOS,
            () -> {
              if (!isAlive() && !isPermanentlyDown()) {
                start();
              }
            });
  }

  @Override
  protected void onKill() {
    incarnation = null;
    missedEvents.clear();
    if (disk != null) {
      disk.onProcessKilled();
    }
  }

  @Override
  protected boolean isDurable() {
    return disk != null;
  }

  @Override
  public boolean isPermanentlyDown() {
    return disk != null && disk.isCorrupt();
  }

  @Override
  protected void onPause() {
    pausedAt = Objects.requireNonNull(incarnation).now();
  }

  @Override
  protected void onResume() {
    resumedAtNanos = nowNanos();
    while (!missedEvents.isEmpty()) {
      missedEvents.remove().run();
    }
  }

  @Override
  public void setClockOffset(Duration offset) {
    wallClockOffset = offset;
  }

  @Override
  public void receive(Packet packet) {
    // A suspended process cannot know when a message arrived, only that the pause had begun. The
    // same holds for the overdue messages that leave the network's queue when the pause ends.
    if (isPaused()) {
      missedEvents.add(() -> handle(packet, pausedAt));
    } else if (nowNanos() == resumedAtNanos && packet.dueNanos() < resumedAtNanos) {
      handle(packet, pausedAt);
    } else {
      handle(packet, Objects.requireNonNull(incarnation).now());
    }
  }

  private void handle(Packet packet, Duration arrivalTime) {
    world.delivered(packet);
    Incarnation receiver = Objects.requireNonNull(incarnation);
    receiver.runEvent(
        () -> {
          // Without IDs, a node cannot recognize a restart, and has no deadline for init.
          Message message =
              packet.message().withId(world.hasSimpleOutages() ? Message.NO_ID : packet.id());
          if (receiver.origins != null) {
            receiver.origins.beginHandling(packet.id(), message);
          }
          runtime().receive(message, arrivalTime);
          checkAndTrace(new MessageReceived(packet));
        });
  }

  /** Checks the node's invariants after an event, and reports the node's state to the trace. */
  private void checkAndTrace(NodeEvent event) {
    world.invariantChecker().check(id(), runtime(), event);
    world.trace().handled(nowNanos(), id(), runtime()::displayedState);
    world.stormGuard().afterEvent(id(), event);
  }

  @Override
  protected void requestThreadDump() {
    if (incarnation != null && incarnation.origins != null) {
      world.trace().dumpedThreads(nowNanos(), id(), incarnation.origins.dumpUnfinishedHandlers());
    }
  }

  /**
   * Describes the bug that keeps the latest incarnation from serving any request, if it has one.
   */
  public Optional<String> describeOutage() {
    if (startFailure != null && !runtime().isInitialized()) {
      return Optional.of("In %s, %s.".formatted(id(), startFailure.observation()));
    }
    return world.protocolMonitor().causeOfSilence(id()).map(ProtocolViolation::description);
  }

  /** Returns the runtime that dispatches messages to the challenge of the latest incarnation. */
  public Node runtime() {
    return Objects.requireNonNull(runtime);
  }

  @Override
  Challenge challenge() {
    // A run ends without a challenge if a constructor blocks or exits.
    return challenge != null ? challenge : super.challenge();
  }

  /** The clock, timers, randomness and network access of the node from one start to its kill. */
  private final class Incarnation implements Scheduler, Transport, HandlerListener {
    private final RandomGenerator random;

    /**
     * The origin of this incarnation's monotonic clock. As in a real process, the clock restarts
     * with each incarnation, which exposes code that compares times from different incarnations.
     */
    private final long startNanos = nowNanos();

    private final NodeLog log =
        new NodeLog(line -> world.logFromChallenge(id(), line), this::wallClock);

    /** Null unless the world records origins, because each one costs a stack trace. */
    private final @Nullable OriginTracker origins =
        world.recordsOrigins() ? new OriginTracker() : null;

    /** Whether the world recorded details at the time of the latest event. */
    private boolean isDetailed = world.recordsDetailsNow();

    Incarnation(RandomGenerator random) {
      this.random = random;
    }

    /** Runs code that calls the challenge. */
    void runEvent(Runnable event) {
      if (origins != null && world.recordsDetailsNow() != isDetailed) {
        isDetailed = !isDetailed;
        exposeFields();
      }
      world
          .eventRunner()
          .run(
              id(),
              log,
              () -> runUnlessFatal(origins == null ? event : origins.wrapEvent(event, isDetailed)));
    }

    private void runUnlessFatal(Runnable event) {
      try {
        event.run();
        SwallowedErrors.endEvent(e -> runtime().onCallbackException(e));
      } catch (ApplyError stop) {
        onBug(stop.bug());
      } catch (StackOverflowError | LinkageError | AssertionError fatal) {
        if (!challengeFactory.endsOnError()) {
          throw fatal;
        }
        onBug(
            new NodeBug(
                NodeBug.Kind.EXITED,
                fatal + NodeStack.of(fatal).atUserLine() + " ends the node's process",
                "A node answers an exception with an error message, but does not survive an Error."));
      }
    }

    /** A call from another thread must do nothing, because the world is not thread-safe. */
    private boolean isOnEventLoop() {
      return world.eventRunner().admitsCurrentThread(id());
    }

    @Override
    public void send(String dest, byte[] line, int length) {
      if (!isOnEventLoop()) {
        return;
      }
      if (origins != null) {
        boolean isRejected = !world.network().isKnown(dest);
        world.trace().writes(nowNanos(), id(), origins.recordSend(line, length, isRejected));
      }
      SimulatedNode.this.send(id(), dest, line, length);
    }

    @Override
    public void onBug(NodeBug bug) {
      // A fault may keep a node from restarting, and a test may send init again.
      boolean mayStartLater = !challengeFactory.endsOnError() || !killTimesNanos().isEmpty();
      if (bug.kind() != NodeBug.Kind.START_FAILED || !mayStartLater) {
        world.eventRunner().report(id(), bug);
      } else {
        startFailure = bug;
      }
    }

    @Override
    public void onMishandled(String problem, @Nullable Throwable site) {
      if (isOnEventLoop()) {
        world.trace().logged(nowNanos(), id(), problem);
        world.trace().raised(nowNanos(), id(), problem, site == null ? List.of() : framesOf(site));
      }
    }

    @Override
    public void onException(Throwable exception) {
      if (isOnEventLoop()) {
        world.trace().raised(nowNanos(), id(), exception.toString(), framesOf(exception));
      }
    }

    @Override
    public void onCallbackException(Throwable exception) {
      world.trace().threw(nowNanos(), id(), "callback", exception.toString(), framesOf(exception));
    }

    private List<String> framesOf(Throwable site) {
      return NodeStack.of(site).userFrames().stream()
          .limit(MAX_REPORTED_FRAMES)
          .map(frame -> "at " + NodeStack.format(frame))
          .toList();
    }

    @Override
    public void onStageReturned(Message request, Object stage, Throwable site) {
      if (origins != null) {
        origins.addUnfinishedHandler(request, stage, site);
      }
    }

    @Override
    public void onStageCompleted(Message request) {
      if (origins != null && isOnEventLoop()) {
        origins.removeUnfinishedHandler(request);
      }
    }

    @Override
    public void beforeReply(Message request, Object result, @Nullable Throwable site) {
      if (origins != null && isOnEventLoop()) {
        origins.beginReply(request, result, site);
      }
    }

    @Override
    public void onReplyWithheld(Message request) {
      world.trace().withheldReply(request);
    }

    @Override
    public void recordSendReason(String reason) {
      if (isOnEventLoop()) {
        world.trace().because(reason);
      }
    }

    @Override
    public Duration now() {
      return Duration.ofNanos(nowNanos() - startNanos);
    }

    @Override
    public Instant wallClock() {
      return Instant.EPOCH.plusNanos(RUN_START_EPOCH_NANOS + nowNanos()).plus(wallClockOffset);
    }

    @Override
    public RandomGenerator random() {
      return random;
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
      if (!isOnEventLoop()) {
        return () -> {};
      }
      return new SimulatedTimer(delay, origins == null ? task : origins.wrapTimerTask(task));
    }

    /** A timer that waits while the node is paused, and never fires after the node's kill. */
    private final class SimulatedTimer implements Timer {
      private final Runnable task;
      private final ScheduledEvent event;

      /** Suppresses a timer that became due during a pause, and was canceled before it ran. */
      private boolean canceled;

      SimulatedTimer(Duration delay, Runnable task) {
        this.task = task;
        event = world.clock().after(Math.max(0, delay.toNanos()), this::fire);
      }

      private void fire() {
        if (isPaused()) {
          missedEvents.add(this::fire);
        } else if (incarnation == Incarnation.this) {
          runEvent(
              () -> {
                if (!canceled) {
                  runTask();
                }
                checkAndTrace(new TimerFired());
              });
        }
      }

      private void runTask() {
        try {
          task.run();
        } catch (RuntimeException e) {
          runtime().onTimerException(e);
        }
      }

      @Override
      public void cancel() {
        if (isOnEventLoop()) {
          event.cancel();
          canceled = true;
        }
      }
    }
  }
}
