package dev.glomers.guest.wasm;

import dev.glomers.guest.StdoutLine;
import dev.glomers.guest.wasm.engine.Engine;
import dev.glomers.guest.wasm.engine.Step;
import dev.glomers.simulation.network.Packet;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The state that the {@link WasmNode}s of one run share: their engine and their limits. */
final class WasmCluster {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final EnginePool engines;
  private final LoopThrottle throttle = new LoopThrottle();

  /** The engine of this run, from the first step until the end of the run. */
  private @Nullable Engine engine;

  /** The second of the run whose messages {@link #messagesInSecond} counts. */
  private long countedSecond;

  private int messagesInSecond;

  /**
   * The latest request between servers. It says more about a storm than an acknowledgement does.
   */
  private @Nullable StdoutLine latestRequest;

  /** The size of each node's memory after its latest step, by the node's index. */
  private final Map<Integer, Integer> memoryMibByNode = new HashMap<>();

  private int totalMemoryMib;
  private long stepCount;

  WasmCluster(EnginePool engines) {
    this.engines = engines;
  }

  WasmModule module() {
    return engines.module();
  }

  LoopThrottle throttle() {
    return throttle;
  }

  /** Allocates the number of a step in which a node runs. */
  long allocateStepNumber() {
    return stepCount++;
  }

  Step.Result step(Step.Request request) {
    try {
      if (engine == null) {
        engine = engines.acquire();
      }
      Step.Result result = engine.step(request);
      recordMemory(request.node(), result.memoryMib());
      return result;
    } catch (IOException e) {
      throw WasmLimits.engineFailed(e);
    }
  }

  private void recordMemory(int node, int memoryMib) {
    totalMemoryMib += memoryMib - memoryMibByNode.getOrDefault(node, 0);
    memoryMibByNode.put(node, memoryMib);
    if (memoryMib > WasmModule.MAX_MEMORY_MIB) {
      throw WasmLimits.nodeOutOfMemory();
    }
    if (totalMemoryMib > WasmLimits.MAX_CLUSTER_MEMORY_MIB) {
      throw WasmLimits.clusterOutOfMemory();
    }
  }

  /** Counts a message that a node sends, and ends the run if the nodes have caused a storm. */
  void countMessage(StdoutLine message, long nowNanos) {
    if (nowNanos / NANOS_PER_SECOND != countedSecond) {
      countedSecond = nowNanos / NANOS_PER_SECOND;
      messagesInSecond = 0;
      latestRequest = null;
    }
    boolean isToServer = !message.dest().isEmpty() && !Packet.isClient(message.dest());
    if (!isToServer) {
      return;
    }
    if (++messagesInSecond > WasmLimits.MAX_MESSAGES_PER_SECOND) {
      throw WasmLimits.messageStorm(Objects.requireNonNullElse(latestRequest, message));
    }
    if (!message.body().contains("\"in_reply_to\"")) {
      latestRequest = message;
    }
  }

  /** Returns the engine to its pool. Only the first call has an effect. */
  void releaseEngine() {
    if (engine != null) {
      engines.release(engine);
      engine = null;
    }
  }
}
