package dev.glomers.simulation.client;

import dev.glomers.history.MaelstromVerdict;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.world.ClientConnection;
import dev.glomers.simulation.world.Servers;
import dev.glomers.workload.Workload;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/** The workload's set-up requests, such as {@code topology}, which precede the first operation. */
final class SetUp {
  /** The virtual time that the nodes are given to answer the requests. */
  private static final long TIMEOUT_NANOS = 1_000_000_000;

  private final List<ClientConnection> connections;

  private SetUp(List<ClientConnection> connections) {
    this.connections = connections;
  }

  /**
   * Sends every node the set-up request, if the workload has one, and waits for the replies. As in
   * Maelstrom, the clients stay open for the whole run, so they ignore a second reply.
   */
  static SetUp run(
      Workload workload, Servers servers, Clock clock, ToLongFunction<String> delayNanos) {
    List<ClientConnection> connections =
        servers
            .nodes()
            .map(node -> node.connectClient(ClientConnection.NO_PROCESS, workload.timeout()))
            .toList();
    ToLongFunction<ClientConnection> delayOf = each -> delayNanos.applyAsLong(each.node());
    long startNanos = clock.nowNanos();
    for (ClientConnection connection :
        connections.stream().sorted(Comparator.comparingLong(delayOf)).toList()) {
      clock.runUntil(startNanos + delayOf.applyAsLong(connection));
      workload.setUp(connection);
    }
    clock.runUntilSettled(
        TIMEOUT_NANOS, () -> connections.stream().allMatch(ClientConnection::isIdle));
    for (ClientConnection connection : connections) {
      Throwable failure = connection.lastFailure();
      if (failure != null) {
        servers.node(connection.node()).onSetUpFailed(connection.lastRequestType(), failure);
      }
    }
    return new SetUp(connections);
  }

  /** Predicts Maelstrom's verdict on the set-up: it aborts a test if a set-up request fails. */
  MaelstromVerdict maelstromVerdict() {
    for (ClientConnection connection : connections) {
      if (connection.lastFailure() != null) {
        return MaelstromVerdict.objection("a node does not accept " + connection.lastRequestType());
      }
    }
    return MaelstromVerdict.NO_OBJECTION;
  }
}
