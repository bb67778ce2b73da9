package dev.glomers.node;

import dev.glomers.protocol.Message;
import dev.glomers.runtime.StorageException;
import dev.glomers.runtime.host.Node;
import dev.glomers.runtime.watchdog.NodeBug;
import dev.glomers.runtime.watchdog.SwallowedErrors;
import dev.glomers.runtime.watchdog.Watchdog;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The main loop of a real node. It runs all message handlers and timers on a single thread, one at
 * a time. Other threads hand it their tasks as timers without a delay.
 *
 * <p>The loop is fair. Each turn handles messages for a limited time, runs due timers for a limited
 * time, and then flushes the output. Neither kind of event can starve the other, however slow it
 * is.
 */
final class EventLoop {
  /** The time after which events of one kind yield to the other kind. */
  private static final long SLICE_NANOS = 50_000_000;

  /** Messages also yield once they have added this many pending requests, so replies keep up. */
  private static final int MAX_NEW_REQUESTS = 500;

  /** How often a draining loop looks whether another thread has finished the pending work. */
  private static final long DRAIN_POLL_NANOS = 10_000_000;

  /** Waits like {@link Semaphore#tryAcquire}. A test supplies a wait on its own clock. */
  interface Wait {
    void forPermit(Semaphore wakeUps, long timeoutNanos) throws InterruptedException;
  }

  private final Node node;
  private final RealScheduler scheduler;
  private final Inbox inbox;
  private final LineWriter writer;
  private final Consumer<String> log;
  private final Consumer<NodeStart> onInit;
  private final Watchdog watchdog;

  /** Has a permit if the loop may have work that it has not seen yet. */
  private final Semaphore wakeUps = new Semaphore(1);

  /** The rest of the batch that the loop has last taken from the inbox. */
  private Iterator<Message> batch = Collections.emptyIterator();

  private long batchArrivalNanos;

  /** The time that the timers of the previous turn took. */
  private long lastTimersNanos;

  /**
   * The earliest time at which any client can have sent a request, on the scheduler's clock. It is
   * a lower bound for estimated arrival times, so that a slow start does not make requests look
   * old.
   */
  private long clientsStartNanos = Long.MIN_VALUE;

  /**
   * Creates an event loop, which does nothing until the same thread calls {@link #run}.
   *
   * @param onInit is called with each well-formed {@code init} message, before the challenge starts
   */
  EventLoop(
      Node node,
      RealScheduler scheduler,
      Inbox inbox,
      LineWriter writer,
      Consumer<String> log,
      Consumer<NodeStart> onInit) {
    this.node = node;
    this.scheduler = scheduler;
    this.inbox = inbox;
    this.writer = writer;
    this.log = log;
    this.onInit = onInit;
    watchdog = Watchdog.attach();
    Runnable wake = wakeUps::release;
    inbox.onInput(wake);
    scheduler.onEarlierDeadline(wake);
  }

