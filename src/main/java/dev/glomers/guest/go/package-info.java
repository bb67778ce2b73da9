/**
 * Everything that the tester knows about Go. {@link dev.glomers.guest.go.GoCompiler} builds a node,
 * and each platform sees Go through one class:
 *
 * <ul>
 *   <li>{@link dev.glomers.guest.go.GoExecutable} recognizes a native Go program, and reads the
 *       stacks that it writes on SIGQUIT with a {@code GoroutineDump}.
 *   <li>{@link dev.glomers.guest.go.GoModule} recognizes a WebAssembly module of Go's, and applies
 *       the edits in the subpackage {@code edit}. The JavaScript in this package's resources, which
 *       begins at {@code adapter.mjs}, works with those edits inside the engine. It reports the
 *       goroutines' stacks, and {@code ObserverReports} reads its reports.
 * </ul>
 *
 * <p>On both platforms a stack becomes a {@code GoStack} of {@code GoFrame}s, which select the
 * lines of the user's own code. {@link dev.glomers.guest.go.GoSourceTree} finds the files of those
 * lines.
 */
package dev.glomers.guest.go;
