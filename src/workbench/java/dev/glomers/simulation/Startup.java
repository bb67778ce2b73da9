package dev.glomers.simulation;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.client.Clients;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.Servers;
import dev.glomers.simulation.world.World;
import java.util.concurrent.TimeUnit;

/**
 * Launches the nodes of a run, and sends them {@code init} and the workload's set-up request.
 *
 * <p>With {@link TestOption#STARTUP}, these steps take time, in the proportions of Maelstrom's
 * logs. The launches spread over a fifth of that time, and each of the two requests takes between
 * one and two fifths to arrive. The nodes' timers are then out of phase, wherever they are started.
 *
 * <p>Every node has been launched before any node gets {@code init}. A program's {@code init} waits
 * at the head of its inbox from the launch on, so no message of a peer overtakes it.
 */
final class Startup {
  private final World world;
  private final Servers servers;
  private final Clients clients;
  private final long fifthNanos;

  Startup(OfficialTest test, World world, Servers servers, Clients clients) {
    this.world = world;
    this.servers = servers;
    this.clients = clients;
    fifthNanos = TimeUnit.MILLISECONDS.toNanos(test.find(TestOption.STARTUP).orElse(0)) / 5;
  }

  /** Advances the clock until the nodes are ready for the first operation. */
  void run() {
    if (fifthNanos == 0) {
      servers.nodes().forEach(ServerNode::start);
    } else {
      world.network().delayClientRequests(node -> drawRequestDelayNanos("init", node));
      servers.nodes().forEach(this::scheduleLaunch);
      world.clock().runUntil(world.nowNanos() + fifthNanos);
    }
    long sufficientNanos = ServerNode.MAX_STARTUP_NANOS + TimeUnit.SECONDS.toNanos(1) + fifthNanos;
    world.clock().runUntilSettled(sufficientNanos, servers::areAllNodesReady);
    world.network().delayClientRequests(node -> 0);
    clients.setUp(node -> drawRequestDelayNanos("set-up", node));
    world.clock().forgetLag(); // No operation's latency has been measured yet.
  }

  private void scheduleLaunch(ServerNode node) {
    world
        .clock()
        .after(
            drawNanos("launch", node.id()),
            () -> {
              if (!node.isAlive()) { // A user may have started the node by hand.
                node.start();
              }
            });
  }

  private long drawRequestDelayNanos(String request, String node) {
    return fifthNanos + drawNanos(request, node);
  }

  /** Each node has its own draws, which it keeps when the shrinker removes other nodes. */
  private long drawNanos(String step, String node) {
    return (long) (world.random().of(step + " of " + node).nextDouble() * fifthNanos);
  }
}
