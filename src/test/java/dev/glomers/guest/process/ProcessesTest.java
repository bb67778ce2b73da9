package dev.glomers.guest.process;

import static dev.glomers.guest.ProgramNode.MAELSTROM_INIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.glomers.guest.EchoProgram;
import dev.glomers.guest.EchoProgram.Behavior;
import dev.glomers.guest.go.GoExecutable;
import dev.glomers.history.Anomaly;
import dev.glomers.output.page.Recording;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that keep to Maelstrom's protocol, and programs that break each of its rules. */
@ResourceLock("child processes")
class ProcessesTest {
  private static final OfficialTest ECHO =
      OfficialTest.of("echo").nodeCount(1).timeLimit(1).rate(20).build();

  @TempDir Path directory;

  private static Run run(Behavior behavior, OfficialTest test, Trace trace) throws IOException {
    try (ProcessPlatform platform =
        new ProcessPlatform(
            EchoProgram.program(),
            EchoProgram.arguments(behavior),
            NodeDirectories.PRIVATE,
            false,
            new GoExecutable(),
            switch (behavior) {
              case IGNORES_INIT -> Duration.ofSeconds(1);
              case WRITES_65_MIB_LINE -> Duration.ofMinutes(1);
              default -> MAELSTROM_INIT_TIMEOUT;
            })) {
      return Simulation.of(test, platform).run(1, trace);
    } finally {
      // Other test classes start other programs meanwhile.
      assertThat(ProcessHandle.current().descendants())
          .map(process -> process.info().commandLine().orElse(""))
          .noneMatch(
              line -> line.contains(EchoProgram.class.getName()) || line.endsWith("sleep 1000"));
    }
  }

  private static Run run(Behavior behavior) throws IOException {
    return run(behavior, ECHO, Trace.NONE);
  }

