package dev.glomers.simulation;

import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.fault.Partition;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.Operation.Turn;
import dev.glomers.simulation.workload.Outcome;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.Servers;
import dev.glomers.simulation.world.World;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Carries out interventions by hand, and undoes them when all faults end. */
final class Interventions {
  private final World world;
  private final Servers servers;
  private final Clients clients;
  private final List<Intervention> done = new ArrayList<>();
  private final Set<String> cuts = new TreeSet<>();

  /** The requests that the workload does not know. */
  private final History foreign = new History();

  private int asked;
  private boolean stopped;

  Interventions(World world, Servers servers, Clients clients) {
    this.world = world;
    this.servers = servers;
    this.clients = clients;
  }

  /** Whether any intervention was carried out. */
  boolean any() {
    return !done.isEmpty();
  }

  /** Whether nodes may hold data that the workload does not know. */
  boolean askedForeign() {
    return !foreign.operations().isEmpty();
  }

  /** The same test with the faults that were made by hand. */
  OfficialTest faulty(OfficialTest test) {
    List<String> faults = new ArrayList<>(test.nemesis());
    done.stream()
        .map(Intervention::verb)
        .filter(verb -> !verb.equals("ask"))
        .map(verb -> verb.equals("kill") || verb.equals("pause") ? verb : "partition")
        .forEach(faults::add);
    return test.but().nemesis(faults).build();
  }

  /** Ends all faults that were made by hand, for good. */
  void undo() {
    stopped = true;
    List.copyOf(cuts).forEach(this::mend);
    touched("kill").filter(node -> !node.isAlive()).forEach(ServerNode::start);
    touched("pause").filter(ServerNode::isPaused).forEach(ServerNode::resume);
  }

  private Stream<ServerNode> touched(String verb) {
    return done.stream()
        .filter(each -> each.verb().equals(verb))
        .map(each -> servers.node(each.node()));
  }

  /** Carries out an intervention, unless all faults have ended. */
  void carryOut(Intervention next) {
    if (stopped) {
      return;
    }
    done.add(next);
    world.trace.intervened(world.clock.nowNanos(), next.what());
    switch (next.verb()) {
      case "cut" -> cut(next.words());
      case "mend" -> mend(cutOf(next.words()));
      case "lose" -> world.faults.loseNext(next.node(), next.words().get(1));
      case "ask" -> ask(next);
      case "kill" -> change(next, ServerNode::isAlive, ServerNode::kill);
      case "start" -> change(next, node -> !node.isAlive(), ServerNode::start);
      case "pause" -> change(next, node -> node.isAlive() && !node.isPaused(), ServerNode::pause);
      default -> change(next, ServerNode::isPaused, ServerNode::resume);
    }
  }

  private void change(
      Intervention next, Predicate<ServerNode> possible, Consumer<ServerNode> change) {
    Stream.of(servers.node(next.node())).filter(possible).forEach(change);
  }

  private static String cutOf(List<String> nodes) {
    return "cut " + String.join(" ", new TreeSet<>(nodes));
  }

  private void cut(List<String> nodes) {
    String name = cutOf(nodes);
    if (cuts.add(name)) {
      world.cut(
          name,
          nodes.size() == 1
              ? Partition.isolating(Set.copyOf(nodes), world.ids)
              : Partition.split("both ways", nodes, 1).unheard());
      world.trace.faultStarted(world.clock.nowNanos(), name, "by hand");
    }
  }

  private void mend(String name) {
    if (cuts.remove(name)) {
      world.faults.mend(name);
      world.trace.faultEnded(world.clock.nowNanos(), name);
    }
  }

  private void ask(Intervention next) {
    next.request()
        .ifPresentOrElse(
            body -> ask(next.node(), new Asked(next.words().get(1)), body),
            () -> clients.besides(asked++, next.node()));
  }

  /** Sends one request that the workload does not know, and takes any answer. */
  private void ask(String node, Asked request, Map<String, Json> body) {
    long nowNanos = world.clock.nowNanos();
    Operation operation = foreign.invoke(-1, -1, node, request, Turn.MAIN, nowNanos);
    String client = world.nameClient();
    world.network.connect(client, answer -> receive(answer, operation));
    world.trace.invoked(nowNanos, operation);
    body.put("msg_id", Json.of(1));
    byte[] line =
        "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":%s}\n"
            .formatted(client, node, Json.of(body))
            .getBytes(StandardCharsets.UTF_8);
    world.network.send(client, node, line, line.length);
  }

  private void receive(Packet answer, Operation operation) {
    world.delivered(answer);
    if (!operation.hasEnded()) {
      long nowNanos = world.clock.nowNanos();
      foreign.complete(operation, Outcome.OK, answer.body(), null, nowNanos);
      world.trace.completed(nowNanos, operation);
    }
  }

  private record Asked(String body) {
    @Override
    public String toString() {
      return body;
    }
  }
}
