package dev.glomers.sweep;

import dev.glomers.support.error.ExitStatus;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * The conclusion that a run, a sweep or a whole command allows. The constants are ordered from the
 * best to the worst.
 */
public enum Verdict {
  /** All checks were decided, and none found a fault. */
  PASSED,

  /** The test ran to its end and found no fault, but it could not decide one of its checks. */
  INCONCLUSIVE,

  /**
   * The nodes could not be tested: their program did not build, the simulator cannot run it, or the
   * machine was too busy. The nodes may be correct or not.
   */
  NO_VERDICT,

  /** The nodes had an anomaly, or exceeded a performance limit. */
  FAILED;

  /** Returns the verdict on several results together. Without any result, it is {@link #PASSED}. */
  public static Verdict worstOf(Stream<Verdict> verdicts) {
    return verdicts.max(Comparator.naturalOrder()).orElse(PASSED);
  }

  /** Returns whether the user may go on to the next test, because nothing needs to be repaired. */
  public boolean allowsProgress() {
    return exitStatus() == ExitStatus.OK;
  }

  public ExitStatus exitStatus() {
    return switch (this) {
      case PASSED, INCONCLUSIVE -> ExitStatus.OK;
      case NO_VERDICT -> ExitStatus.ERROR;
      case FAILED -> ExitStatus.TEST_FAILED;
    };
  }
}
