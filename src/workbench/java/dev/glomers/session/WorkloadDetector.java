package dev.glomers.session;

import static java.util.Map.entry;

import dev.glomers.output.terminal.Progress;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.evidence.CommonAnomalies;
import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.text.Notice;
import dev.glomers.workload.AnomalyKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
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

  /** The anomalies that end a node, or after which Maelstrom no longer listens to the node. */
  private static final List<AnomalyKind> CRASHES =
      List.of(
          CommonAnomalies.NO_INIT,
          CommonAnomalies.ENDED,
          CommonAnomalies.CLOSED_STDOUT,
          CommonAnomalies.NOT_A_MESSAGE,
          CommonAnomalies.BUSY_LOOP);

  /** Matches the error with which Maelstrom's libraries report the exception of a handler. */
  private static final Pattern CRASH_REPLY =
      Pattern.compile("\"code\":" + ErrorCode.CRASH.code() + "\\b");

  /** Matches the type of a client's request other than {@code init}. */
  private static final Pattern TYPE = Pattern.compile("\"type\":\"(?!init\")(\\w+)\"");

  /**
   * The outcome of probing the program with one workload.
   *
   * @param implemented whether the replies matched all patterns of the workload
   * @param crashed whether a node crashed, which leaves open whether it implements the workload
   * @param complaint the words with which a node exited, if they name a request; see {@link
   *     #complaintOf}
   * @param nodesStarted whether all nodes acknowledged {@code init} in time
   */
  private record Probe(
      OfficialTest test,
      boolean implemented,
      boolean crashed,
      Set<String> complaint,
      boolean nodesStarted) {}

  /**
   * How a program has reacted to the requests of some parts. It has ignored or refused the requests
   * of a part that is in neither list.
   *
   * @param answered the parts whose requests the program answered, rightly or wrongly
   * @param crashed the other parts on which the program crashed, or for which it did not start
   */
  public record Reactions(List<Part> answered, List<Part> crashed) {}

  private WorkloadDetector() {}

  private static List<Pattern> patterns(String... regexes) {
    return Stream.of(regexes).map(Pattern::compile).toList();
  }

  /** Probes a program with the workloads of some parts, and keeps the order of the parts. */
  public static Reactions reactionsOf(TestRunner program, List<Part> parts) throws IOException {
    Map<String, Probe> probesByWorkload = new HashMap<>();
    for (Probe probe : probeConcurrently(program, parts)) {
      probesByWorkload.put(probe.test.workload(), probe);
    }
    Reactions reactions = new Reactions(new ArrayList<>(), new ArrayList<>());
    for (Part part : parts) {
      Probe probe = probesByWorkload.get(part.tests().get(0).workload());
      if (probe != null && probe.implemented) {
        reactions.answered.add(part);
      } else if (probe == null || (probe.crashed && !isRefusal(probe, probesByWorkload.values()))) {
        reactions.crashed.add(part);
      }
    }
    return reactions;
  }

  /**
   * Returns whether a crash is only the way in which a program refuses an unknown request, as
   * Maelstrom's Go library does. The program then exits with the same words on another workload.
   */
  private static boolean isRefusal(Probe crash, Collection<Probe> all) {
    return !crash.complaint.isEmpty()
        && all.stream().filter(probe -> probe.complaint.equals(crash.complaint)).count() > 1;
  }

  /**
   * Returns the lines with which a node exited, without what differs between requests: their types,
   * numbers and JSON objects. The result is empty unless the node's error names one of the types.
   */
  private static Set<String> complaintOf(Run run, Set<String> requestTypes) {
    String anyType = "\\b(" + String.join("|", requestTypes) + ")\\b";
    for (Anomaly anomaly : run.anomalies()) {
      if (anomaly.evidence() instanceof ProtocolViolation.Exited exited
          && !requestTypes.isEmpty()
          && Pattern.compile(anyType).matcher(exited.stderr().headline()).find()) {
        return Stream.concat(Stream.of(exited.stderr().headline()), exited.details().stream())
            .map(line -> line.replaceAll("[{].*|\\d+|" + anyType, ""))
            .collect(Collectors.toSet());
      }
    }
    return Set.of();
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
      implemented = reactionsOf(program, parts).answered();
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
    AtomicBoolean hasReportedCrash = new AtomicBoolean();
    Set<String> requestTypes = new HashSet<>();
    Trace replyMatcher =
        new Trace() {
          @Override
          public void sent(long timeNanos, Packet packet) {
            if (Packet.isClient(packet.dest())) {
              String reply = packet.body().replace(" ", "");
              unmatched.removeIf(pattern -> pattern.matcher(reply).find());
              hasReportedCrash.compareAndSet(false, CRASH_REPLY.matcher(reply).find());
            } else if (Packet.isClient(packet.src())) {
              TYPE.matcher(packet.body())
                  .results()
                  .forEach(type -> requestTypes.add(type.group(1)));
            }
          }
        };
    Run run = program.run(test, PROBE_SEED, Trace.all(listener, replyMatcher));
    boolean nodesStarted = run.anomalies().stream().noneMatch(CommonAnomalies.NO_INIT::matches);
    boolean crashed =
        hasReportedCrash.get()
            || CRASHES.stream().anyMatch(kind -> run.anomalies().stream().anyMatch(kind::matches));
    return new Probe(
        test, unmatched.isEmpty(), crashed, complaintOf(run, requestTypes), nodesStarted);
  }
}
