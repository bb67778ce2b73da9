/**
 * Prepares a user's WebAssembly module, and executes it step by step. This package knows nothing
 * about Maelstrom; {@link dev.glomers.guest.wasm.WasmPlatform} turns the steps into a node.
 *
 * <ol>
 *   <li>{@link dev.glomers.guest.go.GoCompiler} builds a module from Go source.
 *   <li>{@link dev.glomers.guest.wasm.WasmModule} checks a module and edits a copy of it.
 *   <li>{@link dev.glomers.guest.wasm.Engine} starts a Node.js process that runs the copy. The
 *       JavaScript of that process is in this package's resources; begin with {@code engine.mjs}.
 *   <li>A {@link dev.glomers.guest.wasm.Step} runs one instance of the module, a <i>guest</i>,
 *       until the guest waits for input or for a timeout.
 * </ol>
 *
 * <p>A WebAssembly module has one thread, and reaches the world only through the system calls of
 * WASI, which the engine implements. The engine answers them with virtual time, seeded random
 * numbers and files in memory, so a guest is deterministic without any change to its source. The
 * engine also reports the requests that it cannot grant; see {@code refusals.mjs}. On request, it
 * reads the stacks of a Go guest's goroutines; see {@code go-observer.mjs}.
 */
package dev.glomers.guest.wasm;
