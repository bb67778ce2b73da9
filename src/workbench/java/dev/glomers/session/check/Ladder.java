package dev.glomers.session.check;

import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.PartConfig;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.evidence.CommonAnomalies;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.Evidence;
import dev.glomers.workload.Certainty;
import dev.glomers.workload.catalog.AnomalyKinds;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The tests of one part, from the smallest to the hardest.
 *
 * <p>The official tests are those that the part's statement asks for. A small test is a reduced
 * official test: it is shorter, and has no more nodes, clients, load or faults. Its failure is
 * therefore one that the official test could have too, and so is the failure of a trial from the
 * part's {@link Conditions}. A harder test has more clients than the official test, or a fault that
 * Maelstrom's command cannot cause, so its failure is only a weakness.
 */
final class Ladder {
  private static final String SMALL = "a small test";
  private static final int TINY_NODE_COUNT = 2;
  private static final int LARGE_NODE_COUNT = 15;
  private static final double TINY_RATE = 10;
  private static final double SMALL_RATE = 100;

  /** A random fault often misses, and a store is not always stale, so each gets several seeds. */
  private static final int SEEDS = 3;

  /** Each start of a fault draws its strength anew, so the harder tests have many short faults. */
  private static final int FAULT_SECONDS = 3;

  private static final double FAULT_INTERVAL_SECONDS = 0.5;

  /** Real processes repeat each harder test less often, because they share the machine. */
  private static final int SEEDS_OF_PROCESSES = 2;

  /** Two readings of a clock collide only at a high rate. */
  private static final double CLOCK_RATE = 500;

  private static final int BUSY_CLIENTS_PER_NODE = 4;

  /** Two rare kinds of requests seldom meet at a node that has fewer clients than this. */
  private static final int CROWD_PER_NODE = 16;

  private static final double CROWD_RATE = 1000;

  /** Interleaving makes requests overlap by itself, so it needs no higher rate than this. */
  private static final double MIN_BUSY_RATE = 200;

  private static final double MAX_BUSY_RATE = 2000;

  /** The work of a broadcast grows with the number of nodes, so a larger cluster gets less load. */
  private static final double BUSY_RATE_TIMES_NODES = 5000;

  private static final int OPERATIONS_OF_LARGE_BACKLOG = 1500;

  /** Nodes that can just keep up with the official rate need a third of this for any backlog. */
  private static final double BACKLOG_SECONDS = 60;

  private final Part part;
  private final boolean isSimulated;
  private final boolean canBePreempted;

  private final List<Trial> official = new ArrayList<>();
  private final List<String> requiredFaults;
  private final List<String> advisedFaults;

  /** One second of the last official test, which is the hardest, without faults. */
  private final OfficialTest brief;

  /** Creates the ladder for simulated nodes that cannot be preempted. */
  Ladder(Part part) {
    this(part, /* isSimulated= */ true, /* canBePreempted= */ false);
  }

  Ladder(Part part, boolean isSimulated, boolean canBePreempted) {
    this.part = part;
    this.isSimulated = isSimulated;
    this.canBePreempted = canBePreempted;
    for (OfficialTest test : part.tests()) {
      addOfficial("the official test", test);
    }
    PartConfig.Check settings = part.config(PartConfig.class).check();
    requiredFaults = settings.requiredFaults().orElse(List.of());
    OfficialTest hardest = part.tests().get(part.tests().size() - 1);
    if (!requiredFaults.isEmpty()) {
      hardest = hardest.but().nemesis(requiredFaults).build();
      addOfficial("the official test with " + describe(requiredFaults), hardest);
    }
    advisedFaults = settings.advisedFaults().orElse(List.of());
    brief =
        hardest
            .but()
            .timeLimit(1)
            .rate(Math.min(hardest.rate(), SMALL_RATE))
            .nemesis(List.of())
            .build();
  }

  private void addOfficial(String description, OfficialTest test) {
    // Real processes start at different moments by themselves.
    OfficialTest started = isSimulated ? OfficialRun.withUsualStartup(test) : test;
    // A limit describes a typical run, and not the worst one.
    boolean hasLimits = part.tests().contains(test) && !part.limit().values().isEmpty();
    official.add(new Trial(description, started, hasLimits ? 1 : OfficialRun.worstSeedOf(test)));
  }

  /** Returns the index in {@link Part#tests} of a trial's test, or -1 if it is none of those. */
  int indexInPart(OfficialTest test) {
    return official.stream().limit(part.tests().size()).map(Trial::test).toList().indexOf(test);
  }

  private OfficialTest lastOfficialTest() {
    return official.get(official.size() - 1).test();
  }

  private static String describe(List<String> faults) {
    return faults.equals(List.of(Fault.PARTITION.id())) ? "partitions" : "faults";
  }

  /** Returns a text that changes whenever a setting changes the tests or their limits. */
  String describeSettings() {
    return List.of(
            official.stream().map(trial -> trial.test().options()).toList(),
            advisedFaults,
            part.config(PartConfig.class).check().store(),
            part.config(PartConfig.class).check().advisedLatency(),
            new TreeMap<>(part.limit().values()))
        .toString();
  }

