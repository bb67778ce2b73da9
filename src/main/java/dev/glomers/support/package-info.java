/**
 * Small services that both a node and the workbench need, and that know nothing of distributed
 * systems: {@code error} reports failures, {@code index} finds classes by their annotations, {@code
 * installation} locates the program's files, and {@code text} reads and escapes text.
 */
package dev.glomers.support;
