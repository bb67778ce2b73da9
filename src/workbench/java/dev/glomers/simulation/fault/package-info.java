/**
 * Fault injection. Begin with {@link dev.glomers.simulation.fault.Fault}, which declares every
 * fault. {@code Injection} has the code that starts and stops a fault, and {@link
 * dev.glomers.simulation.fault.Nemesis} decides when that happens in a run. {@link
 * dev.glomers.simulation.fault.FaultEffects} summarizes for reports what the faults did.
 *
 * <p>To add a fault, declare it in {@code Fault}, name its effect in {@code FaultsTest}, and
 * regenerate the manual with {@code FaultsReferenceTest}. A fault that strikes single messages or
 * disk operations also needs a hazard or a delay in {@link
 * dev.glomers.simulation.network.ActiveFaults}. The network or the disk then consults that setting,
 * and counts an effect under a key such as {@code duplication: duplicated}. Draw random numbers
 * only while the fault is active, or stored seeds would change. If the fault drops messages, add
 * its reason to {@code LOSS_CAUSES} in the visualizer's {@code faults.js}. List the fault in {@code
 * glomers.part.withstands} for the parts that tolerate it.
 */
package dev.glomers.simulation.fault;
