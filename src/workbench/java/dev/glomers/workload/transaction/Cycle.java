package dev.glomers.workload.transaction;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.support.text.Phrases;
import dev.glomers.workload.transaction.Observation.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Evidence that transactions depend on each other in a cycle, so that no serial order explains
 * them.
 *
 * @param steps the edges of the cycle in order; the last step leads back to the first transaction
 */
public record Cycle(List<Step> steps) implements Evidence {
  /**
   * An {@link Edge} of the cycle, with client operations in place of transaction ids.
   *
   * @param from the transaction that must come first
   * @param to the transaction that must come later
   */
  public record Step(
      Operation from, Operation to, Edge.Type type, int key, Observation observation) {
    /** Says what was observed, calling the two transactions by the given labels. */
    private String explain(String first, String second) {
      boolean isList = from.request(Txn.class).datatype() == Datatype.LIST;
      String wrote = isList ? "appended" : "wrote";
      String firstWrite = "%s %s %d to key %d".formatted(first, wrote, observation.earlier(), key);
      String secondWrite =
          "%s %s %d%s".formatted(second, wrote, observation.later(), describeOrder());
      return switch (type) {
        case WW -> "%s, and %s (ww)".formatted(firstWrite, secondWrite);
        case WR -> "%s, and %s read it (wr)".formatted(firstWrite, second);
        case RW ->
            observation.kind() == Kind.DIRECT
                ? "%s read key %d and missed the %d that %s %s (rw)"
                    .formatted(first, key, observation.later(), second, wrote)
                : "%s read %d from key %d, and %s (rw)"
                    .formatted(first, observation.earlier(), key, secondWrite);
        case SESSION ->
            "%s preceded %s in the same client (session order)".formatted(first, second);
        case REAL_TIME -> "%s completed before %s began (real time)".formatted(first, second);
      };
    }

    /** Continues a clause about the second write with the reason why its value is the later one. */
    private String describeOrder() {
      int earlier = observation.earlier();
      int later = observation.later();
      Operation witness = observation.witness();
      String read = witness == null ? "" : identify("read", witness);
      return switch (observation.kind()) {
        case DIRECT -> "";
        case READ_BEFORE_WRITE -> " after it had read " + earlier;
        case LIST_WITH_BOTH -> "; a %s returned %d before %d".formatted(read, earlier, later);
        case LIST_WITHOUT_LATER -> "; a %s returned %d without %d".formatted(read, earlier, later);
        case FINAL_READ -> "; the final %s returned %d".formatted(read, later);
        case TIMESTAMPS -> "; the nodes' timestamps put %d before %d".formatted(earlier, later);
        case SUPERSEDED ->
            "; a node held %d just after it had acknowledged %d".formatted(later, earlier);
        case CAUSAL_READ ->
            "; a %s that causally follows the write of %d returned %d"
                .formatted(read, earlier, later);
      };
    }
  }

  /**
   * Converts a cycle of the dependency graph. Consecutive real-time edges become one step, and so
   * do consecutive session edges, because both orders are transitive.
   */
  static Cycle of(List<Edge> edges, Transactions transactions) {
    List<Step> steps = new ArrayList<>();
    for (Edge edge : edges) {
      Transaction source = transactions.all().get(edge.from());
      Operation from = source.operation();
      Operation to = transactions.all().get(edge.to()).operation();
      boolean repeatsType = !steps.isEmpty() && steps.get(steps.size() - 1).type() == edge.type();
      if (repeatsType && edge.key() == Edge.NO_KEY) {
        from = steps.remove(steps.size() - 1).from();
      }
      steps.add(new Step(from, to, edge.type(), edge.key(), simplestObservation(edge, source)));
    }
    return new Cycle(List.copyOf(steps));
  }

  /** A read of a list needs no witness to show that it missed an element. */
  private static Observation simplestObservation(Edge edge, Transaction source) {
    Observation observed = edge.observation();
    boolean lacksElement =
        edge.type() == Edge.Type.RW
            && source.txn().datatype() == Datatype.LIST
            && source.accesses().stream()
                .filter(access -> access.isRead() && access.key() == edge.key())
                .anyMatch(read -> !read.result().contains(observed.later()));
    return lacksElement
        ? new Observation(Kind.DIRECT, observed.earlier(), observed.later())
        : observed;
  }

  /** Adds the node and the time by which a reader finds an operation's row. */
  private static String identify(String label, Operation operation) {
    return "%s (%s at %s)"
        .formatted(label, operation.node(), Phrases.time(operation.invokedAtNanos()));
  }

  @Override
  public String summary() {
    return "no serial order explains %d transactions, because each must precede the next"
        .formatted(steps.size());
  }

  /**
   * Returns one line for each step, which identifies its first transaction and explains the edge.
   */
  @Override
  public List<String> details() {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      String label = "T" + (i + 1);
      String nextLabel = "T" + ((i + 1) % steps.size() + 1);
      lines.add(step.explain(identify(label, step.from()), nextLabel));
    }
    return lines;
  }

  @Override
  public List<Operation> operations() {
    return steps.stream().map(Step::from).toList();
  }

  @Override
  public Map<Operation, Set<Long>> proof() {
    Map<Operation, Set<Long>> proof = new HashMap<>();
    for (Step step : steps) {
      for (Operation operation :
          Evidence.distinct(step.from(), step.to(), step.observation().witness())) {
        Set<Long> keys = proof.computeIfAbsent(operation, unused -> new HashSet<>());
        if (step.key() != Edge.NO_KEY) {
          keys.add((long) step.key());
        }
      }
    }
    return proof;
  }

  @Override
  public OptionalLong subjectKey() {
    int[] keys =
        steps.stream().mapToInt(Step::key).filter(key -> key != Edge.NO_KEY).distinct().toArray();
    return keys.length == 1 ? OptionalLong.of(keys[0]) : OptionalLong.empty();
  }
}
