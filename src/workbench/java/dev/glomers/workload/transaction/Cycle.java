package dev.glomers.workload.transaction;

import dev.glomers.simulation.workload.Evidence;
import dev.glomers.simulation.workload.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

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
  public record Step(Operation from, Operation to, Edge.Type type, int key) {
    /** Explains the edge, calling its two transactions by the given labels. */
    private String explain(String first, String second) {
      return switch (type) {
        case WW ->
            "%s wrote a value of key %d that %s overwrote (ww)".formatted(first, key, second);
        case WR -> "%s wrote the value that %s read from key %d (wr)".formatted(first, second, key);
        case RW -> "%s read key %d and missed the write of %s (rw)".formatted(first, key, second);
        case SESSION ->
            "%s preceded %s in the same client (session order)".formatted(first, second);
        case REAL_TIME -> "%s completed before %s began (real time)".formatted(first, second);
      };
    }
  }

  /**
   * Converts a cycle of the dependency graph. Consecutive real-time edges become one step, because
   * real-time order is transitive and the transactions between them are irrelevant.
   */
  static Cycle of(List<Edge> edges, Transactions transactions) {
    List<Step> steps = new ArrayList<>();
    boolean previousIsRealTime = false;
    for (Edge edge : edges) {
      Operation from = transactions.all().get(edge.from()).operation();
      Operation to = transactions.all().get(edge.to()).operation();
      boolean isRealTime = edge.type() == Edge.Type.REAL_TIME;
      if (isRealTime && previousIsRealTime) {
        from = steps.remove(steps.size() - 1).from();
      }
      steps.add(new Step(from, to, edge.type(), edge.key()));
      previousIsRealTime = isRealTime;
    }
    return new Cycle(List.copyOf(steps));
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
      Operation from = step.from();
      String sent = "%s at %.3f s".formatted(from.node(), from.invokedAtNanos() / 1e9);
      lines.add(step.explain("%s (%s)".formatted(label, sent), nextLabel));
    }
    return lines;
  }

  @Override
  public List<Operation> operations() {
    return steps.stream().map(Step::from).toList();
  }

  @Override
  public OptionalLong subjectKey() {
    int[] keys =
        steps.stream().mapToInt(Step::key).filter(key -> key != Edge.NO_KEY).distinct().toArray();
    return keys.length == 1 ? OptionalLong.of(keys[0]) : OptionalLong.empty();
  }
}
