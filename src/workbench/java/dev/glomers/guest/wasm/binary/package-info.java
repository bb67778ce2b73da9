/**
 * Reads, edits and writes WebAssembly's binary format. It knows nothing about nodes or languages.
 * Begin with {@link dev.glomers.guest.wasm.binary.WasmBinary}, which splits a module into its
 * sections and its {@linkplain dev.glomers.guest.wasm.binary.WasmFunction functions}. {@link
 * dev.glomers.guest.wasm.binary.ByteInput} and {@link dev.glomers.guest.wasm.binary.ByteOutput}
 * decode and encode single values, and {@link dev.glomers.guest.wasm.binary.Opcodes} names the
 * instructions.
 *
 * @see <a href="https://webassembly.github.io/spec/core/binary/index.html">The binary format</a>
 */
package dev.glomers.guest.wasm.binary;
