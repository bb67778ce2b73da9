/**
 * Explains failed operations and violations of the protocol, in any workload. Begin with {@code
 * FailedCallRules} and {@code ProtocolRules}.
 */
package dev.glomers.simulation.diagnosis.failure;
