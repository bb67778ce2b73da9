package dev.glomers.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.workload.CitedNodes;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayTest {
  @ParameterizedTest
  @CsvSource({"600, true", "5001, false"})
  void largeRunHasSourceLinesOnlyAtItsEnd(int operationCount, boolean hasLinesAtStart) {
    List<Integer> operations = IntStream.range(0, operationCount).boxed().toList();
    OfficialTest test =
        Tests.of("echo", 1, 1000, 6, 0)
            .but()
            .with(TestOption.FAULTS, List.of())
            .with(TestOption.OPERATIONS, operations)
            .build();
    Transcript transcript = new Transcript();

    Replay.run(Simulation.of(test, CitedNodes::countInStore), 1, transcript);

    List<RecordedMessage> requests =
        transcript.messages().stream().filter(RecordedMessage::isToService).toList();
    assertThat(!requests.get(0).origin().stack().isEmpty()).isEqualTo(hasLinesAtStart);
    assertThat(requests.get(requests.size() - 1).origin().stack()).isNotEmpty();
  }
}
