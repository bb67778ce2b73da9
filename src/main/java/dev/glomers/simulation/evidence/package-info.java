/**
 * The evidence for anomalies that can occur in any workload: a node that breaks Maelstrom's
 * protocol ({@link dev.glomers.simulation.evidence.ProtocolViolation}), and operations that fail
 * although they had to succeed ({@link dev.glomers.simulation.evidence.FailedOperation}).
 *
 * <p>The simulation and the tester of processes create these records, and explanations read them.
 * The evidence that belongs to one workload is declared beside that workload's checker.
 */
package dev.glomers.simulation.evidence;
