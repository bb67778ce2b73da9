package dev.glomers.guest.wasm;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The ways in which a module differs from a native program of the same source, in the words of its
 * language. Each text is part of a message for the user.
 *
 * @param outOfMemory finds the error with which the runtime ends if it cannot get more memory
 * @param missingFeature finds the errors with which the standard library refuses a request that
 *     WASI lacks, where the engine cannot notice that request
 * @param typicalBusyLoop a noun phrase for the usual cause of a guest that never waits
 * @param preemptionObstacle a clause that says why the threads cannot be preempted, if they cannot
 * @param blockingReadProblem a predicate that says what a blocking read of stdin does wrong, and
 *     how to avoid it; empty if such a read is harmless
 * @param minSleepNanos the shortest time for which the runtime's timers sleep on Linux
 * @param doubt a predicate that says why this module may issue an ID twice although its source is
 *     correct, or ""
 * @param sourceLineObstacle a clause that says why explanations cite no lines, if they do not
 */
public record LanguageLimits(
    Pattern outOfMemory,
    Pattern missingFeature,
    String typicalBusyLoop,
    Optional<String> preemptionObstacle,
    Optional<String> blockingReadProblem,
    long minSleepNanos,
    String doubt,
    Optional<String> sourceLineObstacle) {}
