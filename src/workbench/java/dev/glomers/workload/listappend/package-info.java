/**
 * Maelstrom's {@code txn-list-append} workload, in which transactions read lists and append to
 * them. {@link ListAppendWorkload} generates the transactions. Begin reading at {@link
 * ListAppendChecker}, which builds on the package {@code transaction}.
 */
package dev.glomers.workload.listappend;
