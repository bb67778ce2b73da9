package dev.glomers.simulation.workload.transaction;

import static dev.glomers.simulation.workload.transaction.DependencyGraph.Kind.READ_WRITE;
import static dev.glomers.simulation.workload.transaction.DependencyGraph.Kind.REAL_TIME;
import static dev.glomers.simulation.workload.transaction.DependencyGraph.Kind.SESSION;
import static dev.glomers.simulation.workload.transaction.DependencyGraph.Kind.WRITE_READ;
import static dev.glomers.simulation.workload.transaction.DependencyGraph.Kind.WRITE_WRITE;

import dev.glomers.simulation.workload.ConsistencyModels;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.SkippedCheck;
import dev.glomers.simulation.workload.transaction.DependencyGraph.Kind;
import dev.glomers.simulation.workload.transaction.DependencyGraph.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds the cycles of dependencies that the models forbid. They have the names of Adya and of
 * Jepsen's elle, which adds {@code -item} to some:
 *
 * <ul>
 *   <li>{@code G0}: a cycle of write dependencies; {@code G1c}: with read dependencies too;
 *   <li>{@code G-single}: with one antidependency; {@code G-nonadjacent}, {@code G2-item}: with
 *       more, of which none or some follow each other;
 *   <li>with {@code -process} or {@code -realtime} only the order in one client, or in real time,
 *       closes the cycle.
 * </ul>
 */
public final class CycleCheck {
  private final Transactions txns;
  private final DependencyGraph graph;
  private final ConsistencyModels models;
  private final Findings findings;

  /** What orders the transactions besides their reads and writes: nothing if there is no kind. */
  private final Set<Kind> order = EnumSet.noneOf(Kind.class);

  private final Set<Set<Step>> told = new HashSet<>();

  public CycleCheck(
      Transactions txns, DependencyGraph graph, ConsistencyModels models, Findings findings) {
    this.txns = txns;
    this.graph = graph;
    this.models = models;
    this.findings = findings;
    if (models.forbids("G0-realtime")) {
      order.add(REAL_TIME);
    } else if (models.forbids("G0-process")) {
      order.add(SESSION);
    }
  }

  /** Adds the order that the models ask for: in real time, which implies that in each client. */
  public void addOrder() {
    if (order.contains(REAL_TIME)) {
      addRealTime();
    } else if (order.contains(SESSION)) {
      Map<Integer, Integer> lasts = new HashMap<>();
      for (int number : txns.successful()) {
        Integer before = lasts.put(txns.process(number), number);
        if (before != null) {
          graph.add(before, number, SESSION, 0);
        }
      }
    }
  }

  private record Bound(int position, int number) {}

  /** Leaves out the edges that follow by transitivity. */
  private void addRealTime() {
    List<Integer> ended = new ArrayList<>();
    List<Bound> events = new ArrayList<>();
    for (int number = 0; number < txns.size(); number++) {
      Operation txn = txns.operation(number);
      events.add(new Bound(txn.invocation(), number));
      if (txn.isOk()) {
        events.add(new Bound(txn.completion(), number));
      }
    }
    events.sort(Comparator.comparingInt(Bound::position));
    for (Bound event : events) {
      Operation txn = txns.operation(event.number);
      if (event.position == txn.invocation()) {
        ended.forEach(before -> graph.add(before, event.number, REAL_TIME, 0));
      } else {
        ended.removeIf(before -> txns.operation(before).endedBefore(txn));
        ended.add(event.number);
      }
    }
  }

  public void check() {
    if (!models.forbids("G0")) {
      findings.skip(SkippedCheck.Simple.NO_ISOLATION_MODEL);
      return;
    }
    Set<Kind> all = EnumSet.of(WRITE_READ, WRITE_WRITE);
    all.addAll(order);
    if (models.forbids("G-single")) {
      all.add(READ_WRITE);
    }
    if (graph.hasCycles(all)) {
      check("", Set.of());
      if (!order.isEmpty()) {
        check(order.contains(SESSION) ? "-process" : "-realtime", order);
      }
    }
  }

  private void check(String suffix, Set<Kind> order) {
    Set<Kind> rest = EnumSet.of(WRITE_WRITE);
    rest.addAll(order);
    report("G0" + suffix, () -> graph.cycles(WRITE_WRITE, rest));
    rest.add(WRITE_READ);
    report("G1c" + suffix, () -> graph.cycles(WRITE_READ, rest));
    report("G-single" + suffix, () -> graph.cycles(READ_WRITE, rest));
    report("G-nonadjacent" + suffix, () -> graph.cyclesApart(READ_WRITE, rest));
    rest.add(READ_WRITE);
    report("G2-item" + suffix, () -> graph.cycles(READ_WRITE, rest));
  }

  private void report(String kind, Supplier<List<List<Step>>> cycles) {
    if (!models.forbids(kind)) {
      return;
    }
    for (List<Step> cycle : cycles.get()) {
      if (told.add(Set.copyOf(cycle))) {
        findings.add(
            name(cycle),
            () ->
                shortened(cycle).stream()
                    .map(this::describe)
                    .collect(Collectors.joining("; but ")));
      }
    }
  }

  private static String name(List<Step> cycle) {
    long antidependencies = count(cycle, READ_WRITE);
    String name = count(cycle, WRITE_READ) > 0 ? "G1c" : "G0";
    if (antidependencies > 0) {
      name = antidependencies == 1 ? "G-single" : areApart(cycle) ? "G-nonadjacent" : "G2-item";
    }
    if (count(cycle, REAL_TIME) > 0) {
      return name + "-realtime";
    }
    return count(cycle, SESSION) > 0 ? name + "-process" : name;
  }

  private static long count(List<Step> cycle, Kind kind) {
    return cycle.stream().filter(step -> step.kind() == kind).count();
  }

  /** Whether no two antidependencies follow each other. */
  private static boolean areApart(List<Step> cycle) {
    Step before = cycle.get(cycle.size() - 1);
    for (Step step : cycle) {
      if (before.kind() == READ_WRITE && step.kind() == READ_WRITE) {
        return false;
      }
      before = step;
    }
    return true;
  }

  /** Real-time order is transitive: joins adjacent real-time steps into one. */
  private static List<Step> shortened(List<Step> cycle) {
    List<Step> steps = new ArrayList<>();
    for (Step step : cycle) {
      Step before = steps.isEmpty() ? null : steps.get(steps.size() - 1);
      if (before != null && before.kind() == REAL_TIME && step.kind() == REAL_TIME) {
        steps.set(steps.size() - 1, new Step(before.from(), step.to(), REAL_TIME, 0));
      } else {
        steps.add(step);
      }
    }
    return steps;
  }

  private String describe(Step step) {
    return "(%s) %s (%s)"
        .formatted(txns.operation(step.from()), step.words(), txns.operation(step.to()));
  }
}
