package dev.glomers.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.workload.evidence.SourceLine;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which of several equally relevant preemptions an explanation shows. */
class PreemptionTest {
  private static List<Integer> shownLines(int... lines) {
    List<Preemption> all =
        IntStream.of(lines)
            .mapToObj(line -> new Origin(Origin.NO_CAUSE, List.of(new SourceLine("main.go", line))))
            .map(origin -> new Preemption(0, "n0", origin, List.of()))
            .toList();
    return Preemption.mostRelevant(all, preemption -> 1).stream()
        .map(preemption -> preemption.origin().stack().get(0).number())
        .toList();
  }

  @Test
  void repeatedLinesDoNotCrowdOutAnEarlierLine() {
    assertThat(shownLines(27, 14, 14, 92, 92, 95, 95, 102))
        .containsExactly(27, 14, 92, 95, 95, 102);
  }

  @Test
  void repeatedLinesStayIfThereIsRoom() {
    assertThat(shownLines(42, 42)).containsExactly(42, 42);
  }

  @Test
  void lastOfTooManyDifferentLinesAreShown() {
    assertThat(shownLines(1, 2, 3, 4, 5, 6, 7, 8)).containsExactly(3, 4, 5, 6, 7, 8);
  }
}
