package dev.glomers.simulation;

import static dev.glomers.simulation.world.ClientConnection.NO_PROCESS;

import dev.glomers.history.History;
import dev.glomers.history.Operation;
import dev.glomers.history.Operation.Phase;
import dev.glomers.history.Outcome;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.Intervention.Action;
import dev.glomers.simulation.check.ManualActions;
import dev.glomers.simulation.client.Clients;
import dev.glomers.simulation.fault.Partition;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.Servers;
import dev.glomers.simulation.world.World;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Applies a user's manual {@link Intervention}s to a run, and undoes them when the faults end. */
final class InterventionRunner implements ManualActions {
  /** The thread number of a raw request, which none of the workload's threads sends. */
  private static final int NO_THREAD = -1;

  private final World world;
  private final Servers servers;
  private final Clients clients;
  private final List<Intervention> applied = new ArrayList<>();

  /** The names of the manual partitions that are in force, such as {@code cut n0 n2}. */
  private final Set<String> activePartitions = new TreeSet<>();

  /**
   * The requests whose JSON the user wrote. They are kept out of the run's history, because the
   * workload's checker cannot interpret them.
   */
  private final History rawRequests = new History();

  private boolean faultsEnded;

  InterventionRunner(World world, Servers servers, Clients clients) {
    this.world = world;
    this.servers = servers;
    this.clients = clients;
  }

  /**
   * Applies an intervention immediately. It is ignored if the run's faults have already ended. The
   * trace does not receive an intervention that has no effect, such as a second kill of a node.
   */
  void apply(Intervention intervention) {
    if (faultsEnded) {
      return;
    }
    applied.add(intervention);
    if (!hasEffect(intervention)) {
      return;
    }
    world.trace().intervened(world.nowNanos(), intervention.command());
    String node = intervention.node();
    switch (intervention.action()) {
      case KILL -> {
        servers.node(node).kill();
        world.faults().countEffect("kill: killed");
      }
      case START -> servers.node(node).start();
      case PAUSE -> {
        servers.node(node).pause();
        world.faults().countEffect("pause: paused");
      }
      case RESUME -> servers.node(node).resume();
      case CUT -> partition(intervention.arguments());
      case MEND -> heal(partitionName(intervention.arguments()));
      case LOSE -> world.faults().loseNextMessage(node, intervention.arguments().get(1));
      case ASK ->
          intervention
              .rawRequest()
              .ifPresentOrElse(
                  body -> sendRawRequest(node, body), () -> clients.startManualOperation(node));
    }
  }

  private boolean hasEffect(Intervention intervention) {
    String node = intervention.node();
    return switch (intervention.action()) {
      case KILL -> servers.node(node).isAlive();
      case START -> !servers.node(node).isAlive();
      case PAUSE -> servers.node(node).isAlive() && !servers.node(node).isPaused();
      case RESUME -> servers.node(node).isPaused();
      case CUT -> !activePartitions.contains(partitionName(intervention.arguments()));
      case MEND -> activePartitions.contains(partitionName(intervention.arguments()));
      case LOSE, ASK -> true;
    };
  }

  /** Ends all manually injected faults, and ignores all later interventions. */
  void undoAll() {
    faultsEnded = true;
    List.copyOf(activePartitions).forEach(this::heal);
    targetsOf(Action.KILL).filter(node -> !node.isAlive()).forEach(ServerNode::start);
    targetsOf(Action.PAUSE).filter(ServerNode::isPaused).forEach(ServerNode::resume);
  }

  private Stream<ServerNode> targetsOf(Action action) {
    return applied.stream()
        .filter(intervention -> intervention.action() == action)
        .map(intervention -> servers.node(intervention.node()))
        .distinct();
  }

  @Override
  public boolean appliedAny() {
    return !applied.isEmpty();
  }

  @Override
  public boolean sentRawRequests() {
    return !rawRequests.operations().isEmpty();
  }

  @Override
  public boolean injectedFaults() {
    return applied.stream().anyMatch(intervention -> intervention.action() != Action.ASK);
  }

  /** Returns the fault name of a manual partition, which does not depend on the nodes' order. */
  private static String partitionName(List<String> nodes) {
    return "cut " + String.join(" ", new TreeSet<>(nodes));
  }

  /** Isolates a single node from all others, or separates two nodes from each other. */
  private void partition(List<String> nodes) {
    String name = partitionName(nodes);
    activePartitions.add(name);
    Partition partition =
        nodes.size() == 1
            ? Partition.isolating(Set.copyOf(nodes), world.nodeIds())
            : Partition.split(name, nodes, 1);
    world.partition(name, partition.blockedSenders());
    String others = nodes.size() == 1 ? "the other nodes" : nodes.get(1);
    String description = "you partition " + nodes.get(0) + " from " + others;
    world.trace().faultStarted(world.nowNanos(), name, description);
  }

  private void heal(String name) {
    activePartitions.remove(name);
    world.faults().heal(name);
    world.trace().faultEnded(world.nowNanos(), name);
  }

  /** Sends the user's JSON to a node from a new client, which accepts any message as the reply. */
  private void sendRawRequest(String node, String bodyText) {
    Map<String, Json> body = Intervention.parseBody(bodyText);
    body.put("msg_id", Json.of(1));
    Operation operation =
        rawRequests.invoke(
            NO_PROCESS, NO_THREAD, node, new Asked(bodyText), Phase.MAIN, world.nowNanos());
    String client = world.allocateClientId();
    world.network().connect(client, reply -> receiveRawReply(reply, operation));
    world.trace().invoked(world.nowNanos(), operation);
    String line =
        "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":%s}".formatted(client, node, Json.of(body));
    world.network().send(client, node, line.getBytes(StandardCharsets.UTF_8));
  }

  private void receiveRawReply(Packet reply, Operation operation) {
    world.delivered(reply);
    if (!operation.hasEnded()) {
      rawRequests.complete(operation, Outcome.OK, reply.body(), null, world.nowNanos());
      world.trace().completed(world.nowNanos(), operation);
    }
  }

  /**
   * A request whose JSON body the user wrote in an {@code ask} command. The name of this record
   * appears in traces, as the operation name {@code asked}.
   */
  private record Asked(String body) {
    @Override
    public String toString() {
      return body;
    }
  }
}
