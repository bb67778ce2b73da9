package dev.glomers.workload.transaction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds the edges that come from the timing of transactions instead of their data. Strong session
 * models require each client's transactions to take effect in the order in which the client sent
 * them. Strict models require real-time order, which includes that session order.
 */
public final class OrderEdges {
  private OrderEdges() {}

  /** Returns the type of the edges for the order that the models require, if they require one. */
  static Optional<Edge.Type> requiredType(ConsistencyModels models) {
    if (models.forbids(TransactionAnomalies.G0.realtime())) {
      return Optional.of(Edge.Type.REAL_TIME);
    }
    return models.forbids(TransactionAnomalies.G0.process())
        ? Optional.of(Edge.Type.SESSION)
        : Optional.empty();
  }

  /** Adds the real-time edges or the session edges to a graph, if the models require them. */
  public static void addRequired(
      Transactions transactions, DependencyGraph graph, ConsistencyModels models) {
    Optional<Edge.Type> type = requiredType(models);
    if (type.equals(Optional.of(Edge.Type.REAL_TIME))) {
      addRealTimeEdges(transactions, graph);
    } else if (type.isPresent()) {
      addSessionEdges(transactions, graph);
    }
  }

  /** Adds an edge from each committed transaction to the next one that its client committed. */
  private static void addSessionEdges(Transactions transactions, DependencyGraph graph) {
    Map<Integer, Transaction> latestByProcess = new HashMap<>();
    for (Transaction transaction : transactions.committed()) {
      Transaction previous = latestByProcess.put(transaction.operation().process(), transaction);
      if (previous != null) {
        graph.add(new Edge(previous.id(), transaction.id(), Edge.Type.SESSION, Edge.NO_KEY));
      }
    }
  }

  /** The invocation or the completion of a transaction, at its position in the history. */
  private record Event(int position, Transaction transaction) {
    boolean isInvocation() {
      return position == transaction.operation().invocation();
    }
  }

  /**
   * Adds edges from committed transactions to those that were invoked after they completed. Edges
   * that follow by transitivity are omitted, since their number would be quadratic.
   */
  private static void addRealTimeEdges(Transactions transactions, DependencyGraph graph) {
    List<Event> events = new ArrayList<>();
    for (Transaction transaction : transactions.all()) {
      events.add(new Event(transaction.operation().invocation(), transaction));
      if (transaction.isCommitted()) {
        events.add(new Event(transaction.operation().completion(), transaction));
      }
    }
    events.sort(Comparator.comparingInt(Event::position));

    // The frontier holds the transactions that have committed so far, except those that precede
    // another of them in real time.
    List<Transaction> frontier = new ArrayList<>();
    for (Event event : events) {
      Transaction current = event.transaction();
      if (event.isInvocation()) {
        for (Transaction earlier : frontier) {
          graph.add(new Edge(earlier.id(), current.id(), Edge.Type.REAL_TIME, Edge.NO_KEY));
        }
      } else {
        frontier.removeIf(earlier -> earlier.operation().endedBefore(current.operation()));
        frontier.add(current);
      }
    }
  }
}
