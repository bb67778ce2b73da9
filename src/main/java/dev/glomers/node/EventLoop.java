package dev.glomers.node;

import dev.glomers.node.LineReader.MessageBatch;
import dev.glomers.protocol.Message;
import dev.glomers.runtime.Node;
import dev.glomers.runtime.NodeBug;
import dev.glomers.runtime.NodeStack;
import dev.glomers.runtime.StorageException;
import dev.glomers.runtime.Watchdog;
import dev.glomers.runtime.Watchdog.Stall;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.BrokenPipe;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The main loop of a real node. It runs all message handlers, timers and storage callbacks on a
 * single thread, one at a time.
 */
final class EventLoop {
  private final Node node;
  private final RealScheduler scheduler;
  private final Inbox inbox;
  private final LineWriter writer;
  private final Consumer<String> log;
  private final Consumer<String> onNewTest;
  private final StallDetector stallDetector;
  private final Watchdog watchdog;

  /**
   * The earliest time at which any client can have sent a request, on the scheduler's clock. It is
   * a lower bound for estimated arrival times, so that a slow start does not make requests look
   * old.
   */
  private long clientsStartNanos = Long.MIN_VALUE;

  /**
   * Creates an event loop, which does nothing until the same thread calls {@link #run}.
   *
   * @param onNewTest is called with the node's id when an {@code init} message begins a new
   *     Maelstrom test, before the challenge starts
   */
  EventLoop(
      Node node,
      RealScheduler scheduler,
      Inbox inbox,
      LineWriter writer,
      Consumer<String> log,
      Consumer<String> onNewTest) {
    this.node = node;
    this.scheduler = scheduler;
    this.inbox = inbox;
    this.writer = writer;
    this.log = log;
    this.onNewTest = onNewTest;
    stallDetector = new StallDetector(scheduler.now().toNanos());
    watchdog = Watchdog.attach();
  }

  /**
   * Runs the node on the calling thread until the input ends or the output is closed. After the end
   * of the input, the loop finishes the pending requests and writes all remaining output.
   *
   * @param drainTimeout how long to wait for pending requests after the end of the input
   * @throws StorageException if the journal fails. Buffered output is not flushed in that case.
   */
  void run(Duration drainTimeout) {
    Thread writerThread =
        startDaemon(
            "writer", () -> writer.writeUntilEnd(this::onOutputClosed, this::warnIfStalled));
    try {
      while (!writer.isOutputClosed() && !inbox.isInputExhausted()) {
        runOnce();
      }
      drainPendingRequests(drainTimeout);
      writer.endOutput();
      writerThread.join();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    } finally {
      watchdog.detach();
    }
  }

  /**
   * Logs the line in which the event loop is stuck, if it is. The idle writer thread calls this.
   */
  void warnIfStalled() {
    Stall stall = watchdog.sample().orElse(null);
    if (stall != null && stall.deservesWarning()) {
      log.accept(stall.bug().toString());
    }
  }

  /** Logs a blocking call of the event that has just ended, since a stage may have swallowed it. */
  private void endEvent() {
    NodeBug blockingCall = watchdog.endEvent();
    if (blockingCall != null) {
      log.accept(blockingCall.toString());
    }
  }

  private void drainPendingRequests(Duration timeout) throws InterruptedException {
    Duration deadline = scheduler.now().plus(timeout);
    // This empty timer wakes the loop at the deadline, which it would otherwise sleep past.
    scheduler.after(timeout, () -> {});
    while (!writer.isOutputClosed()
        && node.pendingRequestCount() > 0
        && scheduler.now().compareTo(deadline) < 0) {
      runOnce();
    }
  }

  private void onOutputClosed(IOException cause) {
    // A broken pipe is not worth logging: Maelstrom simply closes the pipe when a test ends.
    if (!BrokenPipe.hasCaused(cause)) {
      log.accept("cannot write: " + cause.getMessage());
    }
    inbox.wakeEventLoop();
  }

  /**
   * Handles the available messages and then runs the tasks that are due. If no message is
   * available, first flushes the output and waits for a message, a task or the next timer.
   */
  private void runOnce() throws InterruptedException {
    MessageBatch batch = inbox.pollBatch(0);
    if (batch == null) {
      writer.flush();
      long waitNanos = scheduler.nanosUntilNextTimer(StallDetector.HEARTBEAT_INTERVAL_NANOS);
      batch = inbox.pollBatch(waitNanos);
      stallDetector.recordHeartbeat(scheduler.now().toNanos());
    }
    // Handles a full inbox before any timer, so that a timeout does not fire while the reply is
    // already queued. The limit keeps a steady stream of messages from starving the timers.
    for (int batchCount = 1; batch != null; batchCount++) {
      deliver(batch);
      batch = batchCount <= Inbox.MAX_BATCHES ? inbox.pollBatch(0) : null;
    }
    runDueTasks();
  }

  private void deliver(MessageBatch batch) {
    stallDetector.recordHeartbeat(scheduler.now().toNanos());
    long readNanos = scheduler.toSchedulerNanos(batch.arrivalNanos());
    long arrivalNanos = stallDetector.earliestArrivalNanos(readNanos);
    for (Message message : batch.messages()) {
      Duration arrival = Duration.ofNanos(Math.max(arrivalNanos, clientsStartNanos));
      watchdog.beginEvent();
      if (!node.isInitialized() && "init".equals(message.type())) {
        deliverInit(message, arrival);
      } else {
        node.receive(message, arrival);
      }
      endEvent();
    }
  }

  private void deliverInit(Message init, Duration arrival) {
    NodeStart start = NodeStart.of(init).orElse(null);
    if (start != null && start.reason() == NodeStart.Reason.NEW_TEST) {
      onNewTest.accept(start.nodeId());
    }
    node.receive(init, arrival);
    // Clients send requests only after init_ok, unless the node is restarting during a test.
    if (start == null || start.reason() != NodeStart.Reason.RESTART) {
      clientsStartNanos = scheduler.now().toNanos();
    }
  }

  /** Runs tasks until none is due. A task's exception is logged, unless the journal has failed. */
  private void runDueTasks() {
    for (Runnable task = pollDueTask(); task != null; task = pollDueTask()) {
      watchdog.beginEvent();
      try {
        task.run();
      } catch (StorageException e) {
        throw e;
      } catch (RuntimeException e) {
        log.accept("timer failed: " + e + NodeStack.of(e).atUserLine());
      }
      endEvent();
    }
  }

  /** Removes and returns the next task to run. Tasks from other threads go before due timers. */
  private @Nullable Runnable pollDueTask() {
    Runnable posted = inbox.pollTask();
    return posted != null ? posted : scheduler.pollDueTimer();
  }

  /**
   * Starts a daemon thread. The node's helper threads must not keep the process alive, because they
   * may block forever, for example while reading stdin.
   */
  static Thread startDaemon(String name, Runnable body) {
    Thread thread = Tasks.newDaemon(name, body);
    thread.start();
    return thread;
  }
}
