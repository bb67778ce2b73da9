package dev.glomers.simulation.world;

import dev.glomers.history.Anomaly;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.wire.HeaderScanner;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.host.ReplyDeadline;
import dev.glomers.simulation.network.Network;
import dev.glomers.simulation.network.Network.ClosedClient;
import dev.glomers.simulation.network.Outage;
import dev.glomers.simulation.network.Packet;
import dev.glomers.workload.evidence.ProtocolViolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A node of the cluster under test, which the simulation can start, kill, pause and resume.
 *
 * <p>One object represents the node for the whole run. Each start begins a new <i>incarnation</i>:
 * one run of the node's process, with empty memory, that lasts until the next kill.
 *
 * <p>While the node is killed or paused, an {@link Outage} decides the fate of its messages. A
 * restart follows Maelstrom's: new messages reach the node at once, and the backlog follows its
 * {@code init_ok}. If that reply is late, the client closes, the backlog is lost, and the test goes
 * on.
 *
 * <p>The simulation calls the final methods of this class, which keep the network, the trace and
 * the checkers informed. A subclass supplies the process itself, which may be an object in this JVM
 * or a real process. It implements {@link #receive}, and one hook for each change of the process's
 * state, such as {@link #onKill}.
 */
public abstract class ServerNode {
  /** The longest time between the start of a simulated process and its {@code init} request. */
  public static final long MAX_STARTUP_NANOS = 1_000_000_000;

  /** The simulated wall-clock time at which every run starts: 2026-01-01 at 00:00 UTC. */
  protected static final long RUN_START_EPOCH_NANOS = 1_767_225_600_000_000_000L;

  /** How long Maelstrom waits for the reply to {@code init}. */
  public static final Duration MAELSTROM_INIT_TIMEOUT = ReplyDeadline.INIT_TIMEOUT;

  /** Effectively no timeout: a subclass decides for itself when {@code init} takes too long. */
  private static final Duration NO_TIMEOUT = Duration.ofDays(1);

  /** The environment of the run to which this node belongs. */
  protected final World world;

  private final String id;
  private final List<Long> killTimesNanos = new ArrayList<>();
  private boolean alive;
  private boolean paused;

  /** Whether the node was killed, and no later incarnation has answered {@code init} yet. */
  private boolean restarting;

  /** The time at which the node last resumed or answered {@code init}. */
  private long recoveredAtNanos;

  /** The backlog that the node received after its latest restart. */
  private List<Packet> redelivered = List.of();

  /** The body of Maelstrom's {@code init} request, which gives a node its ID and all node IDs. */
  record Init(String nodeId, List<String> nodeIds) {}

  protected ServerNode(String id, World world) {
    this.id = id;
    this.world = world;
  }

  /**
   * Handles a packet that the network delivers to this node, which may be paused. An implementation
   * calls {@link World#delivered} when it passes the packet to the process.
   */
  public abstract void receive(Packet packet);

  /** Starts the process of a new incarnation, with empty memory. */
  protected abstract void onStart();

  /** Terminates the process immediately. Also called at the end of the run, even on a dead node. */
  protected abstract void onKill();

  /** Suspends the process, as SIGSTOP does. */
  protected abstract void onPause();

  /** Resumes the process after {@link #onPause}, as SIGCONT does. */
  protected abstract void onResume();

  /**
   * Called when the {@code init} request to the current incarnation has completed.
   *
   * @param failure why the request failed, or null if the node accepted it or the test goes on
   *     without a reply
   */
  protected void onInitCompleted(@Nullable Throwable failure) {}

  /** Called when a set-up request of the workload, such as {@code topology}, has failed. */
  public void onSetUpFailed(String requestType, Throwable failure) {}

  /** Called when the clients have completed their last operations. */
  public void onOperationsEnded() {}

  /** Returns a clause that says why the simulator may have caused a failure. */
  public Optional<String> doubtAbout(Anomaly failure) {
    return Optional.empty();
  }

  /**
   * Called at the end of every run.
   *
   * @param isProbe whether the run has only asked which requests the node knows
   * @throws CannotSimulateException if a limit of this node's platform may have caused the
   *     anomalies, or may have hidden others
   */
  public void requireFairRun(List<Anomaly> anomalies, boolean isProbe) {}

  /** Returns false while the simulation has to wait for this node's reply to {@code init}. */
  public boolean isReady() {
    return true;
  }

  /** Returns how long the node may take to answer {@code init}. */
  protected Duration initTimeout() {
    return MAELSTROM_INIT_TIMEOUT;
  }

  /** Returns whether the test goes on if the current incarnation misses {@link #initTimeout}. */
  protected final boolean mayMissInit() {
    return incarnation() > 0 && !world.hasSimpleOutages();
  }

  /**
   * Returns whether a restart spares the node the messages that a node on Maelstrom's Go library
   * cannot handle. That library hides the ID that identifies a redelivered request, so a late reply
   * to one is excused. It reuses its message IDs, so no reply to an earlier incarnation is
   * redelivered. It may run a handler before it has handled {@code init}, so no request reaches the
   * node before its first message.
   */
  protected boolean hasLenientRestarts() {
    return false;
  }

  /**
   * Asks the node what its threads or handlers are waiting for. The answer reaches the trace before
   * {@link #awaitEnd} returns. The run must be over, because the process may exit.
   */
  protected void requestThreadDump() {}

  /** Blocks until the process that {@link #onKill} terminated is gone. */
  protected void awaitEnd() {}

  /** Draws the time that a new process needs before it can be sent {@code init}. */
  long drawStartupNanos() {
    return 0;
  }

  /** Returns whether the node can never start again, because its journal on disk is corrupt. */
  public boolean isPermanentlyDown() {
    return false;
  }

  /** Returns whether the node keeps a journal, so that a kill must lose no acknowledged write. */
  protected boolean isDurable() {
    return false;
  }

  /**
   * Returns the challenge object of the latest incarnation, for checkers to inspect. A node that
   * runs outside this JVM returns a challenge that does nothing.
   */
  Challenge challenge() {
    return (cluster, handlers) -> {};
  }

  /** Sets how far the node's wall clock is ahead of the true time, or behind it if negative. */
  public void setClockOffset(Duration offset) {
    throw new UnsupportedOperationException("the clock of node " + id + " cannot be changed");
  }

  /** Starts a new incarnation, and sends it {@code init} once its process is up. */
  public final void start() {
    startWithoutInit();
    int incarnation = incarnation();
    world
        .clock()
        .after(
            drawStartupNanos(),
            () -> {
              if (alive) {
                sendInit(incarnation);
              }
            });
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback handles success and failure.
  private void sendInit(int incarnation) {
    Duration timeout = mayMissInit() ? initTimeout() : NO_TIMEOUT;
    ClientConnection client = connectClient(ClientConnection.NO_PROCESS, timeout);
    client
        .call(new Init(id, world.nodeIds()), "init_ok", reply -> reply)
        .whenComplete(
            (unused, failure) -> {
              client.close();
              if (incarnation == incarnation()) {
                completeStart(client.hasTimedOut(), failure);
              }
            });
  }

  private void completeStart(boolean hasTimedOut, @Nullable Throwable failure) {
    restarting = false;
    recoveredAtNanos = nowNanos();
    if (hasTimedOut) {
      world.log(id, id + ": did not reply to the init of its restart in time");
      world.network().inboxOf(id).dropBacklog();
      onInitCompleted(null);
    } else {
      Predicate<Packet> isLost =
          packet -> hasLenientRestarts() && packet.message().inReplyTo() != null;
      redelivered = world.network().inboxOf(id).redeliverBacklog(isLost);
      onInitCompleted(failure);
    }
  }

  /** Starts a new incarnation, and leaves it to the caller to send {@code init}. */
  public final void startWithoutInit() {
    world.protocolMonitor().onNodeStarted(id);
    onStart();
    alive = true;
    world.invariantChecker().onNodeStarted(id);
    world.network().connect(id, this::deliver);
    traceTransition("started");
  }

  private void deliver(Packet packet) {
    if (paused) {
      world.trace().metOutage(nowNanos(), packet, "unread");
    }
    receive(packet);
  }

  /** Kills the process as Maelstrom does. */
  public final void kill() {
    kill(Outage.KILL);
  }

  /** Kills the process, which loses its memory. */
  public final void kill(Outage outage) {
    world
        .network()
        .inboxOf(id)
        .beginOutage(world.hasSimpleOutages() ? Outage.DISCONNECTION : outage);
    alive = false;
    restarting = true;
    paused = false;
    killTimesNanos.add(nowNanos());
    onKill();
    world.invariantChecker().onNodeKilled(id);
    traceTransition("killed");
  }

  /** Suspends the process. Its timers and the messages in its stdin wait until {@link #resume}. */
  public final void pause() {
    if (!world.hasSimpleOutages()) {
      world.network().inboxOf(id).beginOutage(Outage.PAUSE);
    }
    paused = true;
    onPause();
    traceTransition("paused");
  }

  /** Resumes a paused process, which then handles the messages and timers that it missed. */
  public final void resume() {
    if (paused) {
      world.network().inboxOf(id).endOutage();
    }
    paused = false;
    recoveredAtNanos = nowNanos();
    traceTransition("resumed");
    onResume();
  }

  private void traceTransition(String transition) {
    world.trace().changed(nowNanos(), id, transition);
  }

  /**
   * Connects a new client to this node.
   *
   * @param process the number that identifies the client in the history
   * @param timeout how long the client waits for each reply
   */
  public final ClientConnection connectClient(int process, Duration timeout) {
    return new ClientConnection(world, process, id, this::challenge, timeout);
  }

  public final String id() {
    return id;
  }

  /** Returns whether the node has a process, which may be paused. */
  public final boolean isAlive() {
    return alive;
  }

  public final boolean isPaused() {
    return paused;
  }

  /** Returns whether the node was dead, starting or paused at any moment from a time until now. */
  public final boolean wasDownSince(long timeNanos) {
    return restarting || paused || recoveredAtNanos > timeNanos;
  }

  /** Returns the number of the current incarnation, which equals the number of kills so far. */
  private int incarnation() {
    return killTimesNanos.size();
  }

  final List<Long> killTimesNanos() {
    return List.copyOf(killTimesNanos);
  }

  /** Returns the time since the start of the run. */
  protected final long nowNanos() {
    return world.nowNanos();
  }

  /**
   * Sends a message that this node's process has written. A message with an invalid sender or
   * receiver {@linkplain #silence silences} the node instead.
   *
   * @param src the sender that the message names, which may differ from this node's ID
   * @param line a buffer that holds the message as JSON, followed by a newline. It is copied.
   * @param length the number of bytes in the buffer, including the newline
   */
  protected final void send(String src, String dest, byte[] line, int length) {
    byte[] message = Arrays.copyOf(line, length - 1);
    ProtocolViolation violation = findAddressViolation(src, dest, message);
    boolean isExcused =
        violation instanceof ProtocolViolation.ReplyToRedelivery && hasLenientRestarts();
    if (violation != null && !isExcused) {
      long nowNanos = world.nowNanos();
      world.trace().rejected(nowNanos, id, new Packet(-1, src, dest, message, nowNanos));
      silence(violation);
    }
    if (!world.protocolMonitor().isSilenced(id)) {
      world.network().send(src, dest, message);
    }
  }

  private @Nullable ProtocolViolation findAddressViolation(String src, String dest, byte[] line) {
    Network network = world.network();
    boolean destKnown = network.isKnown(dest);
    ClosedClient closed = destKnown ? null : network.closedClient(dest);
    if (closed != null) {
      Optional<Message> request = findRedeliveredRequest(HeaderScanner.decode(src, dest, line));
      if (closed.timedOut() && request.isPresent()) {
        return new ProtocolViolation.ReplyToRedelivery(
            id, dest, Objects.requireNonNull(request.get().type()));
      }
      return closed.timedOut()
          ? new ProtocolViolation.LateReply(id, dest, closed.timeoutMillis())
          : new ProtocolViolation.SecondReply(id, dest, closed.lastRequestType());
    }
    if (!src.equals(id) && !network.isKnown(src)) {
      return new ProtocolViolation.UnknownSource(id, src);
    }
    return destKnown ? null : new ProtocolViolation.UnknownDestination(id, dest, world.nodeIds());
  }

  private Optional<Message> findRedeliveredRequest(Message reply) {
    return redelivered.stream()
        .filter(request -> request.src().equals(reply.dest()))
        .map(Packet::message)
        .filter(request -> Objects.equals(request.msgId(), reply.inReplyTo()))
        .findFirst();
  }

  /**
   * Tells the {@link StormGuard} of lines that the node has written, but will send only later. The
   * guard can then end the run before all other nodes have computed their share of a huge wave.
   */
  protected final void announceOutput(byte[] lines) {
    long count = IntStream.range(0, lines.length).filter(i -> lines[i] == '\n').count();
    world.stormGuard().countEvents(count);
  }

  /**
   * Reports a protocol violation and discards all later messages of the current incarnation, since
   * Maelstrom stops reading a node's output after such a violation.
   */
  protected final void silence(ProtocolViolation violation) {
    world.protocolMonitor().silence(violation, isReady());
  }
}
