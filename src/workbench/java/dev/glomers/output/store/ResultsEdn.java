package dev.glomers.output.store;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Operation;
import dev.glomers.history.Outcome;
import dev.glomers.output.store.Edn.MapBuilder;
import dev.glomers.output.store.Edn.Sequence;
import dev.glomers.output.store.MessageCounter.Received;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.workload.catalog.Workloads;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import us.bpsm.edn.Keyword;

/**
 * Writes the result of a run with the keys of Maelstrom's {@code results.edn}, in Maelstrom's
 * order. A key whose value the run has not measured is left out.
 *
 * <p>The last {@code :valid?} is the verdict of our own checkers, or {@code :unknown} if the run is
 * inconclusive. The sections {@code :stats} and {@code :availability} follow Maelstrom's rules,
 * which do not excuse failures that a fault caused, so these sections can be invalid in a valid
 * run.
 */
final class ResultsEdn {
  /**
   * The anomalies that make {@code :availability} or {@code :stats} invalid instead of {@code
   * :workload}.
   */
  private static final Set<String> KINDS_OF_OTHER_SECTIONS = Set.of("availability", "never-ok");

  private ResultsEdn() {}

  /** Returns the content of the file, for a run that still has its history. */
  static String of(OfficialTest test, Run run, Received received) {
    List<Operation> operations =
        run.history().orElseThrow().operations().stream().filter(Operation::isOfMaelstrom).toList();
    return Edn.pretty(
        new MapBuilder()
            .put("stats", stats(operations))
            .put("availability", availability(test, run))
            .put("net", net(run, received))
            .put("workload", workload(test, run))
            .put("valid?", run.inconclusive() ? Keyword.newKeyword("unknown") : run.valid())
            .build());
  }

  /** The statistics are valid if each type of operation, except a client's crash, has succeeded. */
  private static Map<Keyword, Object> stats(List<Operation> operations) {
    Map<String, List<Operation>> operationsByName =
        operations.stream()
            .filter(Operation::hasEnded)
            .collect(Collectors.groupingBy(Operation::name, TreeMap::new, Collectors.toList()));
    MapBuilder countsByName = new MapBuilder();
    boolean valid = true;
    for (List<Operation> ofOneType : operationsByName.values()) {
      Operation first = ofOneType.get(0);
      boolean succeeded = ofOneType.stream().anyMatch(Operation::isOk);
      countsByName.put(first.name().replace('_', '-'), counts(succeeded, ofOneType).build());
      valid &= succeeded || first.isCrash();
    }
    return counts(valid, operations.stream().filter(Operation::hasEnded).toList())
        .put("by-f", countsByName.build())
        .build();
  }

  private static MapBuilder counts(boolean valid, List<Operation> operations) {
    return new MapBuilder()
        .put("valid?", valid)
        .put("count", operations.size())
        .put("ok-count", count(operations, Outcome.OK))
        .put("fail-count", count(operations, Outcome.FAIL))
        .put("info-count", count(operations, Outcome.INFO));
  }

  private static long count(List<Operation> operations, Outcome outcome) {
    return operations.stream().filter(operation -> operation.outcome() == outcome).count();
  }

  private static Map<Keyword, Object> availability(OfficialTest test, Run run) {
    // Maelstrom rounds the fraction to a float before it compares and prints it.
    float okFraction = (float) run.availability();
    return new MapBuilder()
        .put("valid?", okFraction >= test.share() && run.availability() >= test.share())
        .put("ok-fraction", okFraction)
        .build();
  }

  private static Map<Keyword, Object> net(Run run, Received received) {
    MapBuilder all = traffic(run.messages(), received.all());
    MapBuilder servers = traffic(run.serverMessages(), received.betweenServers());
    MapBuilder clients =
        traffic(run.messages() - run.serverMessages(), received.all() - received.betweenServers());
    if (run.operations() > 0) {
      all.put("msgs-per-op", (float) run.messagesPerOperation());
      servers.put("msgs-per-op", (float) run.serverMessagesPerOperation());
    }
    return new MapBuilder()
        .put("all", all.build())
        .put("clients", clients.build())
        .put("servers", servers.build())
        .put("valid?", true)
        .build();
  }

  private static Map<Keyword, Object> workload(OfficialTest test, Run run) {
    List<Keyword> kinds =
        run.anomalies().stream()
            .map(Anomaly::kind)
            .filter(kind -> !KINDS_OF_OTHER_SECTIONS.contains(kind))
            .distinct()
            .map(Keyword::newKeyword)
            .toList();
    Map<String, Object> results = new LinkedHashMap<>();
    results.put("anomaly-types", kinds);
    Workloads.of(test).results().addTo(results, run.history().orElseThrow(), run.figures());
    MapBuilder section = new MapBuilder().put("valid?", kinds.isEmpty());
    results.forEach(
        (key, value) ->
            section.put(key, value instanceof List<?> list ? new Sequence(list) : value));
    return section.build();
  }

  private static MapBuilder traffic(long sent, long received) {
    return new MapBuilder()
        .put("send-count", sent)
        .put("recv-count", received)
        .put("msg-count", sent);
  }
}
