package dev.glomers.session;

import static java.util.Map.entry;

import dev.glomers.output.terminal.Progress;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.evidence.CommonAnomalies;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects which workloads a program implements. It probes the program with a short test of each
 * workload and looks at the shape of the replies; the replies need not be correct.
 */
public final class WorkloadDetector {
  private static final int PROBE_SECONDS = 4;
  private static final int PROBE_RATE = 20;
  private static final long PROBE_SEED = 1;

  /** The workloads that get a longer probe, because their nodes may first elect a leader. */
  private static final Set<String> CONSENSUS_WORKLOADS = Set.of("lin-kv", "txn-list-append");

  private static final int CONSENSUS_PROBE_SECONDS = 15;

  /**
   * For each workload, the patterns that identify a program that implements it. Each pattern must
   * occur in at least one reply to a client, ignoring spaces. Several workloads share the request
   * types {@code read}, {@code add} or {@code txn}, so their patterns also match the type of a
   * value.
   */
  private static final Map<String, List<Pattern>> REPLY_PATTERNS =
      Map.ofEntries(
          entry("echo", patterns("echo_ok")),
          entry("unique-ids", patterns("generate_ok")),
          entry("broadcast", patterns("topology_ok")),
          entry("g-set", patterns("add_ok", "\"value\":\\[")),
          entry("g-counter", patterns("add_ok", "\"value\":-?\\d")),
          entry("pn-counter", patterns("add_ok", "\"value\":-?\\d")),
          entry("kafka", patterns("send_ok|poll_ok")),
          entry("lin-kv", patterns("write_ok|cas_ok")),
          entry("txn-rw-register", patterns("\"r\",\\d+,\\d")),
          entry("txn-list-append", patterns("\"r\",\\d+,\\[")));

  /**
   * The outcome of probing the program with one workload.
   *
   * @param implemented whether the replies matched all patterns of the workload
   * @param nodesStarted whether all nodes acknowledged {@code init} in time
   */
  private record Probe(OfficialTest test, boolean implemented, boolean nodesStarted) {}

  private WorkloadDetector() {}

  private static List<Pattern> patterns(String... regexes) {
    return Stream.of(regexes).map(Pattern::compile).toList();
  }

  /** Returns the parts whose workload the program implements, in their original order. */
  public static List<Part> implementedParts(TestRunner program, List<Part> parts)
      throws IOException {
    List<Probe> probes = probeConcurrently(program, parts);

    Set<String> implemented = new HashSet<>();
    for (Probe probe : probes) {
      if (probe.implemented) {
        implemented.add(probe.test.workload());
      }
    }
    return parts.stream()
        .filter(part -> implemented.contains(part.tests().get(0).workload()))
        .toList();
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
      implemented = implementedParts(program, parts);
    }
    if (implemented.isEmpty()) {
      Notice.print(
          "%s implements no known workload; testing the first part to show why".formatted(name));
      return parts.subList(0, 1);
    }
    String names = implemented.stream().map(Part::name).collect(Collectors.joining(", "));
    Notice.print("testing only the parts that %s implements: %s".formatted(name, names));
    return implemented;
  }

  /** Probes each workload once, with a shortened test of the first part that has the workload. */
  private static List<Probe> probeConcurrently(TestRunner program, List<Part> parts)
      throws IOException {
    Map<String, OfficialTest> testsByWorkload = new LinkedHashMap<>();
    for (Part part : parts) {
      OfficialTest test = shortened(part.tests().get(0));
      testsByWorkload.putIfAbsent(test.workload(), test);
    }
    try (TestPool pool = new TestPool()) {
      List<Future<Probe>> futures = new ArrayList<>();
      for (OfficialTest test : testsByWorkload.values()) {
        futures.add(pool.submit(test, listener -> probe(program, test, listener)));
      }
      List<Probe> probes = new ArrayList<>();
      for (Future<Probe> future : futures) {
        probes.add(Tasks.await(future));
        // The first probe has started alone. If it failed, each other one would wait in vain too.
        if (!probes.get(0).nodesStarted()) {
          break;
        }
      }
      return probes;
    }
  }

  private static OfficialTest shortened(OfficialTest test) {
    boolean needsConsensus = CONSENSUS_WORKLOADS.contains(test.workload());
    return test.but()
        .timeLimit(needsConsensus ? CONSENSUS_PROBE_SECONDS : PROBE_SECONDS)
        .rate(PROBE_RATE)
        .nemesis(List.of())
        .with(TestOption.HEAL, "none")
        .build();
  }

  private static Probe probe(TestRunner program, OfficialTest test, Trace listener)
      throws IOException {
    List<Pattern> unmatched =
        new ArrayList<>(REPLY_PATTERNS.getOrDefault(test.workload(), List.of()));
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
    return new Probe(test, unmatched.isEmpty(), nodesStarted);
  }
}
