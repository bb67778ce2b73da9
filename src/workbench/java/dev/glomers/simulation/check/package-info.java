/**
 * Judges a run. Begin with {@link dev.glomers.simulation.check.RunChecker}, which combines these
 * sources into a {@link dev.glomers.simulation.check.Verdict}:
 *
 * <ul>
 *   <li>the violations of the protocol and of invariants that the world has noticed during the run;
 *   <li>the workload's own {@link dev.glomers.workload.Checker}, which judges the data;
 *   <li>{@code LivenessChecker}, which requires operations to succeed;
 *   <li>{@code MaelstromRules}, which predicts whether Maelstrom would pass the run too.
 * </ul>
 *
 * <p>{@link dev.glomers.simulation.check.ViolationWatcher} applies the workload's checker while the
 * run is in progress, so that a test of real processes can end as soon as it is certain to fail.
 */
package dev.glomers.simulation.check;
