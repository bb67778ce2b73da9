/**
 * Runs the real Maelstrom, Jepsen's test harness for the challenges, as a child process.
 *
 * <p>Begin with {@link dev.glomers.session.maelstrom.MaelstromSession}, which runs the official
 * tests for {@code glomers maelstrom} and judges their results. {@link
 * dev.glomers.session.maelstrom.Maelstrom} locates the installation and starts a test. A {@link
 * dev.glomers.session.maelstrom.MaelstromRun} follows the progress of that test, and {@link
 * dev.glomers.session.maelstrom.MaelstromResults} reads the verdict and the measurements.
 */
package dev.glomers.session.maelstrom;
