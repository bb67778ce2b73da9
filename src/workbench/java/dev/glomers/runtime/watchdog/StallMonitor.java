package dev.glomers.runtime.watchdog;

import dev.glomers.runtime.watchdog.Watchdog.Stall;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.text.Notice;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The thread that samples the {@link Watchdog} of every running simulation. It reacts to an event
 * that does not end in up to three steps:
 *
 * <ol>
 *   <li>It prints a warning with the node's current line. If the node is computing, nothing more
 *       happens, because a correct node on a slow machine looks the same.
 *   <li>If the node's own code is waiting, it reports that bug and interrupts the wait.
 *   <li>If the wait ignores the interrupt, as {@code join()} on a plain {@code CompletableFuture}
 *       does, Java offers no way to end it. The monitor then tells its {@linkplain
 *       #addStuckListener listeners}, which can abandon the simulation's thread.
 * </ol>
 */
public final class StallMonitor {
  /** The number of sample intervals after which a wait is interrupted. */
  private static final int INTERRUPT_INTERVALS = 3;

  /** The number of sample intervals after which a wait is considered to be endless. */
  private static final int STUCK_INTERVALS = 5;

  private static final Map<Watchdog, Simulation> simulations = new ConcurrentHashMap<>();
  private static final Set<Runnable> stuckListeners = ConcurrentHashMap.newKeySet();

  /** Whether the sampling thread is running. The lock of this class guards this field. */
  private static boolean sampling;

  private record Simulation(Thread thread, Consumer<NodeBug> onWait) {}

  private StallMonitor() {}

  /** Adds an action to run, on the monitor's thread, when a simulation can never continue. */
  public static void addStuckListener(Runnable listener) {
    stuckListeners.add(listener);
  }

  public static void removeStuckListener(Runnable listener) {
    stuckListeners.remove(listener);
  }

  /**
   * Starts to watch the simulation on the calling thread.
   *
   * @param onWait receives the bug, on the monitor's thread, before a wait is interrupted
   */
  public static synchronized void watch(Watchdog watchdog, Consumer<NodeBug> onWait) {
    simulations.put(watchdog, new Simulation(Thread.currentThread(), onWait));
    if (!sampling) {
      sampling = true;
      Tasks.newDaemon("stall monitor", StallMonitor::sampleUntilIdle).start();
    }
  }

  /** Returns the bug of a simulated node that is making this process exit, if there is one. */
  public static Optional<NodeBug> findExit() {
    for (Simulation simulation : simulations.values()) {
      NodeStack stack = NodeStack.of(simulation.thread().getStackTrace());
      if (stack.frames().stream().anyMatch(StallMonitor::isExit)) {
        return Optional.of(NodeBug.ofExit(stack));
      }
    }
    return Optional.empty();
  }

  private static boolean isExit(StackTraceElement frame) {
    return frame.getClassName().equals(Runtime.class.getName())
        && frame.getMethodName().equals("exit");
  }

  public static void unwatch(Watchdog watchdog) {
    simulations.remove(watchdog);
  }

  private static void sampleUntilIdle() {
    do {
      try {
        Thread.sleep(Watchdog.SAMPLE_INTERVAL.toMillis());
      } catch (InterruptedException e) {
        continue; // The interval was too short to count as a sample.
      }
      simulations.values().stream()
          .map(Simulation::thread)
          .distinct()
          .forEach(StallMonitor::sample);
    } while (continuesSampling());
  }

  private static synchronized boolean continuesSampling() {
    sampling = !simulations.isEmpty();
    return sampling;
  }

  /** Takes one sample of the simulation on a thread. Tests call this to let a second pass. */
  static synchronized void sample(Thread thread) {
    simulations.forEach(
        (watchdog, simulation) -> {
          if (simulation.thread().equals(thread)) {
            watchdog.sample().ifPresent(stall -> react(simulation, stall));
          }
        });
  }

  private static void react(Simulation simulation, Stall stall) {
    if (isBeingDebugged()) {
      return; // A thread at a breakpoint looks like a stalled one.
    }
    if (stall.deservesWarning()) {
      Notice.print("in a simulated node, " + stall.bug());
    }
    if (stall.waiting() && stall.intervals() >= INTERRUPT_INTERVALS) {
      simulation.onWait().accept(stall.bug());
      simulation.thread().interrupt();
    }
    if (stall.waiting() && stall.intervals() >= STUCK_INTERVALS) {
      stuckListeners.forEach(Runnable::run);
    }
  }

  private static boolean isBeingDebugged() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(option -> option.matches("-agentlib:jdwp.*|-Xrunjdwp.*"));
  }
}
