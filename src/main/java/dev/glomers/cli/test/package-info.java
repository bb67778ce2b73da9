/**
 * Supports {@code glomers test}, which runs a user's own program as real processes on the real
 * clock. This package is main code; it contains no unit tests.
 *
 * <p>Begin with {@link dev.glomers.cli.test.Program}, which locates and runs the program. {@link
 * dev.glomers.cli.test.WorkloadDetector} finds out which workloads the program implements, {@link
 * dev.glomers.cli.test.ChallengeGuide} leads the user through the parts of a challenge, and {@link
 * dev.glomers.cli.test.ProcessShrinker} searches for a smaller test that shows the same failure.
 */
package dev.glomers.cli.test;
