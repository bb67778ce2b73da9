package dev.glomers.workload.rwregister;

import dev.glomers.history.Operation;
import dev.glomers.workload.EndState;
import dev.glomers.workload.transaction.DependencyGraph;
import dev.glomers.workload.transaction.Edge;
import dev.glomers.workload.transaction.Transaction;
import dev.glomers.workload.transaction.Transactions;
import java.util.HashMap;
import java.util.Map;

/**
 * The division of a history into sessions. A session is the sequence of transactions that one
 * client sends. If the client's node is killed and has no journal, the node forgets the client's
 * earlier transactions, so a new session begins. A transaction that was in flight at the kill may
 * have run before or after it, and so has a session of its own.
 */
final class Sessions {
  /** The session of each transaction, indexed by transaction id. Sessions are numbered from 0. */
  private final int[] sessionByTransaction;

  private final int count;

  /** The identity of a session, with the number of kills at which its node has lost its state. */
  private record SessionKey(int process, int killsAtInvocation, int killsAtCompletion) {}

  Sessions(Transactions transactions, EndState endState) {
    this.sessionByTransaction = new int[transactions.all().size()];
    Map<SessionKey, Integer> numbers = new HashMap<>();

    for (Transaction transaction : transactions.all()) {
      Operation operation = transaction.operation();

      SessionKey key =
          endState.durableNodes().contains(operation.node())
              ? new SessionKey(operation.process(), 0, 0)
              : new SessionKey(
                  operation.process(),
                  endState.killsAtInvocation(operation),
                  endState.killsAtCompletion(operation));
      sessionByTransaction[transaction.id()] =
          numbers.computeIfAbsent(key, unused -> numbers.size());
    }
    this.count = numbers.size();
  }

  int count() {
    return count;
  }

  /** Returns the number of a transaction's session, from 0 to {@code count() - 1}. */
  int sessionOf(Transaction transaction) {
    return sessionByTransaction[transaction.id()];
  }

  /** Adds an edge from each transaction, committed or not, to the next one of its session. */
  void addEdgesTo(DependencyGraph graph) {
    Map<Integer, Integer> latestBySession = new HashMap<>();
    for (int id = 0; id < sessionByTransaction.length; id++) {
      Integer previous = latestBySession.put(sessionByTransaction[id], id);
      if (previous != null) {
        graph.add(new Edge(previous, id, Edge.Type.SESSION, Edge.NO_KEY));
      }
    }
  }
}
