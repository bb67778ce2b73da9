package dev.glomers.simulation.workload;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A check that could not be made in a run, with the reason. A skipped check does not make the run
 * invalid; reports list it as "not checked".
 */
public sealed interface SkippedCheck {
  /** Returns a text for people: the name of the skipped check, a colon, and the reason. */
  String description();

  /**
   * Restores a skipped check from its description, as stored in a report or by a user's program.
   */
  static SkippedCheck ofDescription(String description) {
    for (Simple known : Simple.values()) {
      if (known.description().equals(description)) {
        return known;
      }
    }
    return EndedEarly.parse(description).orElseGet(() -> new Text(description));
  }

  /** The skipped checks that need no further data. */
  enum Simple implements SkippedCheck {
    NODES_WERE_DOWN("availability: nodes were killed or paused"),
    FAULTS_NEVER_ENDED("liveness and convergence: the faults never ended"),
    MINORITY_NEVER_HEALED("nodes outside the core: the faults never ended for them"),
    RUN_ENDED_EARLY("the rest of the run: the failure stopped it"),
    MANUAL_REQUESTS("the history: the checker does not know the requests that were sent by hand"),
    NO_INVARIANTS("invariants during the run: the nodes state none"),
    VERSIONS_NOT_INSPECTABLE("the full order of each key's versions: the nodes do not expose it"),
    NO_ISOLATION_MODEL("isolation: none of the requested consistency models is transactional"),
    POLLS_MAY_BE_SLOW("unreached: the network's latency may have held back the final polls"),
    SEQ_KV_WENT_BACK(
        "went-back: reads from seq-kv went back themselves, through a bug of Maelstrom that --no-wrap-around turns off");

    private final String description;

    Simple(String description) {
      this.description = description;
    }

    @Override
    public String description() {
      return description;
    }
  }

  /** The clients stopped at some time before the end, because the run was certain to be invalid. */
  record EndedEarly(long timeMillis) implements SkippedCheck {
    private static final Pattern TIME =
        Pattern.compile("ended early, because it was certain to fail at (\\d{1,9})[.,](\\d{3}) s");

    @Override
    public String description() {
      return ("the rest of the run: the test ended early, because it was certain to fail at %.3f s"
              + " (--run-to-end runs all of it)")
          .formatted(timeMillis / 1e3);
    }

    private static Optional<SkippedCheck> parse(String description) {
      Matcher time = TIME.matcher(description);
      return time.find()
          ? Optional.of(new EndedEarly(Long.parseLong(time.group(1) + time.group(2))))
          : Optional.empty();
    }
  }

  /** The machine was so busy that it ran events late, which adds to the measured latencies. */
  record MachineOverloaded(long maxDelayMillis) implements SkippedCheck {
    @Override
    public String description() {
      return "latencies up to %d ms: this machine at times ran that far behind"
          .formatted(maxDelayMillis);
    }
  }

  /** The test's latency is so high that even a correct node may time out a final operation. */
  record HighLatency(long latencyMillis) implements SkippedCheck {
    @Override
    public String description() {
      return "unanswered: a latency of %d ms may be the reason".formatted(latencyMillis);
    }
  }

  /** A final operation timed out while the network was too slow for any algorithm to reply. */
  record UnavoidableTimeout(String operationName, String node, SlowNetwork excuse)
      implements SkippedCheck {
    @Override
    public String description() {
      return "unanswered: a %s at %s timed out, but %s"
          .formatted(operationName, node, excuse.description());
    }
  }

  /** No operation of one type succeeded, but a correct node could have failed all of them too. */
  record NoSuccess(String operationName, Excuse excuse) implements SkippedCheck {
    @Override
    public String description() {
      return "never-ok: no %s succeeded, which Maelstrom calls invalid, but %s"
          .formatted(operationName, excuse.description());
    }
  }

  /** The search for a linearization of one key gave up at a limit on its size. */
  record SearchTooLarge(int key, int limit, String limitedQuantity) implements SkippedCheck {
    @Override
    public String description() {
      return "whether key %d is linearizable: more than %d %s"
          .formatted(key, limit, limitedQuantity);
    }
  }

  /** A skipped check of which only the description is known. */
  record Text(String description) implements SkippedCheck {}

  /** A reason why operations failed that is not the fault of the nodes. */
  sealed interface Excuse {
    String description();
  }

  /** The test injects faults, which may have made the operations fail. */
  record Faults() implements Excuse {
    @Override
    public String description() {
      return "faults may be the reason";
    }
  }

  /** An error was the correct result of each operation, such as a read of a missing key. */
  record ErrorsWereCorrect() implements Excuse {
    @Override
    public String description() {
      return "none of them found the value that it needed";
    }
  }

  /** The message delays that no algorithm can avoid added up to the clients' timeout or more. */
  record SlowNetwork(long unavoidableMillis, long timeoutMillis) implements Excuse {
    @Override
    public String description() {
      return ("the network was so slow that any algorithm could need %d ms,"
              + " and clients wait only %d ms")
          .formatted(unavoidableMillis, timeoutMillis);
    }
  }
}