  /** Returns the tests that come before the official tests. The first has at most two nodes. */
  List<Trial> small() {
    OfficialTest last = lastOfficialTest();
    OfficialTest tiny = brief.but().rate(Math.min(brief.rate(), TINY_RATE)).build();
    int tinyNodeCount = Math.min(tiny.nodeCount(), TINY_NODE_COUNT);
    Set<Trial> trials = new LinkedHashSet<>();
    trials.add(new Trial(SMALL, tiny.but().nodeCount(tinyNodeCount).build(), 1));
    trials.add(new Trial(SMALL, tiny, 1));
    trials.add(brief());
    if (!last.nemesis().isEmpty()) {
      // The first fault starts at once, and ends at the time limit.
      trials.addAll(
          withSeeds(
              SMALL + " with " + describe(last.nemesis()),
              brief.but().nemesis(last.nemesis()).build(),
              // The simulator's conditions include partitions of every shape.
              isSimulated || isLargeCluster() ? 1 : SEEDS));
    }
    if (isSimulated) {
      trials.addAll(conditions().firstRound());
    } else {
      OfficialTest slowStart =
          brief
              .but()
              .rate(last.rate())
              .with(TestOption.STARTUP, OfficialRun.SLOW_STARTUP_MILLIS)
              .build();
      trials.add(new Trial(SMALL + " with a slow start", slowStart, 3));
    }
    return List.copyOf(trials);
  }

  Conditions conditions() {
    return new Conditions(lastOfficialTest(), isSimulated, canBePreempted);
  }

  /** Returns whether a trial lasts so long that repeating it would make the user wait. */
  boolean isLong(Trial trial) {
    return official.contains(trial) || trial.test().timeLimit() > FAULT_SECONDS;
  }

  /** Returns the small test whose figures predict those of the official test. */
  Trial brief() {
    return new Trial(SMALL, brief, 2);
  }

  /**
   * Returns a trial's run with the anomalies that count on the ladder. An official test also fails
   * by any objection of Maelstrom, and has the weaknesses that {@link OfficialAdvice} finds. Any
   * other run counts for nothing if its only failures are of the kinds that a correct node can have
   * by chance, because the official test will decide those.
   */
  Run judge(Trial trial, Run run, Transcript transcript) {
    // An official test stays official when it is repeated with more time.
    if (official.stream()
        .anyMatch(each -> withBacklogTime(each.test()).equals(withBacklogTime(trial.test())))) {
      return OfficialAdvice.addWeaknesses(part, failIfMaelstromObjects(run), transcript);
    }
    Run failures = run.without(Anomaly::isWeakness);
    boolean mayBeChance =
        !failures.valid() && failures.anomalies().stream().allMatch(this::needsManyOperations);
    return mayBeChance ? run.without(anomaly -> true) : run;
  }

  /** A run that has failed anyway keeps its own anomalies, which explain more. */
  private static Run failIfMaelstromObjects(Run run) {
    List<String> objections = run.maelstrom().sentences();
    if (objections.isEmpty() || !run.without(Anomaly::isWeakness).valid()) {
      return run;
    }
    return run.with(CommonAnomalies.REJECTED.toAnomaly(new Evidence.Text(objections.get(0))));
  }

  private boolean needsManyOperations(Anomaly anomaly) {
    return AnomalyKinds.find(brief.workload(), anomaly.kind())
        .filter(kind -> kind.needsManyOperations(anomaly))
        .isPresent();
  }

  /**
   * Returns a trial with more time for its recovery, if its run may be invalid only because the
   * nodes are slow to work off a large backlog. No rule sets a deadline for that where Maelstrom
   * checks none.
   */
  Optional<Trial> withTimeForBacklog(Trial trial, Run run) {
    boolean hadBacklog =
        trial.test().nemesis().contains(Fault.PARTITION.id())
            && run.operations() >= OPERATIONS_OF_LARGE_BACKLOG;
    if (run.valid() || !hadBacklog || !mayOnlyBeSlow(run)) {
      return Optional.empty();
    }
    return Optional.of(new Trial(trial.description(), withBacklogTime(trial.test()), trial.seed()));
  }

  private static OfficialTest withBacklogTime(OfficialTest test) {
    return test.but().with(TestOption.RECOVERY, BACKLOG_SECONDS).build();
  }

  /** Only final operations set a deadline. A workload without any has just our own probes. */
  private static boolean mayOnlyBeSlow(Run run) {
    return AnomalyKinds.named(run.gravestAnomaly().kind()).certainty() == Certainty.AFTER_RECOVERY
        && run.history().orElseThrow().operations().stream()
            .noneMatch(operation -> operation.isFinal() && operation.isOfMaelstrom());
  }

  /** Returns whether a trial has fewer nodes than the official test. */
  boolean hasFewerNodes(Trial trial) {
    return trial.test().nodeCount() < brief.nodeCount();
  }

