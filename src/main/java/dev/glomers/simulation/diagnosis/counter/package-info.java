/**
 * Explains wrong counters by following each add to a read, through a store or through the peers.
 * Begin with {@code CounterRules}.
 */
package dev.glomers.simulation.diagnosis.counter;
