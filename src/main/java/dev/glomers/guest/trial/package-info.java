/**
 * Supports {@code glomers test}, which runs a user's own program as real processes on the real
 * clock. This package is main code; it contains no unit tests.
 *
 * <p>Begin with {@link dev.glomers.guest.trial.Program}, which locates and runs the program. {@link
 * dev.glomers.guest.trial.WorkloadDetector} finds out which workloads the program implements, {@link
 * dev.glomers.guest.trial.ChallengeGuide} leads the user through the parts of a challenge, and {@link
 * dev.glomers.guest.trial.ProcessShrinker} searches for a smaller test that shows the same failure.
 */
package dev.glomers.guest.trial;
