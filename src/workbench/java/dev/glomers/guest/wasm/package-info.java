/**
 * Runs each node as an instance of the user's WebAssembly module, on the virtual clock, so that a
 * seed determines the whole run. Begin with {@link dev.glomers.guest.wasm.WasmPlatform}.
 *
 * <ol>
 *   <li>{@link dev.glomers.guest.wasm.WasmModule} checks the user's file and edits a copy of it,
 *       with the help of the subpackage {@code binary}. {@code ThreadEdits} hands the threads of a
 *       module to the engine.
 *   <li>{@link dev.glomers.guest.wasm.EnginePool} starts the Node.js processes that execute the
 *       copy step by step; see the subpackage {@code engine}.
 *   <li>{@code WasmNode} turns the steps of one instance into a node of the simulation. Its {@code
 *       StepScheduler} decides when each step happens, with times from {@code WasmTiming} and
 *       {@code Stalls}. The nodes of a run share a {@code WasmCluster}, whose {@code LoopThrottle}
 *       slows down the endless retries that its {@code RepetitionCounter} finds.
 *   <li>{@code WasmLimits} ends a run without a verdict if a node may have failed only because it
 *       is simulated.
 * </ol>
 *
 * <p>The package knows no language. A {@link dev.glomers.guest.wasm.WasmLanguage} supplies
 * everything that depends on the module's compiler.
 */
package dev.glomers.guest.wasm;
