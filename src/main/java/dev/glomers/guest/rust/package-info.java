/**
 * Everything that the tester knows about Rust: the names of a module's functions, and the errors
 * with which it meets the limits of WebAssembly. See {@link dev.glomers.guest.rust.RustModule}.
 */
package dev.glomers.guest.rust;
