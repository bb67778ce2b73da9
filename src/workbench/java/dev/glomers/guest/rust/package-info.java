/**
 * Everything that the tester knows about Rust. The threads themselves are the engine's job.
 *
 * <ul>
 *   <li>{@link dev.glomers.guest.rust.CargoProject} builds a node. {@code CargoWorkspace} selects
 *       its binary, and the resource {@code rustc-wrapper.sh} makes tokio fit WebAssembly.
 *   <li>{@link dev.glomers.guest.rust.RustModule} knows how a module differs from a native program,
 *       and {@code RustEdits} removes some of those differences.
 *   <li>{@code RustReports} reads the stacks that the resource {@code rust-observer.mjs} reports.
 *       {@code RustSymbols} finds their source lines, and {@code RustStack} says what they mean.
 * </ul>
 */
package dev.glomers.guest.rust;
