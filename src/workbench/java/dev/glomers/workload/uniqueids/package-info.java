/**
 * The workload of challenge 2. {@link UniqueIdsWorkload} requests IDs, and {@link UniqueIdsChecker}
 * looks for duplicates. {@code IdTypes} predicts whether Maelstrom's checker could sort the IDs.
 */
package dev.glomers.workload.uniqueids;
