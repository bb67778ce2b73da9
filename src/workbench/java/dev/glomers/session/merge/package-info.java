/**
 * Combines the JSON lines that the shards of a sweep have printed, for {@code glomers merge}.
 *
 * <p>Begin with {@link dev.glomers.session.merge.MergeSession}, which reads the files. {@link
 * dev.glomers.session.merge.MergedSweeps} rebuilds the sweep of each test from the lines, and
 * {@link dev.glomers.session.merge.MergedSeeds} detects duplicate and missing seeds.
 */
package dev.glomers.session.merge;
