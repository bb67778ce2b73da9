/**
 * The workload of challenge 1. {@link EchoWorkload} sends strings, and {@link EchoChecker} requires
 * that each comes back. This is the smallest workload, and a model for a new one.
 */
package dev.glomers.workload.echo;
