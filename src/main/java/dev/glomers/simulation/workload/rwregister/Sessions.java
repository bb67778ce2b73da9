package dev.glomers.simulation.workload.rwregister;

import dev.glomers.simulation.workload.EndState;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.transaction.DependencyGraph;
import dev.glomers.simulation.workload.transaction.Edge;
import dev.glomers.simulation.workload.transaction.Transaction;
import dev.glomers.simulation.workload.transaction.Transactions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The division of a history into sessions. A session is the sequence of transactions that one
 * client sends. If the client's node is killed and has no disk, the node forgets the client's
 * earlier transactions, so a new session begins.
 */
final class Sessions {
  private final Transactions transactions;

  /** The session of each transaction, indexed by transaction id. Sessions are numbered from 0. */
  private final List<Integer> sessionByTransaction = new ArrayList<>();

  private final int count;

  /**
   * The identity of a session.
   *
   * @param stateLosses how often the client's node had lost its state before the session began
   */
  private record SessionKey(int process, int stateLosses) {}

  Sessions(Transactions transactions, EndState endState) {
    this.transactions = transactions;
    Map<SessionKey, Integer> numbers = new HashMap<>();
    for (Transaction transaction : transactions.all()) {
      Operation operation = transaction.operation();
      SessionKey key = new SessionKey(operation.process(), endState.stateLossesBefore(operation));
      sessionByTransaction.add(numbers.computeIfAbsent(key, unused -> numbers.size()));
    }
    this.count = numbers.size();
  }

  int count() {
    return count;
  }

  /** Returns the number of a transaction's session, from 0 to {@code count() - 1}. */
  int sessionOf(Transaction transaction) {
    return sessionByTransaction.get(transaction.id());
  }

  /** Adds an edge from each transaction, committed or not, to the next one of its session. */
  void addEdgesTo(DependencyGraph graph) {
    Map<Integer, Transaction> latestBySession = new HashMap<>();
    for (Transaction transaction : transactions.all()) {
      Transaction previous = latestBySession.put(sessionOf(transaction), transaction);
      if (previous != null) {
        graph.add(new Edge(previous.id(), transaction.id(), Edge.Type.SESSION, Edge.NO_KEY));
      }
    }
  }
}
