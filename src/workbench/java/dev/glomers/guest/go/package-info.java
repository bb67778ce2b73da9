/**
 * Everything that the tester knows about Go. {@link dev.glomers.guest.go.GoCompiler} builds a node,
 * and each platform sees Go through one class:
 *
 * <ul>
 *   <li>{@link dev.glomers.guest.go.GoExecutable} recognizes a native Go program, and reads the
 *       stacks that it writes on SIGQUIT with a {@code GoroutineDump}.
 *   <li>{@link dev.glomers.guest.go.GoModule} recognizes a WebAssembly module of Go's, and applies
 *       the edits in the subpackage {@code edit}. It also gives the engine the scripts below.
 * </ul>
 *
 * <p>On both platforms a stack becomes a {@code GoStack} of {@code GoFrame}s, which select the
 * lines of the user's own code. {@link dev.glomers.guest.go.GoSourceTree} finds the files of those
 * lines.
 *
 * <h2>The scripts and the edits</h2>
 *
 * <p>The scripts are in this package's resources, and run inside the engine's Node.js process. An
 * edit communicates with its script in two ways: through global variables that the module exports
 * as {@code glomers.*}, and through <i>reported calls</i>. A function reports its call by writing
 * nothing to a negative file descriptor, whose number identifies the function.
 *
 * <pre>
 * edit           script           what passes between them
 * GoSystemCalls  adapter.mjs      the script sets process_id
 * GoPreemption   adapter.mjs      the script sets preemption_threshold, preemption_random and
 *                                 preemption_limit before each step, and reads preemption_count
 *                                 after it; go-observer.mjs also reads that count
 * GoInterleaving adapter.mjs      the same, with interleaving_threshold
 * GoRefusals     adapter.mjs      reported calls -1 to -9, such as a use of the network
 * GoObservation  go-observer.mjs  the script sets is_observed, and reads stack_pointer and
 *                                 running_goroutine; reported calls -101 to -109, such as a select
 * </pre>
 *
 * <p>The engine calls only {@code adapter.mjs}. The other scripts run only in a run that records
 * source lines. Each script uses those that are indented below it:
 *
 * <pre>
 * script              reads                          finds
 * adapter.mjs         the edits' globals and calls   preemptions and refused requests
 *   go-observer.mjs   the goroutines in live memory  the writer of each line, and all waits
 *     go-causes.mjs   stdin, and each decoded text   the message that a goroutine works on
 *     go-stacks.mjs   one stack in live memory       the calls on that stack
 *     go-symbols.mjs  the linker's tables (pclntab)  the source lines of a return address
 *     go-image.mjs    a copy of the initial memory   those tables, and a goroutine's layout
 * </pre>
 *
 * <p>The observer's findings return to Java as JSON with the result of each step, and {@code
 * ObserverReports} reads them.
 */
package dev.glomers.guest.go;
