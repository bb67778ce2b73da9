/**
 * Runs tests as real processes on the real clock, for {@code glomers test}.
 *
 * <p>Begin with {@link dev.glomers.session.process.ProcessSession}, which selects the tests and
 * runs them. {@link dev.glomers.session.ChallengeGuide} leads the user through the parts of a
 * challenge.
 *
 * <p>A real run cannot be repeated exactly, so a {@link
 * dev.glomers.session.process.ShrinkableFailure} keeps the failed run. To explain it well, {@link
 * dev.glomers.session.process.SimulatorSearch} looks for the same anomaly in the simulator if the
 * program is Go or Rust source. Otherwise {@link dev.glomers.session.process.ProcessShrinker} looks
 * for a smaller test of real processes that fails in the same way.
 */
package dev.glomers.session.process;
