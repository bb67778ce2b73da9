/**
 * Fault injection. {@link dev.glomers.simulation.fault.Faults} lists every fault and defines what
 * it does, so begin there. {@link dev.glomers.simulation.fault.Nemesis} decides when the faults of
 * a run start and stop, and {@link dev.glomers.simulation.fault.FaultEffects} summarizes their
 * effects for reports.
 */
package dev.glomers.simulation.fault;
