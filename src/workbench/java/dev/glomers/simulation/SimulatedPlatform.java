package dev.glomers.simulation;

import dev.glomers.injection.container.Container;
import dev.glomers.injection.inspection.Caveat;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.fault.NodeKind;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.simulation.world.Platform;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.SimulatedNode;
import dev.glomers.simulation.world.World;
import jakarta.inject.Provider;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The default platform, which runs nodes as objects in this JVM, on a virtual clock. */
final class SimulatedPlatform implements Platform {
  final NodeFactory nodes;

  /** The caveats of each class of challenge that the factory has created, by the class's name. */
  private final Map<String, List<Caveat>> caveatsByClass = new ConcurrentHashMap<>();

  SimulatedPlatform(NodeFactory nodes) {
    this.nodes = nodes;
  }

  @Override
  public Clock clock() {
    return new Clock();
  }

  @Override
  public ServerNode node(String id, World world) {
    return new SimulatedNode(id, world, new BeansOfNode());
  }

  /** Creates the challenge of each incarnation of one node, and keeps its latest container. */
  private final class BeansOfNode implements SimulatedNode.ChallengeFactory {
    private @Nullable Container container;

    @Override
    public Challenge create(MessageBus bus, Scheduler scheduler, Provider<Storage> storage) {
      Collaborators collaborators = new Collaborators(bus, scheduler, storage);
      container = Wiring.startContainer(nodes, collaborators);
      Challenge challenge = container == null ? nodes.create(collaborators) : container.challenge();
      Class<?> type = challenge.getClass();
      caveatsByClass.computeIfAbsent(type.getName(), unused -> Wiring.caveatsOf(nodes, type));
      return challenge;
    }

    @Override
    public List<Object> createdBeans() {
      return container == null ? List.of() : container.createdBeans();
    }

    @Override
    public boolean endsOnError() {
      return nodes instanceof Wiring<?> wiring && wiring.isOfNamedChallenge();
    }
  }

  @Override
  public List<String> faults() {
    return Fault.idsFor(NodeKind.JAVA);
  }

  /**
   * Executes a run on this platform, and applies the {@link Caveats} of its nodes to the result.
   *
   * @throws CannotSimulateException if the run has no verdict
   */
  Run runWithCaveats(Supplier<Run> execution) {
    Run run;
    try {
      run = execution.get();
    } catch (CannotSimulateException e) {
      throw caveats().explain(String.valueOf(e.getMessage()));
    }
    return caveats().applyTo(run);
  }

  private Caveats caveats() {
    return new Caveats(
        caveatsByClass.values().stream()
            .flatMap(List::stream)
            .distinct()
            .sorted(Comparator.comparing(Caveat::description))
            .toList());
  }
}
