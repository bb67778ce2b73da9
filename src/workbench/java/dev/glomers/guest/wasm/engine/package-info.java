/**
 * Executes a WebAssembly module deterministically, in a Node.js process. This package knows neither
 * Maelstrom nor the module's language.
 *
 * <p>A module has one thread, and reaches the world only through the system calls of WASI. The
 * engine answers them with virtual time, seeded random numbers and files in memory, so the module
 * is deterministic without any change to its source. One instance of the module is a <i>guest</i>,
 * and runs in {@linkplain dev.glomers.guest.wasm.engine.Step steps}: each step lasts until the
 * guest waits for input or for a timeout.
 *
 * <p>Begin with {@link dev.glomers.guest.wasm.engine.Engine}, which starts the process and
 * exchanges the messages of each step with it. The JavaScript of that process is in this package's
 * resources, and {@code engine.mjs} has a map of it.
 */
package dev.glomers.guest.wasm.engine;
