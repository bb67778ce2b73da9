package dev.glomers.guest.process;

import dev.glomers.support.cleanup.Processes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Measures the processor time of other processes. On macOS the JDK reports that time only for its
 * own process, so {@code ps} supplies the times that the JDK lacks.
 */
final class CpuTime {
  /** POSIX prescribes {@code [days-]hours:minutes:seconds}, but macOS prints {@code 0:01.25}. */
  private static final Pattern TIME =
      Pattern.compile("(?:(\\d+)-)?(?:(\\d+):)?(\\d+):(\\d+(?:[.,]\\d+)?)");

  private CpuTime() {}

  /** Returns the total time of some processes. A process that has exited counts as zero. */
  static Duration of(List<ProcessHandle> processes) {
    Duration total = Duration.ZERO;
    List<ProcessHandle> unreported = new ArrayList<>();
    for (ProcessHandle process : processes) {
      Optional<Duration> reported = process.info().totalCpuDuration();
      if (reported.isPresent()) {
        total = total.plus(reported.get());
      } else {
        unreported.add(process);
      }
    }
    return unreported.isEmpty() ? total : total.plus(measureWithPs(unreported));
  }

  /** A Linux container may lack ps. There the JDK omits only the processes that have exited. */
  private static Duration measureWithPs(List<ProcessHandle> processes) {
    return parseTotal(Processes.describeWithPs(processes, "-o", "time="));
  }

  /** Adds up the times in the output of {@code ps}. */
  static Duration parseTotal(String output) {
    return TIME.matcher(output)
        .results()
        .map(CpuTime::toDuration)
        .reduce(Duration.ZERO, Duration::plus);
  }

  private static Duration toDuration(MatchResult time) {
    String days = Objects.requireNonNullElse(time.group(1), "0");
    String hours = Objects.requireNonNullElse(time.group(2), "0");
    return Duration.parse("P%sDT%sH%sM%sS".formatted(days, hours, time.group(3), time.group(4)));
  }
}
