/**
 * Runs other people's nodes: any program that speaks Maelstrom's protocol on stdin and stdout.
 * {@link dev.glomers.guest.process.ProcessPlatform} runs a program as real processes, and {@link
 * dev.glomers.guest.wasm.WasmPlatform} runs a WebAssembly module deterministically.
 *
 * <p>With real processes, time is real too, but the network, the clients, the faults and the
 * checkers are the simulation's, and run on its single thread. Each process has its own threads
 * that wait at its pipes. When the simulation falls behind, they stop reading stdout, so a node
 * that never stops writing blocks only itself.
 *
 * <p>Both platforms treat a node as Maelstrom does:
 *
 * <ul>
 *   <li>A process starts in the directory for temporary files and receives {@code init} as its
 *       first line. It has 10 s to reply, and clients' messages to it are lost until it does.
 *   <li>A process that exits ends the run. No process, nor any of its descendants, outlives the
 *       run.
 *   <li>A node is <i>silenced</i> if it writes a line that is not a message, or writes to an
 *       unknown destination or to a client that has closed its connection. The process keeps
 *       running, but none of its messages is delivered until it restarts. The run ends when all
 *       nodes are silenced.
 * </ul>
 *
 * <p>{@code src/docs/results.md} compares this tester's verdicts with Maelstrom's on public
 * solutions.
 */
package dev.glomers.guest;
