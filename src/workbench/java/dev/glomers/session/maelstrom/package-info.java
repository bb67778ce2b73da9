/**
 * Runs the real Maelstrom, Jepsen's test harness for the challenges, as a child process.
 *
 * <p>Begin with {@link dev.glomers.session.maelstrom.MaelstromSession}, which runs the official
 * tests for {@code glomers maelstrom} and judges their results. {@code Maelstrom} starts a test,
 * {@code MaelstromLog} follows its output, and {@code MaelstromResults} reads its files.
 */
package dev.glomers.session.maelstrom;
