/**
 * Maelstrom's {@code txn-rw-register} workload (challenge 6), in which transactions read and write
 * registers. Begin reading at {@link RwRegisterChecker}, which builds on the package {@code
 * transaction}.
 *
 * <p>Unlike a list, a register does not show the order of its writes. That version order is pieced
 * together from the nodes' own timestamps ({@link ObservedVersions}), from transactions that read a
 * key before they write it ({@link InferredVersionOrder}), from causality ({@link CausalCheck}) and
 * from the reads at the end of the run ({@link FinalReadCheck}).
 */
package dev.glomers.workload.rwregister;
