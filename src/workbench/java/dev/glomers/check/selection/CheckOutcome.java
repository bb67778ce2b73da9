package dev.glomers.check.selection;

import dev.glomers.support.error.ExitStatus;

/** How a check has ended: with a {@link CheckResult} to print, or in another process. */
public interface CheckOutcome {
  ExitStatus exitStatus();

  /** A project's full build has run the check, and has printed its own report. */
  record AlreadyPrinted(ExitStatus exitStatus) implements CheckOutcome {}
}
