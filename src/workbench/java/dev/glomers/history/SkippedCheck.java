package dev.glomers.history;

/**
 * A check that could not be made in a run, with the reason. A skipped check does not make the run
 * invalid, but some {@linkplain #leavesVerdictOpen make it inconclusive}. Reports list each as "not
 * checked".
 */
public sealed interface SkippedCheck {
  /**
   * Returns a text for people: the name of the skipped check, a colon, and the reason. If the user
   * can do something to get the check decided, the text says what.
   */
  String description();

  /** Returns a key that is equal for the checks which one remedy decides. */
  default String remedyKey() {
    return description();
  }

  /**
   * Returns whether the test asked for this check, and the run could not decide it, so that a bug
   * may have gone unnoticed.
   */
  default boolean leavesVerdictOpen() {
    return false;
  }

  /** The skipped checks that need no further data. */
  enum Simple implements SkippedCheck {
    NODES_WERE_DOWN("availability: nodes were killed or paused"),
    FAULTS_NEVER_ENDED("liveness and convergence: the faults never ended"),
    MINORITY_NEVER_HEALED("nodes outside the core: the faults never ended for them"),
    RUN_ENDED_EARLY("the rest of the run: the failure stopped it"),
    MANUAL_REQUESTS("the history: requests were sent by hand; run the test again without them"),
    NO_INVARIANTS("invariants during the run: the nodes state none"),
    VERSIONS_NOT_INSPECTABLE("the full order of each key's versions: the nodes do not expose it"),
    NO_ISOLATION_MODEL("isolation: none of the requested consistency models is transactional"),
    LATENCY_ENDED(
        "recovery on a slow network: the latency could cause timeouts in any algorithm, so it ended with the faults"),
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

    @Override
    public boolean leavesVerdictOpen() {
      return this == RUN_ENDED_EARLY || this == MANUAL_REQUESTS || this == SEQ_KV_WENT_BACK;
    }
  }

  /** The clients stopped at some time before the end, because the run was certain to be invalid. */
  record EndedEarly(long timeMillis) implements SkippedCheck {
    @Override
    public String description() {
      return ("the rest of the run: the test ended early, because it was certain to fail at %.3f s"
              + " (--run-to-end runs all of it)")
          .formatted(timeMillis / 1e3);
    }

    @Override
    public boolean leavesVerdictOpen() {
      return true;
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

  /**
   * None of some operations succeeded, but a correct node could have failed all of them too.
   *
   * @param operation names these operations in the singular, as in {@code cas} or {@code operation
   *     at n1}
   */
  record NoSuccess(String operation, Excuse excuse) implements SkippedCheck {
    @Override
    public boolean leavesVerdictOpen() {
      return true;
    }

    @Override
    public String description() {
      return "never-ok: no %s succeeded, %s".formatted(operation, excuse.description);
    }

    @Override
    public String remedyKey() {
      return excuse.option;
    }
  }

  /** The search for a linearization of one key gave up at a limit on its size. */
  record SearchTooLarge(int key, int limit, String limitedQuantity) implements SkippedCheck {
    @Override
    public boolean leavesVerdictOpen() {
      return true;
    }

    @Override
    public String description() {
      return "whether key %d is linearizable: more than %d %s; lower --node-count"
          .formatted(key, limit, limitedQuantity);
    }

    @Override
    public String remedyKey() {
      return "--node-count";
    }
  }

  /** The simulator may have caused the failure of a run. The cause is a clause. */
  record Doubt(String cause) implements SkippedCheck {
    @Override
    public String description() {
      return "whether the simulator has caused the failure: " + cause;
    }
  }

  /** A skipped check that was read from a file, or that describes a construct of a user's bean. */
  record Text(String description, boolean leavesVerdictOpen, String remedyKey)
      implements SkippedCheck {
    public Text(String description, boolean leavesVerdictOpen) {
      this(description, leavesVerdictOpen, description);
    }
  }

  /**
   * A possible reason why operations failed that is not the fault of the nodes, with its remedy. A
   * lower {@code --nemesis-interval} is no remedy, because a short outage still loses a request.
   */
  enum Excuse {
    NODE_DOWN("because each went to a killed or paused node; raise %s", "--time-limit"),
    FAULTS("perhaps because of the faults; raise %s", "--time-limit"),
    SLOW_NETWORK("perhaps because the network is too slow; lower %s", "--latency"),
    SHORT_TEST(
        "perhaps because the test has too few operations; raise %s or --rate", "--time-limit"),
    NEVER_HEALED("perhaps because the faults never ended for that node; use %s all", "--heal");

    private final String description;
    private final String option;

    Excuse(String template, String option) {
      this.description = template.formatted(option);
      this.option = option;
    }
  }
}