  List<Trial> official() {
    return List.copyOf(official);
  }

  /** Returns whether a trial is judged by its latency, which other runs beside it would distort. */
  boolean limitsLatency(Trial trial) {
    return indexInPart(trial.test()) >= 0
        && Stream.of(Figure.LATENCY_MEDIAN, Figure.LATENCY_MAX, Figure.WORST_LAG)
            .anyMatch(figure -> part.limit().find(figure).isPresent());
  }

  /**
   * Returns whether a trial has a fault that the statement requires, but omits from its command.
   */
  boolean hasFaultsBeyondCommands(Trial trial) {
    return trial.test().nemesis().stream().anyMatch(requiredFaults::contains);
  }

  /**
   * Returns the tests beyond the official one that can affect the nodes.
   *
   * @param transcript the messages of an earlier test, which show whom the nodes talk to
   */
  List<Trial> harder(Transcript transcript) {
    int seeds = seedsOfHarderTests();
    int fewerSeeds = Math.max(1, seeds - 1);
    List<Trial> trials = new ArrayList<>();
    if (!advisedFaults.isEmpty()) {
      String description = "a test with " + describe(advisedFaults);
      trials.addAll(withSeeds(description, brief.but().nemesis(advisedFaults).build(), fewerSeeds));
      OfficialTest advised = lastOfficialTest().but().nemesis(advisedFaults).build();
      for (Trial trial : new Conditions(advised, isSimulated, canBePreempted).longPartition()) {
        trials.add(new Trial(description, trial.test(), trial.seed()));
      }
    }
    // A simulated run repeats the official clients in many trials, so one seed is enough here.
    trials.addAll(
        withSeeds(
            "a test with more clients", withMoreClients(transcript), isSimulated ? 1 : seeds));
    if (transcript.messages().stream().anyMatch(RecordedMessage::isToService)) {
      // Nodes that wait for a store cannot answer every client in time.
      OfficialTest patient = withoutAvailability(brief);
      trials.addAll(
          withSeeds("a test with slow stores", withFault(patient, Fault.SLOW_SERVICES), seeds));
      trials.addAll(
          withSeeds(
              "a test in which a store's messages get lost",
              withFault(patient, Fault.SERVICE_LOSS),
              seeds));
    }
    if (transcript.hasMessageBetweenNodes()) {
      if (shouldTolerateLoss()) {
        trials.addAll(withSeeds("a test with message loss", withFault(brief, Fault.LOSS), seeds));
      }
      trials.addAll(
          withSeeds(
              "a test with reordered messages", withFault(brief, Fault.REORDERING), fewerSeeds));
    }
    if (isSimulated) {
      OfficialTest fast = brief.but().rate(Math.min(lastOfficialTest().rate(), CLOCK_RATE)).build();
      trials.addAll(withSeeds("a test with clocks that jump", withFault(fast, Fault.CLOCK), 1));
    }
    return trials;
  }

  private int seedsOfHarderTests() {
    if (isLargeCluster()) {
      return 1;
    }
    return isSimulated ? SEEDS : SEEDS_OF_PROCESSES;
  }

  /** One run of a large cluster exposes as many links to a fault as several runs of a small one. */
  private boolean isLargeCluster() {
    return brief.nodeCount() >= LARGE_NODE_COUNT;
  }

  /** The course asks for retries from its first lossy broadcast on, and not in the parts before. */
  private boolean shouldTolerateLoss() {
    return !brief.workload().equals("broadcast")
        || !lastOfficialTest().nemesis().isEmpty()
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
            .rate(Math.min(harder.test().rate(), lastOfficialTest().rate()))
            .build();
    return new Trial(SMALL, test, harder.seed());
  }

  private OfficialTest withMoreClients(Transcript transcript) {
    OfficialTest.Builder test = brief.but().concurrency(BUSY_CLIENTS_PER_NODE + "n");
    if (!canBePreempted) {
      // Requests go to the nodes in turn, so they overlap only at a high rate.
      double rate = Math.min(MAX_BUSY_RATE, Math.floor(BUSY_RATE_TIMES_NODES / brief.nodeCount()));
      return test.rate(Math.max(MIN_BUSY_RATE, rate)).build();
    }
    test.nemesis(List.of(Fault.INTERLEAVING.id()))
        .nemesisInterval(Conditions.ENDLESS_INTERVAL_SECONDS);
    if (transcript.messages().stream().anyMatch(RecordedMessage::isBetweenServers)) {
      return test.rate(Math.max(MIN_BUSY_RATE, lastOfficialTest().rate())).build();
    }
    // Requests that a node answers alone are cheap, and cannot make each other time out.
    return test.concurrency(CROWD_PER_NODE + "n")
        .rate(CROWD_RATE)
        .timeLimit(Math.max(1, FAULT_SECONDS / brief.nodeCount()))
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

  private static List<Trial> withSeeds(String description, OfficialTest test, int count) {
    return LongStream.rangeClosed(1, count)
        .mapToObj(seed -> new Trial(description, test, seed))
        .toList();
  }
}
