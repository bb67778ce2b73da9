package dev.glomers.simulation.client;

import dev.glomers.history.History;
import dev.glomers.history.Operation;
import dev.glomers.history.Operation.Phase;
import dev.glomers.history.Outcome;
import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.world.ClientConnection;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.World;
import dev.glomers.workload.Client;
import dev.glomers.workload.Workload;
import dev.glomers.workload.evidence.MalformedReplyException;
import dev.glomers.workload.evidence.ProtocolViolation;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A process in Jepsen's sense: a client with its connection to one node. It carries out one
 * operation at a time, and records each invocation and completion in the history and the trace.
 */
final class ClientProcess {
  private final World world;
  private final ServerNode node;
  private final Workload workload;
  private final History history;
  private final ClientConnection connection;
  private final Client client;

  /** Starts a process, whose number no other process of the run may have. */
  ClientProcess(
      ClientConnection connection,
      ServerNode node,
      Workload workload,
      World world,
      History history) {
    this.world = world;
    this.connection = connection;
    this.node = node;
    this.workload = workload;
    this.history = history;
    client = workload.openClient(connection);
  }

  ClientConnection connection() {
    return connection;
  }

  /** Starts an operation on behalf of a worker thread. */
  @SuppressWarnings("FutureReturnValueIgnored") // The callback handles success and failure.
  void invoke(int thread, Record request, Phase phase, Consumer<Operation> onCompletion) {
    Operation operation =
        history.invoke(connection.process(), thread, node.id(), request, phase, world.nowNanos());
    world.trace().invoked(world.nowNanos(), operation);
    client
        .invoke(request)
        .whenComplete(
            (result, failure) -> {
              if (failure != null && !operation.isCrash()) {
                operation.markFailedRequest(connection.lastRequestType(), connection.gotReply());
              }
              recordCompletion(operation, result, failure);
              onCompletion.accept(operation);
            });
  }

  private void recordCompletion(
      Operation operation, @Nullable Object result, @Nullable Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    Outcome outcome = Outcome.OK;
    if (cause instanceof MalformedReplyException malformed) {
      outcome = Outcome.INFO;
      world.protocolMonitor().report(new ProtocolViolation.MalformedReply(operation, malformed));
    } else if (cause != null) {
      outcome = workload.outcomeOfFailure(operation.request(), RpcException.from(cause));
    }
    if (node.wasDownSince(operation.invokedAtNanos())) {
      operation.markNodeDown();
    }
    history.complete(operation, outcome, result, cause, world.nowNanos());
    world.trace().completed(world.nowNanos(), operation);
  }
}
