/**
 * The parts of the commands that build the user's own node, and run it as a WebAssembly module.
 * Begin with {@link dev.glomers.guest.module.UserModule}.
 */
package dev.glomers.guest.module;
