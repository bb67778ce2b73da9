/** Explains wrong data in the broadcast and g-set workloads. Begin with {@code SetRules}. */
package dev.glomers.simulation.diagnosis.set;
