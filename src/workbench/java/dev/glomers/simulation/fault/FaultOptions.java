package dev.glomers.simulation.fault;

import dev.glomers.part.InvalidOptionException;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.support.text.Spelling;
import java.util.List;

/** Validates the options of a test that name faults. */
public final class FaultOptions {
  private FaultOptions() {}

  /**
   * Checks {@code --nemesis}, which lists faults, and {@code --faults}, which lists occurrences of
   * faults by name and number, as in {@code kill 0}.
   *
   * @param supported the faults of the platform on which the test is to run
   * @throws IllegalArgumentException if a fault is not supported, or an occurrence has no number
   */
  public static void validate(OfficialTest test, List<String> supported) {
    for (String id : test.nemesis()) {
      requireSupported("nemesis", id, id, supported);
    }
    for (String occurrence : test.find(TestOption.FAULTS).orElse(List.of())) {
      String id = occurrence.split(" ", 2)[0];
      requireSupported("faults", occurrence, id, supported);
      if (!occurrence.matches("\\S+ \\d+")) {
        throw new InvalidOptionException(
            "faults",
            occurrence,
            "%s needs a number: the fault's first occurrence is '%s 0'".formatted(occurrence, id));
      }
    }
  }

  private static void requireSupported(
      String option, String value, String id, List<String> supported) {
    if (!supported.contains(id)) {
      throw new InvalidOptionException(option, value, whyUnsupported(id, supported));
    }
  }

  private static String whyUnsupported(String id, List<String> supported) {
    if (Fault.idsWhere(Fault::preemptsThreads).contains(id)) {
      return "only a Go or Rust node can be preempted, with glomers simulate --go or --cargo";
    }
    return Spelling.closestMatch(id, supported)
        .map(suggestion -> "no fault " + id + "; did you mean " + suggestion + "?")
        .orElse(id + " is none of " + String.join(", ", supported));
  }
}
