package dev.glomers.guest.wasm;

import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.fault.NodeKind;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.world.Platform;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.World;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs each node of a test as an instance of the same WebAssembly module, on the virtual clock. The
 * same module, test and seed always give the same run, and several threads can run seeds at once.
 *
 * <pre>{@code
 * try (EnginePool engines = new EnginePool(NodeJs.find(), module, List.of())) {
 *   Run run = Simulation.of(test, new WasmPlatform(engines)).run(1);
 * }
 * }</pre>
 *
 * <p>A run throws a {@link dev.glomers.simulation.world.CannotSimulateException} if a node does
 * something that works natively but not in WebAssembly; {@link WasmLimits} lists the cases.
 *
 * @param engines the engines of a {@link WasmModule}, which the caller must close
 * @param variation changes the timing and the random numbers of the nodes, but neither the
 *     operations nor the faults of a seed. It is normally 0.
 */
public record WasmPlatform(EnginePool engines, int variation) implements Platform {
  public WasmPlatform(EnginePool engines) {
    this(engines, 0);
  }

  /** Returns a virtual clock on which a test begins as soon as the nodes have answered init. */
  @Override
  public Clock clock() {
    return new Clock() {
      @Override
      public void runUntilSettled(long sufficientNanos, BooleanSupplier settled) {
        while (!settled.getAsBoolean()) {
          step();
        }
      }
    };
  }

  @Override
  public ServerNode node(String id, World world) {
    return nodeFactory(world).apply(id);
  }

  @Override
  public Function<String, ServerNode> nodeFactory(World world) {
    WasmCluster cluster = new WasmCluster(engines);
    return id -> new WasmNode(id, world, cluster, variation);
  }

  @Override
  public List<String> faults() {
    boolean canPreempt = engines.module().preemptionObstacle().isEmpty();
    return Fault.idsFor(canPreempt ? NodeKind.PREEMPTIBLE_MODULE : NodeKind.OTHER_MODULE);
  }
}