  /**
   * Runs the node on the calling thread until the input ends or the output is closed. After the end
   * of the input, the loop finishes the node's pending work and writes all remaining output.
   *
   * @param drainTimeout how long to wait for pending work after the last input or reply
   * @throws StorageException if the journal fails
   */
  void run(Duration drainTimeout) {
    startDaemon("monitor", newMonitor()::runUntilClosed);
    Thread writerThread =
        startDaemon(
            "writer",
            () -> {
              writer.writeUntilClosed();
              wakeUps.release();
            });
    try {
      runTurns(drainTimeout, (permits, nanos) -> permits.tryAcquire(nanos, TimeUnit.NANOSECONDS));
      writerThread.join();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  Monitor newMonitor() {
    return new Monitor(inbox, writer, watchdog, log);
  }

  /** Does the calling thread's share of {@link #run}, and starts no other thread. */
  void runTurns(Duration drainTimeout, Wait wait) throws InterruptedException {
    try {
      while (!writer.isClosed() && (batch.hasNext() || !inbox.isExhausted())) {
        runTurn(wait, Long.MAX_VALUE);
      }
      Duration deadline = scheduler.now().plus(drainTimeout);
      node.beginExit();
      runTurn(wait, 0);
      while (!writer.isClosed()
          && node.hasPendingWork()
          && scheduler.now().compareTo(deadline) < 0) {
        int pendingBefore = node.pendingRequestCount();
        runTurn(wait, DRAIN_POLL_NANOS);
        if (node.pendingRequestCount() < pendingBefore) {
          deadline = scheduler.now().plus(drainTimeout);
        }
      }
      node.logExit();
    } finally {
      writer.close();
      watchdog.detach();
    }
  }

  private void runTurn(Wait wait, long maxWaitNanos) throws InterruptedException {
    wait.forPermit(wakeUps, scheduler.nanosUntilNextTimer(maxWaitNanos));
    wakeUps.drainPermits();
    writer.setBuffering(true);
    // Messages go first, and get a second slice if they overrun the first. One slow handler then
    // does not make a request time out while its reply is waiting in the inbox.
    boolean isInboxEmpty = false;
    for (int slice = 0; slice < 2 && !isInboxEmpty; slice++) {
      isInboxEmpty = deliverMessages();
    }
    if (!isInboxEmpty) {
      wakeUps.release();
    }
    runDueTimers();
    writer.setBuffering(false);
  }

  /**
   * Delivers messages for one slice, or for as long as the timers took if that is longer. Returns
   * false if messages may remain.
   */
  private boolean deliverMessages() {
    long endNanos = scheduler.nowNanos() + Math.max(SLICE_NANOS, lastTimersNanos);
    int maxPending = node.pendingRequestCount() + MAX_NEW_REQUESTS;
    while (batch.hasNext() || takeNextBatch()) {
      deliver(batch.next());
      if (scheduler.nowNanos() >= endNanos || node.pendingRequestCount() > maxPending) {
        return false;
      }
    }
    return true;
  }

  private boolean takeNextBatch() {
    Inbox.Batch next = inbox.poll();
    if (next != null) {
      batch = next.messages().iterator();
      batchArrivalNanos = scheduler.toSchedulerNanos(next.arrivalNanos());
    }
    return batch.hasNext();
  }

  private void deliver(Message message) {
    Duration arrival = Duration.ofNanos(Math.max(batchArrivalNanos, clientsStartNanos));
    watchdog.beginEvent();
    if (!node.isInitialized() && "init".equals(message.type())) {
      deliverInit(message, arrival);
    } else {
      node.receive(message, arrival);
    }
    endEvent();
  }

  private void deliverInit(Message init, Duration arrival) {
    NodeStart start = NodeStart.of(init).orElse(null);
    if (start != null) {
      onInit.accept(start);
    }
    if (start != null && start.reason() == NodeStart.Reason.RESTART) {
      // Maelstrom sends init as soon as it has created the process.
      node.receive(init, Duration.ofNanos(scheduler.toSchedulerNanos(inbox.processStartNanos())));
    } else {
      node.receive(init, arrival);
      // At the beginning of a test, clients send requests only after init_ok.
      clientsStartNanos = scheduler.nowNanos();
    }
  }

  /** Runs the timers that are due now, for one slice. Later timers wait for the next turn. */
  private void runDueTimers() {
    long startNanos = scheduler.nowNanos();
    lastTimersNanos = 0;
    while (lastTimersNanos < SLICE_NANOS) {
      Runnable task = scheduler.pollTimerDueBy(startNanos);
      if (task == null) {
        return;
      }
      runTask(task);
      lastTimersNanos = scheduler.nowNanos() - startNanos;
    }
  }

  /** Runs a task as one event. The task's exception is logged, unless the journal has failed. */
  private void runTask(Runnable task) {
    watchdog.beginEvent();
    try {
      task.run();
    } catch (StorageException e) {
      throw e;
    } catch (RuntimeException e) {
      node.onTimerException(e);
    }
    endEvent();
  }

  /** Ends an event, and reports any failure or blocking call that a stage has swallowed. */
  private void endEvent() {
    SwallowedErrors.endEvent(node::onCallbackException);
    NodeBug blockingCall = watchdog.endEvent();
    if (blockingCall != null) {
      log.accept(blockingCall.toString());
    }
  }

  /**
   * Starts a daemon thread. The node's helper threads must not keep the process alive, because they
   * may block forever, for example while reading stdin.
   */
  static Thread startDaemon(String name, Runnable body) {
    Thread thread = new Thread(body, name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }
}
