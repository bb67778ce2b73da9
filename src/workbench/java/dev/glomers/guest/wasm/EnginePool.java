package dev.glomers.guest.wasm;

import dev.glomers.guest.wasm.engine.Engine;
import dev.glomers.guest.wasm.engine.NodeJs;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The engines of one module. The pool grows to one engine for each run that is in progress. */
public final class EnginePool implements AutoCloseable {
  private final NodeJs nodeJs;
  private final WasmModule module;
  private final List<String> arguments;

  private final Set<Engine> all = new HashSet<>();

  /** The engine that was used last comes first, because its code is optimized best. */
  private final Deque<Engine> idle = new ArrayDeque<>();

  private boolean closed;

  /** Creates a pool without starting an engine. Each guest gets these command-line arguments. */
  public EnginePool(NodeJs nodeJs, WasmModule module, List<String> arguments) {
    if (module.hasThreads()) {
      nodeJs.requireThreads();
    }
    this.nodeJs = nodeJs;
    this.module = module;
    this.arguments = List.copyOf(arguments);
  }

  /** Adds an engine that was started for this module's language before the module was built. */
  public synchronized void adopt(Engine engine) {
    all.add(engine);
    idle.push(engine.load(module.code()));
  }

  WasmModule module() {
    return module;
  }

  /** Returns an engine for a new run. The caller must {@link #release} it after that run. */
  synchronized Engine acquire() throws IOException {
    if (closed) {
      throw new IOException("the simulation has been stopped");
    }
    Engine engine = idle.isEmpty() ? module.startEngine(nodeJs, arguments) : idle.pop();
    all.add(engine);
    engine.beginRun();
    return engine;
  }

  /** Keeps an engine for a later run, unless it has ended or every core has an idle engine. */
  synchronized void release(Engine engine) {
    if (engine.isAlive() && idle.size() < Runtime.getRuntime().availableProcessors()) {
      idle.push(engine);
    } else {
      all.remove(engine);
      engine.close();
    }
  }

  /** Ends all engines, including those whose runs are still in progress. */
  @Override
  public synchronized void close() {
    closed = true;
    all.forEach(Engine::close);
  }
}
