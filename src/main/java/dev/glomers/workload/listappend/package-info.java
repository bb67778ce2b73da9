/**
 * Maelstrom's {@code txn-list-append} workload, in which transactions read lists and append to
 * them. {@link ListAppendWorkload} generates the transactions. Begin reading at {@link
 * ListAppendChecker}, which lists the anomalies.
 */
package dev.glomers.workload.listappend;
