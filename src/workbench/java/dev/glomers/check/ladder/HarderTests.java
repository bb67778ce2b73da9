package dev.glomers.check.ladder;

import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.workload.catalog.Trait;
import dev.glomers.workload.catalog.Workloads;
import java.util.ArrayList;
import java.util.List;

/**
 * The tests at the top of a part's {@link Ladder}. A harder test has more clients than the official
 * test, or a fault that Maelstrom's command cannot cause, so its failure is only a weakness.
 */
final class HarderTests {
  /** Each start of a fault draws its strength anew, so the harder tests have many short faults. */
  private static final int FAULT_SECONDS = Ladder.SHORT_TRIAL_SECONDS;

  private static final double FAULT_INTERVAL_SECONDS = 0.5;

  /** Real processes repeat each harder test less often, because they share the machine. */
  private static final int SEEDS_OF_PROCESSES = 2;

  /** Two readings of a clock collide only at a high rate. */
  private static final double CLOCK_RATE = 500;

  private static final int BUSY_CLIENTS_PER_NODE = 4;

  /** Two rare kinds of requests seldom meet at a node that has fewer clients than this. */
  private static final int CROWD_PER_NODE = 16;

  private static final double CROWD_RATE = 1000;

  private static final int CONSUMERS_PER_NODE = 8;

  /**
   * A long log stays in use until all consumers are polling it. The final polls must still reach
   * its end, although a correct node may return only one message for each.
   */
  private static final int SHARED_LOG_LENGTH = 32;

  /** Interleaving makes requests overlap by itself, so it needs no higher rate than this. */
  private static final double MIN_BUSY_RATE = 200;

  private static final double MAX_BUSY_RATE = 2000;

  /** The work of a broadcast grows with the number of nodes, so a larger cluster gets less load. */
  private static final double BUSY_RATE_TIMES_NODES = 5000;

  private final Ladder ladder;
  private final List<String> advisedFaults;

  /** The last official test, which is the hardest. */
  private final OfficialTest official;

  /** One second of that test, without faults. */
  private final OfficialTest brief;

  HarderTests(Ladder ladder) {
    this.ladder = ladder;
    advisedFaults = ladder.advisedFaults();
    official = ladder.lastOfficialTest();
    brief = ladder.brief().test();
  }

  /**
   * Returns the tests beyond the official one that can affect the nodes.
   *
   * @param transcript the messages of an earlier test, which show whom the nodes talk to
   */
  List<Trial> trials(Transcript transcript) {
    int seeds = seedCount();
    int fewerSeeds = Math.max(1, seeds - 1);
    List<Trial> trials = new ArrayList<>();
    if (!advisedFaults.isEmpty()) {
      String description = "a test with " + Ladder.describeFaults(advisedFaults);
      trials.addAll(
          Trial.withSeeds(
              TrialKind.ADVISED_FAULTS,
              description,
              brief.but().nemesis(advisedFaults).build(),
              fewerSeeds));
      OfficialTest advised = official.but().nemesis(advisedFaults).build();
      for (Trial trial : ladder.conditionsOf(advised).longPartition()) {
        trials.add(new Trial(TrialKind.ADVISED_FAULTS, description, trial.test(), trial.seed()));
      }
    }
    for (OfficialTest test : testsWithMoreClients(transcript)) {
      trials.addAll(
          Trial.withSeeds(
              TrialKind.MORE_CLIENTS,
              "a test with more clients",
              test,
              ladder.seedsBesideSearch(seeds)));
    }
    if (transcript.messages().stream().anyMatch(RecordedMessage::isToService)) {
      // Nodes that wait for a store cannot answer every client in time.
      OfficialTest patient = withoutAvailability(brief);
      trials.addAll(
          Trial.withSeeds(
              TrialKind.SLOW_STORES,
              "a test with slow stores",
              withFault(patient, Fault.SLOW_SERVICES),
              seeds));
      trials.addAll(
          Trial.withSeeds(
              TrialKind.STORE_MESSAGE_LOSS,
              "a test in which a store's messages get lost",
              withFault(patient, Fault.SERVICE_LOSS),
              seeds));
    }
    if (transcript.hasMessageBetweenNodes()) {
      if (shouldTolerateLoss()) {
        trials.addAll(
            Trial.withSeeds(
                TrialKind.MESSAGE_LOSS,
                "a test with message loss",
                withFault(brief, Fault.LOSS),
                seeds));
      }
      trials.addAll(
          Trial.withSeeds(
              TrialKind.REORDERING,
              "a test with reordered messages",
              withFault(brief, Fault.REORDERING),
              fewerSeeds));
    }
    if (ladder.isSimulated()) {
      OfficialTest fast = brief.but().rate(Math.min(official.rate(), CLOCK_RATE)).build();
      trials.addAll(
          Trial.withSeeds(
              TrialKind.JUMPING_CLOCKS,
              "a test with clocks that jump",
              withFault(fast, Fault.CLOCK),
              1));
    }
    return trials;
  }

