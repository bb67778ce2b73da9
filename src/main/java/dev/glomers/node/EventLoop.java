package dev.glomers.node;

import dev.glomers.node.LineReader.ReadLines;
import dev.glomers.protocol.Message;
import dev.glomers.runtime.Node;
import dev.glomers.runtime.StorageException;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The thread on which everything in a node happens. */
final class EventLoop {
  private final Node node;
  private final RealScheduler scheduler;
  private final LineQueue inbox;
  private final LineWriter writer;
  private final Consumer<String> log;
  private final Consumer<String> onNewTest;
  private final Backlog backlog;

  /** No client has waited since before this time, however long its request lay in the pipe. */
  private long clientsWaitFromNanos = Long.MIN_VALUE;

  /**
   * @param onNewTest is given the node's name when Maelstrom begins a test, before the node starts
   */
  EventLoop(
      Node node,
      RealScheduler scheduler,
      LineQueue inbox,
      LineWriter writer,
      Consumer<String> log,
      Consumer<String> onNewTest) {
    this.node = node;
    this.scheduler = scheduler;
    this.inbox = inbox;
    this.writer = writer;
    this.log = log;
    this.onNewTest = onNewTest;
    backlog = new Backlog(scheduler.now().toNanos());
  }

  /**
   * Runs until the input has ended, all output is written, and every request is answered or the
   * time-out over; or until the output is closed. If the storage failed, throws its exception and
   * leaves pending output unwritten.
   */
  void run(Duration drainTimeout) {
    inbox.expect(node::bodyOf);
    Thread writing = start("writer", () -> writer.write(this::closed));
    try {
      while (!writer.closed() && !inbox.hasEnded()) {
        step();
      }
      Duration deadline = scheduler.now().plus(drainTimeout);
      // Or the last step would wait for longer
      scheduler.after(drainTimeout, () -> {});
      while (!writer.closed() && node.unanswered() > 0 && scheduler.now().compareTo(deadline) < 0) {
        step();
      }
      writer.end();
      writing.join();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private void closed(IOException e) {
    // Maelstrom just closes the pipe at the end
    if (!"Broken pipe".equals(e.getMessage())) {
      log.accept("cannot write: " + e.getMessage());
    }
    inbox.wake();
  }

  /** Handles some lines and what is due; if there is nothing, waits for it. */
  private void step() throws InterruptedException {
    ReadLines next = inbox.poll(0);
    if (next == null) {
      writer.flush();
      next = inbox.poll(scheduler.nanosUntilNext(Backlog.NAP_NANOS));
      backlog.running(scheduler.now().toNanos());
    }
    // Lines that came before a timer was due are received before it runs, however long that takes.
    for (int i = 0; next != null; i++) {
      receive(next);
      next = i < LineQueue.CAPACITY ? inbox.poll(0) : null;
    }
    for (Runnable task = task(); task != null; task = task()) {
      try {
        task.run();
      } catch (StorageException e) {
        throw e;
      } catch (RuntimeException e) {
        log.accept("timer failed: " + e);
      }
    }
  }

  private void receive(ReadLines arrival) {
    backlog.running(scheduler.now().toNanos());
    long cameNanos = backlog.since(scheduler.nanos(arrival.sinceNanos()));
    for (Message message : arrival.messages()) {
      Duration came = Duration.ofNanos(Math.max(cameNanos, clientsWaitFromNanos));
      if (!node.isInitialised() && "init".equals(message.type())) {
        initialise(message, came);
      } else {
        node.receive(message, came);
      }
    }
  }

  private void initialise(Message init, Duration came) {
    NodeStart start = NodeStart.of(init).orElse(null);
    if (start != null && start.reason() == NodeStart.Reason.NEW_TEST) {
      onNewTest.accept(start.nodeId());
    }
    node.receive(init, came);
    // Clients begin only after init_ok, except when the node is restarted during a test.
    if (start == null || start.reason() != NodeStart.Reason.RESTART) {
      clientsWaitFromNanos = scheduler.now().toNanos();
    }
  }

  private @Nullable Runnable task() {
    Runnable posted = inbox.task();
    return posted == null ? scheduler.takeDue() : posted;
  }

  /** Starts a thread that does not keep the process alive, because a read may block for ever. */
  static Thread start(String name, Runnable body) {
    Thread thread = new Thread(body, name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }
}
