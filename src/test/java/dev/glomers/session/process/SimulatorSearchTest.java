package dev.glomers.session.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.guest.GoNodes;
import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.terminal.Console;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.session.nodes.RealProcesses;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A native race shows only by chance, so these tests make up the native run's anomaly. */
@Tag("long")
@Requires({Tool.GO, Tool.NODE})
class SimulatorSearchTest {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  private Optional<FailureReport> searchForCrashOf(String behavior) throws IOException {
    Part part = Parts.find().get("3b-broadcast");
    OfficialTest test = part.tests().get(0).but().nodeCount(2).timeLimit(1).build();
    Run run = Simulation.of(part, test).run(1);
    Explanation crash =
        Explainer.withoutMessages(new Anomaly("ended", new Evidence.Text("n0 exited"), false));
    UserProgram neverStarted =
        new UserProgram(Path.of("sh"), UserProgram.Kind.FILE, null, List.of());
    ShrinkableFailure failure =
        new ShrinkableFailure(
            new TestCase(TestSpec.of(part.name()).build(), part, part.name(), test),
            RealProcesses.build(neverStarted),
            run,
            crash);
    UserProgram program =
        new UserProgram(GoNodes.moduleFile(), UserProgram.Kind.FILE, null, List.of(behavior));
    return SimulatorSearch.reproduce(
        program,
        failure,
        Duration.ofHours(1),
        new Console(new PrintStream(printed, true, StandardCharsets.UTF_8)));
  }

  @Test
  void dataRaceIsReproducedWithPreemption() throws IOException {

    FailureReport report = searchForCrashOf("unguarded-map").orElseThrow();

    assertThat(report.title()).startsWith("Reproduced in the simulator with preemption");
    assertThat(report.explanation().headline().sentence()).contains("concurrent map");
    assertThat(printed.size()).isZero();
  }

  @Test
  void searchGivesUpOnACorrectNodeAndSaysSo() throws IOException {
    assertThat(searchForCrashOf("broadcast")).isEmpty();
    assertThat(printed.toString(StandardCharsets.UTF_8))
        .containsIgnoringWhitespaces("did not reproduce its anomaly");
  }
}