  @Test
  void programThatPadsItsJsonWithSpacesIsValid() throws IOException {
    Run run = run(Behavior.PADS_WITH_SPACES);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.operations()).isBetween(10, 40);
    assertThat(run.availability()).isEqualTo(1);
    assertThat(run.serverMessages()).isZero();
  }

  @Test
  void exceptionOnStderrOfARunningProgramIsReportedWithItsFramesAndKeptAsLines()
      throws IOException {
    List<String> reported = new ArrayList<>();
    List<String> kept = new ArrayList<>();
    Trace trace =
        new Trace() {
          @Override
          public void raised(long timeNanos, String node, String error, List<String> frames) {
            reported.add(error + " " + frames);
          }

          @Override
          public void keptStderr(long timeNanos, String node, String line) {
            kept.add(line);
          }
        };
    run(Behavior.THROWS_AND_KEEPS_RUNNING, ECHO, trace);
    assertThat(reported)
        .first()
        .asString()
        .contains("IllegalStateException: no total", "EchoProgram");
    assertThat(kept).anyMatch(line -> line.matches("n0: .*IllegalStateException: no total"));
  }

  @Test
  void correctProgramStaysValidUnderKillsPausesAndNetworkFaults() throws IOException {
    OfficialTest test =
        ECHO.but()
            .nodeCount(2)
            .timeLimit(2)
            .nemesis(List.of("partition", "kill", "pause", "loss"))
            .nemesisInterval(0.2)
            .build();
    Run run = run(Behavior.CORRECT, test, Trace.NONE);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.effects()).containsKeys("kill: killed", "pause: paused", "partition: started");
  }

  @Test
  void programMayForwardAClientRequestUnderTheClientsName() throws IOException {
    Run run = run(Behavior.FORWARDS_REQUESTS, ECHO.but().nodeCount(2).build(), Trace.NONE);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.availability()).isEqualTo(1);
    assertThat(run.serverMessages()).isZero();
  }

  @Test
  void neitherAProgramNorItsChildProcessesOutliveTheRun() throws IOException {
    assertThat(run(Behavior.RESISTS_TERMINATION).anomalies()).isEmpty();
  }

  @Test
  void programMayCreateSubdirectoriesInItsDataDirectory() throws IOException {
    assertThat(run(Behavior.CREATES_DIRECTORIES).anomalies()).isEmpty();
  }

  @Test
  @Tag("long")
  void runEndsEvenIfAProgramNeverStopsWriting() throws IOException {
    Run run = run(Behavior.FLOODS);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.messages()).isGreaterThan(1000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SENDS_HUGE_MSG_ID", "REPLIES_TWICE"})
  void odditiesThatMaelstromAcceptsAreNotAnomalies(Behavior behavior) throws IOException {
    assertThat(run(behavior).anomalies()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "EXITS | ended   | n0 exited by itself with exit status 3; its last line on"
            + " stderr: out of memory",
        "IGNORES_INIT | no-init | n0 did not reply to init within 1 s",
        "REFUSES_INIT | no-init | n0 did not accept init: not me it has written nothing to"
            + " stderr",
      })
  void exitOrFailedInitIsReportedAndWouldFailMaelstrom(
      Behavior behavior, String kind, String expectedText) throws IOException {
    Run run = run(behavior);
    assertThat(run.passesMaelstrom()).isFalse();
    assertThat(run.anomalies().get(0).kind()).isEqualTo(kind);
    assertThat(run.anomalies().get(0).words().replaceAll("\\s+", " ")).contains(expectedText);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "LOGS_TO_STDOUT | not-a-message   | the line: Hello, <b>world</b>",
        "PRETTY_PRINTS | not-a-message   | (only a part of a JSON object)",
        "WRITES_BYTE_ORDER_MARK | not-a-message   | it begins with a byte-order mark",
        "NESTS_TOO_DEEPLY | not-a-message   | more than 1000 levels deep",
        "ADDS_FIELD_TO_ENVELOPE | not-a-message   | time: not a field of a message",
        "SENDS_NULL_ENVELOPE_ID | not-a-message   | id: not an integer",
        "USES_UNKNOWN_SOURCE | not-a-message   | wrote a message from x2, which does not exist",
        "USES_UNKNOWN_DESTINATION | not-a-message   | wrote to x2, which does not exist",
        "REPLIES_TO_INIT_TWICE | late-answer     | n0 replied to c0, which had already received its reply to init",
        "CLOSES_STDOUT | closed-stdout   | n0 closed its stdout",
        "ADDS_FIELD_TO_BODY | malformed-reply | extra: not in the protocol",
        "SENDS_NULL_MSG_ID | malformed-reply | msg_id: not an integer",
      })
  void protocolViolationIsReportedWithTheRuleThatItBreaks(
      Behavior behavior, String kind, String expectedText) throws IOException {
    Run run = run(behavior);
    assertThat(run.anomalies().get(0).kind()).isEqualTo(kind);
    assertThat(run.anomalies().get(0).words().replaceAll("\\s+", " ")).contains(expectedText);
    // Of these violations, Maelstrom names only a malformed reply. It rejects the other runs too,
    // but only because the violation makes a reply go missing.
    assertThat(run.anomalies().get(0).beyondMaelstrom()).isEqualTo(!kind.equals("malformed-reply"));
    assertThat(run.passesMaelstrom()).isFalse();
  }

  @Test
  @Tag("long")
  void aLineThatIsTooLongIsReportedWithTheLimit() throws IOException {
    assertThat(run(Behavior.WRITES_65_MIB_LINE).anomalies().get(0).words())
        .contains("limit of 64 MiB");
  }

  @Test
  void logLineOnStdoutBeforeInitOkPreventsTheTestFromStarting() throws IOException {
    Run run = run(Behavior.LOGS_TO_STDOUT_BEFORE_INIT_OK);
    assertThat(run.passesMaelstrom()).isFalse();
    assertThat(run.anomalies())
        .extracting(Anomaly::kind, Anomaly::beyondMaelstrom)
        .containsExactly(tuple("not-a-message", true), tuple("no-init", false));
  }

  @Test
  void secondMessageOnALineIsIgnoredAndReported() throws IOException {
    Run run = run(Behavior.WRITES_TWO_MESSAGES_PER_LINE);
    assertThat(run.passesMaelstrom()).isTrue();
    assertThat(run.anomalies()).extracting(Anomaly::kind).containsOnly("ignored-text");
  }

  @Test
  void errorReplyWithoutATextFieldIsNotMalformed() throws IOException {
    assertThat(run(Behavior.SENDS_ERROR_WITHOUT_TEXT).anomalies())
        .extracting(Anomaly::kind)
        .isNotEmpty()
        .doesNotContain("malformed-reply");
  }

  @Test
  void htmlInANodesReplyIsEscapedInTheReport() throws IOException {
    Recording recording = new Recording(Parts.find().ofWorkload("echo"), ECHO, 1, "again");
    Run run = run(Behavior.ECHOES_HTML, ECHO, recording.trace());
    assertThat(run.anomalies()).extracting(Anomaly::kind).contains("wrong-echo");
    assertThat(recording.finish(run, false, Figures.NONE).toHtmlReport())
        .doesNotContain("<script>alert");
  }

  @Test
  void fileThatIsNotExecutableFailsWithItsPath() throws IOException {
    Path program = Files.createFile(directory.resolve("program"));
    try (ProcessPlatform platform =
        new ProcessPlatform(
            program, List.of(), NodeDirectories.PRIVATE, false, ProcessLanguage.NONE)) {
      Simulation simulation = Simulation.of(ECHO, platform);
      assertThatThrownBy(() -> simulation.run(1))
          .hasRootCauseInstanceOf(IOException.class)
          .hasMessageContaining(program.toString());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"clock", "slow-disk", "failing-sync", "full-disk", "damaged-record"})
  void clockAndDiskFaultsAreRejectedForRealProcesses(String fault) throws IOException {
    OfficialTest test = ECHO.but().nemesis(List.of(fault)).build();
    try (ProcessPlatform platform =
        new ProcessPlatform(
            EchoProgram.program(),
            List.of(),
            NodeDirectories.PRIVATE,
            false,
            ProcessLanguage.NONE)) {
      assertThatThrownBy(() -> Simulation.of(test, platform))
          .hasMessageContaining(fault + " is none of");
    }
  }
}
