package dev.glomers.workload.set;

import dev.glomers.history.Outcome;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.workload.Connection;
import dev.glomers.workload.WorkloadContext;
import java.util.Map;

/**
 * The workload of challenge 3. Clients broadcast integers, and every node must eventually return
 * every broadcast integer from all its reads.
 */
public final class BroadcastWorkload extends GrowOnlySetWorkload {
  /** Each node's neighbors, serialized once because every node receives the same map. */
  private final Json topology;

  public BroadcastWorkload(WorkloadContext context) {
    super(context, Broadcast::new, BroadcastOk.class, new Read(), "messages");
    this.topology = Json.of(Topologies.neighbors(context.test().topology(), context.nodes()));
  }

  record TopologyBody(Json topology) {}

  record TopologyOk() {}

  record Broadcast(int message) implements AddRequest {
    @Override
    public int element() {
      return message;
    }
  }

  record BroadcastOk() {}

  record Read() implements ReadRequest {
    @Override
    public Map<String, ?> attributes(boolean isFinal) {
      return isFinal ? Map.of("final?", true) : Map.of();
    }
  }

  @Override
  public void setUp(Connection connection) {
    // The connection itself reports a malformed reply, and a valid reply has no content.
    var unused = connection.call(new TopologyBody(topology), TopologyOk.class);
  }

  @Override
  public Outcome outcomeOfFailure(Record operation, RpcException failure) {
    return operation instanceof Read ? Outcome.FAIL : super.outcomeOfFailure(operation, failure);
  }
}
