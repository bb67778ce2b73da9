package dev.glomers.simulation.world;

import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.network.RandomStreams;
import dev.glomers.simulation.service.SequentialKv;
import dev.glomers.simulation.service.Service;
import dev.glomers.workload.EndState;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The servers of a run: the nodes under test, and Maelstrom's services that they can call. */
public final class Servers {
  private final Map<String, ServerNode> nodes = new LinkedHashMap<>();

  private final SequentialKv seqKv;

  /**
   * Creates the nodes without starting them, and connects the services to the network.
   *
   * @param nodeFactory creates the node for an ID
   * @param seqKvWrapsAround whether {@link SequentialKv} reproduces Maelstrom's wrap-around bug
   */
  public Servers(World world, Function<String, ServerNode> nodeFactory, boolean seqKvWrapsAround) {
    for (String id : world.nodeIds()) {
      nodes.put(id, nodeFactory.apply(id));
    }
    RandomStreams random = world.random();
    connect("lin-kv", Service.linearizableKv(), world);
    seqKv = new SequentialKv(random.of("seq-kv's replies"), seqKvWrapsAround);
    connect("seq-kv", seqKv, world);
    connect("lww-kv", Service.lastWriteWinsKv(random.of("lww-kv's replies")), world);
    connect("lin-tso", Service.timestampOracle(), world);
  }

  private static void connect(String id, Service service, World world) {
    world.network().connect(id, new SimulatedService(id, service, world)::receive);
  }

  /** Returns whether {@code seq-kv} has served any node a read that went back in time. */
  public boolean hasSeqKvGoneBackInTime() {
    return seqKv.hasGoneBackInTime();
  }

  /** Returns all nodes, whether alive or not, in the order of {@link World#nodeIds}. */
  public Stream<ServerNode> nodes() {
    return nodes.values().stream();
  }

  public ServerNode node(String id) {
    return Objects.requireNonNull(nodes.get(id));
  }

  /** Returns whether every running node has answered {@code init}. */
  public boolean areAllNodesReady() {
    return nodes().allMatch(ServerNode::isReady);
  }

  /** Asks all nodes what their threads are doing. Only {@link #close} may follow. */
  public void requestThreadDumps() {
    nodes().forEach(ServerNode::requestThreadDump);
  }

  /** Terminates the processes of all nodes, and waits until they are gone. */
  public void close() {
    nodes().forEach(ServerNode::onKill);
    nodes().forEach(ServerNode::awaitEnd);
  }

  /**
   * Returns the facts about the nodes that checkers need at the end of a run.
   *
   * @param healedNodes the nodes for which the faults ended, and which therefore must converge
   */
  public EndState endState(Set<String> healedNodes) {
    Map<String, Challenge> challenges = new LinkedHashMap<>();
    Map<String, List<Long>> killTimesNanos = new LinkedHashMap<>();
    Set<String> durableNodes = new HashSet<>();
    nodes.forEach(
        (id, node) -> {
          challenges.put(id, node.challenge());
          killTimesNanos.put(id, node.killTimesNanos());
          if (node.isDurable()) {
            durableNodes.add(id);
          }
        });
    return new EndState(healedNodes, challenges, killTimesNanos, durableNodes);
  }
}
