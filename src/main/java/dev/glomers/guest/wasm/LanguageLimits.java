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
 * @param exitExcuse applies to the error with which a node has exited
 * @param duplicateIdExcuse applies to the description of an ID that the nodes have issued twice
 */
public record LanguageLimits(
    Pattern outOfMemory,
    Pattern missingFeature,
    String typicalBusyLoop,
    Optional<String> preemptionObstacle,
    Optional<String> blockingReadProblem,
    long minSleepNanos,
    Optional<Excuse> exitExcuse,
    Optional<Excuse> duplicateIdExcuse) {
  /**
   * A reason why a correct program may fail as a module.
   *
   * @param symptom finds the failures that may have this reason
   * @param reason sentences that give the reason, and say how to avoid it
   */
  public record Excuse(Pattern symptom, String reason) {
    boolean appliesTo(String failure) {
      return symptom.matcher(failure).find();
    }
  }
}
