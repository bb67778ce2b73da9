/**
 * The anomalies that can occur in any workload. {@link
 * dev.glomers.workload.evidence.CommonAnomalies} declares their kinds. Their evidence is a node
 * that breaks Maelstrom's protocol ({@link dev.glomers.workload.evidence.ProtocolViolation}), or an
 * operation that fails although it had to succeed ({@link
 * dev.glomers.workload.evidence.FailedOperation}); the other types are parts of those records.
 *
 * <p>The simulation and the tester of processes create these records, and explanations read them.
 * The kinds and the evidence that belong to one workload are beside that workload's checker.
 */
package dev.glomers.workload.evidence;
