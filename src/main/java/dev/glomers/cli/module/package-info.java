/**
 * The parts of {@code glomers simulate} and {@code glomers watch} that run the user's own node as a
 * WebAssembly module. Begin with {@link dev.glomers.cli.module.UserModule}.
 */
package dev.glomers.cli.module;
