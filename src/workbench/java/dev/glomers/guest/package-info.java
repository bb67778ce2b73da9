/**
 * Runs other people's nodes: any program that speaks Maelstrom's protocol on stdin and stdout.
 *
 * <ul>
 *   <li>{@code process} runs a program as real processes, on the real clock.
 *   <li>{@code wasm} runs a WebAssembly module deterministically, on the virtual clock.
 *   <li>{@code go} and {@code rust} hold what these two platforms need to know about a language.
 *       They implement extensions of {@link dev.glomers.guest.Language}, so the platforms do not
 *       depend on them.
 * </ul>
 *
 * <p>This package has what both platforms share. Begin with {@link dev.glomers.guest.ProgramNode},
 * the base class of their nodes, which declares how a program is started, killed, paused and
 * resumed. {@link dev.glomers.guest.LineSplitter} turns a program's output into lines, and {@link
 * dev.glomers.guest.StdoutLine} parses each line of stdout. Two classes read stderr: {@link
 * dev.glomers.guest.StderrErrors} finds the exceptions of a program that keeps running, and {@link
 * dev.glomers.guest.StderrBuffer} explains why a program has stopped.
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
 */
package dev.glomers.guest;
