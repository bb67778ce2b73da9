package dev.glomers.simulation.limits;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.support.error.HeapAdvice;
import dev.glomers.support.error.UserError;
import java.util.Optional;

/**
 * Refuses a test that cannot finish, and warns of a test that is slow. A test cannot finish if its
 * {@link MemoryEstimate} exceeds the heap, or if it simulates so much time that it would take days.
 */
public final class SizeLimits {
  /** The number of nodes times the simulated seconds that takes about a day to simulate. */
  private static final long MAX_NODE_SECONDS = 10_000_000_000L;

  // A run above either of these sizes takes more than a few seconds.
  private static final double LARGE_NODE_SECONDS = 500_000;
  private static final double LARGE_BYTES = 500e6;

  private static final String NODE_SECONDS_OPTIONS =
      "--node-count, --time-limit, --recovery or --latency";

  private SizeLimits() {}

  /**
   * Checks a test against the heap of this process.
   *
   * @throws UserError if the test is too large; the message names the options to lower
   */
  public static void requireFeasible(OfficialTest test, MemoryEstimate memory) {
    requireFeasible(test, memory, Runtime.getRuntime().maxMemory());
  }

  static void requireFeasible(OfficialTest test, MemoryEstimate memory, long heapBytes) {
    if (memory.bytes() > heapBytes) {
      throw new UserError(
          "this test needs about %s of memory, and Java's heap has %s. Lower %s, or %s"
              .formatted(
                  format(memory.bytes()),
                  format((double) heapBytes),
                  memory.costliestOptions(),
                  HeapAdvice.remedy()));
    }
    if (nodeSeconds(test) > MAX_NODE_SECONDS) {
      throw new UserError("this test would take days to simulate. Lower " + NODE_SECONDS_OPTIONS);
    }
  }

  /** Returns a message for the user if a run of the test takes more than a few seconds. */
  public static Optional<String> warning(Part part, OfficialTest test, MemoryEstimate memory) {
    boolean needsMuchMemory = memory.bytes() > LARGE_BYTES;
    if (!needsMuchMemory && nodeSeconds(test) <= LARGE_NODE_SECONDS) {
      return Optional.empty();
    }
    return Optional.of(
        ("this is a large test for %s, which may take minutes or hours. For a quicker one, press"
                + " Ctrl-C and lower %s")
            .formatted(part, needsMuchMemory ? memory.costliestOptions() : NODE_SECONDS_OPTIONS));
  }

  /** Measures the simulated time. Even an idle node costs time, because its timers fire. */
  private static double nodeSeconds(OfficialTest test) {
    // The recovery begins only once the messages in flight have arrived.
    double drainSeconds = test.latency() / 1000.0;
    return test.nodeCount() * (test.timeLimit() + drainSeconds + test.get(TestOption.RECOVERY));
  }

  private static String format(double bytes) {
    return bytes < 10e9 ? Math.round(bytes / 1e6) + " MB" : Math.round(bytes / 1e9) + " GB";
  }
}
