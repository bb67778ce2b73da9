/**
 * Finds the source lines of an instruction in a module's debug information. Begin with {@link
 * dev.glomers.guest.wasm.dwarf.DebugInfo}. The package reads version 4 of DWARF, which LLVM writes
 * for WebAssembly, and finds no lines in any other version.
 *
 * @see <a href="https://dwarfstd.org/doc/DWARF4.pdf">The DWARF standard</a>
 */
package dev.glomers.guest.wasm.dwarf;
