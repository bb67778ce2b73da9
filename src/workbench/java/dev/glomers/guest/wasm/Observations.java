package dev.glomers.guest.wasm;

import dev.glomers.guest.StdoutLine;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.support.text.Notice;
import dev.glomers.workload.evidence.SourceLine;
import java.util.List;
import java.util.Optional;

/**
 * Turns the reports of a language's adapter about one incarnation into source lines. The adapter
 * reports a trap in any run, and all else only if the run records origins.
 */
public interface Observations {
  /** Notes the ID of the packet in the next line of stdin. */
  void addInput(long packetId);

  /** Takes the report of a step, which may be empty. */
  void addReport(String report);

  /** Returns the origin of the next line of stdout. Each line needs exactly one call. */
  Optional<Origin> takeOriginOf(StdoutLine line);

  /** Returns the time slices in the latest report. It has none unless a fault preempts threads. */
  List<TimeSlice> timeSlices();

  /** Returns the lines of the call that has ended the program. */
  List<SourceLine> linesOfExit();

  /** Returns whether a native process would outlive the panic that has aborted the guest. */
  default boolean wouldSurvivePanic() {
    return false;
  }

  /** Returns the thread dump in the latest report, unless the module cannot be observed. */
  Optional<ThreadDump> threadDump();

  /** Tells the user, once, why explanations cite no source lines. */
  static void warnOfMissingLines(String reason) {
    Notice.printOnce("the explanation has no source lines, because " + reason);
  }
}
