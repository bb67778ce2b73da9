/**
 * What the tester knows about Rust. So far that is only how to word the limits of a module with one
 * thread; see {@link dev.glomers.guest.rust.RustModule}.
 */
package dev.glomers.guest.rust;
