package dev.glomers.simulation.world;

import dev.glomers.runtime.watchdog.NodeBug;
import dev.glomers.runtime.watchdog.StallMonitor;
import dev.glomers.runtime.watchdog.Watchdog;
import dev.glomers.simulation.logging.LogCapture;
import dev.glomers.simulation.logging.NodeLog;
import dev.glomers.simulation.network.Clock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the code of a world's simulated nodes, one event at a time. During an event, logging goes to
 * the node's log, and a {@link Watchdog} looks for blocking. If the event reveals a {@link
 * NodeBug}, the run ends after that event, whether or not the node catches the exception. The run
 * also ends, but without a verdict, if another thread uses a node.
 */
public final class EventRunner {
  private final Clock clock;

  /** The watchdog; null unless this runner has set up the watchdog and the capture of logging. */
  private @Nullable Watchdog watchdog;

  /** Whether the set-up is kept after an event, because {@link #runMany} is running. */
  private boolean keepsSetUp;

  /** The ID of the node whose event is running, or null between events. */
  private @Nullable String runningNode;

  /** The first bug of the current event. The watchdog's thread may set this field too. */
  private volatile @Nullable NodeBugEvidence bug;

  /** The thread that runs the events; null exactly if {@link #watchdog} is null. */
  private @Nullable Thread loopThread;

  /** Describes the first use of a node by another thread. That thread sets this field. */
  private volatile @Nullable String useByOtherThread;

  EventRunner(Clock clock) {
    this.clock = clock;
  }

  /**
   * Calls an action that causes many events, which then share one set-up, and returns its result.
   */
  public <T> T runMany(Supplier<T> action) {
    boolean keptSetUp = keepsSetUp;
    keepsSetUp = true;
    try {
      return action.get();
    } finally {
      keepsSetUp = keptSetUp;
      if (runningNode == null) {
        tearDownUnlessKept();
        requireSingleThread();
      }
    }
  }

  /**
   * Returns whether the calling thread may change the world on behalf of a node. If it may not, the
   * run ends after the next event.
   */
  boolean admitsCurrentThread(String node) {
    Thread owner = loopThread;
    if (owner == null || owner.equals(Thread.currentThread())) {
      return true;
    }
    if (useByOtherThread == null) {
      useByOtherThread =
          "the run has no verdict, because the thread \"%s\" used the node %s, and the simulator controls only the event loop"
              .formatted(Thread.currentThread().getName(), node);
    }
    return false;
  }

  private void requireSingleThread() {
    String use = useByOtherThread;
    if (use != null) {
      throw new CannotSimulateException(use);
    }
  }

  /**
   * Runs one event of a node.
   *
   * @throws Violation if the event revealed a bug in a node
   */
  void run(String node, NodeLog log, Runnable event) {
    if (runningNode != null) {
      // A test may react to a reply with another request, while the replying node is still running.
      log.run(event);
      return;
    }
    Watchdog attached = watchdog != null ? watchdog : setUp();
    runningNode = node;
    attached.beginEvent();
    try {
      log.run(event);
    } finally {
      endEvent(node, attached);
    }
  }

  /** Throws the event's bug, if any. That replaces any exception that the bug has caused. */
  private void endEvent(String node, Watchdog attached) {
    NodeBug blockingCall = attached.endEvent();
    if (blockingCall != null) {
      report(node, blockingCall);
    }
    runningNode = null;
    tearDownUnlessKept();
    requireSingleThread();
    NodeBugEvidence found = bug;
    if (found != null) {
      bug = null;
      if (found.bug().kind() == NodeBug.Kind.BLOCKED) {
        Thread.interrupted(); // Clears the watchdog's interrupt, if the node has not consumed it.
      }
      throw new Violation(found.toAnomaly());
    }
  }

  /** Makes the run end after the current event, because of a node's bug. */
  void report(String node, NodeBug found) {
    if (bug == null) {
      bug = new NodeBugEvidence(node, clock.nowNanos(), found);
    }
  }

  private Watchdog setUp() {
    LogCapture.open();
    Watchdog attached = Watchdog.attach();
    watchdog = attached;
    loopThread = Thread.currentThread();
    StallMonitor.watch(attached, wait -> report(String.valueOf(runningNode), wait));
    return attached;
  }

  private void tearDownUnlessKept() {
    if (watchdog != null && !keepsSetUp) {
      StallMonitor.unwatch(watchdog);
      watchdog.detach();
      watchdog = null;
      loopThread = null;
      LogCapture.close();
    }
  }
}
