package dev.glomers.session;

import dev.glomers.output.terminal.Progress;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.session.TestPool.Repeatable;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.text.Notice;
import dev.glomers.workload.catalog.Trait;
import dev.glomers.workload.catalog.WorkloadType;
import dev.glomers.workload.catalog.Workloads;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Detects which workloads a program implements. It probes the program with a short test of each
 * workload and looks at the shape of the replies; the replies need not be correct.
 */
public final class WorkloadDetector {
  private static final int PROBE_SECONDS = 4;
  private static final int PROBE_RATE = 20;
  private static final long PROBE_SEED = 1;

  /** The nodes of a workload that needs a quorum may first have to elect a leader. */
  private static final int QUORUM_PROBE_SECONDS = 15;

  /**
   * The outcome of probing the program with one workload.
   *
   * @param implemented whether the replies matched all patterns of the workload
   * @param nodesStarted whether all nodes acknowledged {@code init} in time
   * @param failedAtStart whether a node exited or hung before any operation, as it may if its port
   *     or its lock is taken
   */
  private record Probe(boolean implemented, boolean nodesStarted, boolean failedAtStart) {}

  /**
   * How a program has reacted to the requests of some parts. It has {@linkplain RefusalProbe
   * refused} the requests of a part that is in neither list.
   *
   * @param answered the parts whose replies had the right shape, with right or wrong values
   * @param broken the other parts that the program attempts, or for which it did not start
   */
  public record Reactions(List<Part> answered, List<Part> broken) {}

  /** A probe of a program with the shortened test of one workload. */
  private interface Task<T> {
    T run(OfficialTest test, Trace listener) throws IOException;
  }

  private WorkloadDetector() {}

  /**
   * Probes a program with the workloads of some parts, and keeps the order of the parts.
   *
   * @throws java.io.EOFException if the program ends quietly with status 0 before {@code init_ok},
   *     as a library does
   */
  public static Reactions reactionsOf(TestRunner.Factory program, List<Part> parts)
      throws IOException {
    try (TestPool pool = new TestPool()) {
      Map<Part, Repeatable<Probe>> probes =
          submitProbes(pool, program.runner(Simulation::probing), parts);
      if (!awaitStart(probes)) {
        return new Reactions(List.of(), parts);
      }
      List<Part> answered = TestPool.awaitKeys(probes, Probe::implemented);
      Map<Part, Repeatable<Boolean>> refusals =
          submit(
              pool,
              parts.stream().filter(part -> !answered.contains(part)).toList(),
              (test, listener) -> new RefusalProbe(program, test, listener).isRefused(),
              refuses -> !refuses);
      return new Reactions(answered, TestPool.awaitKeys(refusals, refuses -> !refuses));
    }
  }

  /** Returns the parts whose requests a program answers with replies of the right shape. */
  static List<Part> partsAnsweredBy(TestRunner program, List<Part> parts) throws IOException {
    try (TestPool pool = new TestPool()) {
      Map<Part, Repeatable<Probe>> probes = submitProbes(pool, program, parts);
      return awaitStart(probes) ? TestPool.awaitKeys(probes, Probe::implemented) : List.of();
    }
  }

  /**
   * Returns the parts to test when the user asks for all parts, and explains the choice on stderr.
   *
   * @param name the name by which the user knows the program
   */
  public static List<Part> selectAndAnnounce(String name, TestRunner program, List<Part> parts)
      throws IOException {
    List<Part> implemented;
    try (Progress progress = Progress.start(name)) {
      progress.show("detecting its workloads");
      implemented = partsAnsweredBy(program, parts);
    }
    if (implemented.isEmpty()) {
      Notice.print(
          "%s has answered the requests of no workload; testing the first part to show why"
              .formatted(name));
      return parts.subList(0, 1);
    }
    String names = implemented.stream().map(Part::name).collect(Collectors.joining(", "));
    Notice.print("testing only the parts that %s implements: %s".formatted(name, names));
    return implemented;
  }

  private static Map<Part, Repeatable<Probe>> submitProbes(
      TestPool pool, TestRunner program, List<Part> parts) {
    return submit(
        pool, parts, (test, listener) -> probe(program, test, listener), Probe::failedAtStart);
  }

  /** Submits a task for the first part of each workload. The later parts share its result. */
  private static <T> Map<Part, Repeatable<T>> submit(
      TestPool pool, List<Part> parts, Task<T> task, Predicate<T> isDoubtful) {
    Map<String, Repeatable<T>> byWorkload = new HashMap<>();
    Map<Part, Repeatable<T>> byPart = new LinkedHashMap<>();
    for (Part part : parts) {
      OfficialTest test = shortened(part.tests().get(0));
      Repeatable<T> result =
          byWorkload.computeIfAbsent(
              test.workload(),
              unused ->
                  pool.submitRepeatable(test, listener -> task.run(test, listener), isDoubtful));
      byPart.put(part, result);
    }
    return byPart;
  }

  /**
   * Returns whether the nodes of the first probe have started. That probe starts alone, so if it
   * fails, each other probe would wait in vain too.
   */
  private static boolean awaitStart(Map<Part, Repeatable<Probe>> probes) throws IOException {
    return probes.isEmpty()
        || Tasks.await(probes.values().iterator().next().firstAttempt()).nodesStarted();
  }

  private static OfficialTest shortened(OfficialTest test) {
    WorkloadType workload = Workloads.of(test);
    return test.but()
        .timeLimit(workload.has(Trait.NEEDS_QUORUM) ? QUORUM_PROBE_SECONDS : PROBE_SECONDS)
        // The reply to the topology identifies a broadcast node, and a value could start a storm.
        .rate(workload.has(Trait.TOPOLOGY) ? 0 : PROBE_RATE)
        .nemesis(List.of())
        .with(TestOption.HEAL, "none")
        .build();
  }

  private static Probe probe(TestRunner program, OfficialTest test, Trace listener)
      throws IOException {
    List<Pattern> unmatched =
        new ArrayList<>(Workloads.of(test).replyPatterns().stream().map(Pattern::compile).toList());
    Trace replyMatcher =
        new Trace() {
          @Override
          public void sent(long timeNanos, Packet packet) {
            if (Packet.isClient(packet.dest())) {
              String reply = packet.body().replace(" ", "");
              unmatched.removeIf(pattern -> pattern.matcher(reply).find());
            }
          }
        };
    Run run = program.run(test, PROBE_SEED, Trace.all(listener, replyMatcher));
    boolean nodesStarted = run.anomalies().stream().noneMatch(CommonAnomalies.NO_INIT::matches);
    boolean exitedAtStart =
        run.operations() == 0 && run.anomalies().stream().anyMatch(CommonAnomalies.ENDED::matches);
    return new Probe(unmatched.isEmpty(), nodesStarted, exitedAtStart || !nodesStarted);
  }
}