  private int seedCount() {
    if (ladder.isLargeCluster()) {
      return 1;
    }
    return ladder.isSimulated() ? Ladder.SEEDS : SEEDS_OF_PROCESSES;
  }

  /** The course asks for retries from its first lossy broadcast on, and not in the parts before. */
  private boolean shouldTolerateLoss() {
    return !Workloads.of(brief).has(Trait.LOSS_IS_A_LATER_PART)
        || !official.nemesis().isEmpty()
        || !advisedFaults.isEmpty();
  }

  /**
   * Returns a harder trial without all that makes it harder. If this trial fails too, the nodes
   * have a bug that Maelstrom can find.
   */
  Trial withoutHardship(Trial harder) {
    OfficialTest test =
        harder
            .test()
            .but()
            .nemesis(
                harder.test().nemesis().stream().filter(Fault.INTERLEAVING.id()::equals).toList())
            .concurrency(brief.concurrency())
            .keyCount(brief.get(TestOption.KEY_COUNT))
            .maxWritesPerKey(brief.get(TestOption.MAX_WRITES_PER_KEY))
            .without(TestOption.ASSIGN_EVERY)
            .rate(Math.min(harder.test().rate(), official.rate()))
            .build();
    return Trial.small(test, harder.seed());
  }

  private List<OfficialTest> testsWithMoreClients(Transcript transcript) {
    if (!Workloads.of(brief).has(Trait.COMMITTED_OFFSETS)) {
      return List.of(withMoreClients(transcript));
    }
    // Interleaving holds back too many requests for commits to race, so it keeps its own test.
    return ladder.canBePreempted()
        ? List.of(withMoreClients(transcript), withRacingCommits())
        : List.of(withRacingCommits());
  }

  private OfficialTest withMoreClients(Transcript transcript) {
    OfficialTest delayed = ladder.isSimulated() ? OfficialRun.withPipeDelays(brief) : brief;
    OfficialTest.Builder test = delayed.but().concurrency(BUSY_CLIENTS_PER_NODE + "n");
    if (!ladder.canBePreempted()) {
      // Requests go to the nodes in turn, so they overlap only at a high rate.
      double rate = Math.min(MAX_BUSY_RATE, Math.floor(BUSY_RATE_TIMES_NODES / brief.nodeCount()));
      return test.rate(Math.max(MIN_BUSY_RATE, rate)).build();
    }
    test.nemesis(List.of(Fault.INTERLEAVING.id()))
        .nemesisInterval(Conditions.ENDLESS_INTERVAL_SECONDS);
    if (transcript.messages().stream().anyMatch(RecordedMessage::isBetweenServers)) {
      return test.rate(Math.max(MIN_BUSY_RATE, official.rate())).build();
    }
    // Requests that a node answers alone are cheap, and cannot make each other time out.
    return test.concurrency(CROWD_PER_NODE + "n")
        .rate(CROWD_RATE)
        .timeLimit(Math.max(1, FAULT_SECONDS / brief.nodeCount()))
        .build();
  }

  /**
   * Lets many consumers share one log, so that a lower commit often arrives after a higher one, or
   * together with it. The next commit repairs an overwritten offset within milliseconds, so every
   * second operation lists the committed offsets.
   */
  private OfficialTest withRacingCommits() {
    return OfficialRun.withPipeDelays(brief)
        .but()
        .concurrency(CONSUMERS_PER_NODE + "n")
        .rate(MAX_BUSY_RATE)
        .keyCount(1)
        .maxWritesPerKey(SHARED_LOG_LENGTH)
        .with(TestOption.ASSIGN_EVERY, 2)
        .build();
  }

  /** A command can lower the part's availability to 0, but it cannot remove the option. */
  private static OfficialTest withoutAvailability(OfficialTest test) {
    return test.but().availability(test.availability().map(required -> "0")).build();
  }

  private static OfficialTest withFault(OfficialTest test, Fault fault) {
    return test.but()
        .nemesis(List.of(fault.id()))
        .timeLimit(FAULT_SECONDS)
        .nemesisInterval(FAULT_INTERVAL_SECONDS)
        .build();
  }
}
