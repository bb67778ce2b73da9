package dev.glomers.processes;

import static dev.glomers.processes.ProcessPlatform.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.glomers.page.Recording;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.workload.Anomaly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that keep to Maelstrom's protocol, and programs that break each of its rules. */
@ResourceLock("child processes")
@Order(1) // It mostly waits, so others should run meanwhile
class ProcessesTest {
  private static final OfficialTest ECHO =
      OfficialTest.of("echo").nodeCount(1).timeLimit(1).rate(20).build();

  @TempDir Path directory;

  private static Run run(String habit, OfficialTest test, Trace trace) throws IOException {
    try (ProcessPlatform platform =
        new ProcessPlatform(
            EchoProgram.program(),
            EchoProgram.arguments(habit),
            false,
            switch (habit) {
              case "never answers" -> Duration.ofSeconds(1);
              case "writes 65 MiB" -> Duration.ofMinutes(1);
              default -> PATIENCE;
            })) {
      return Simulation.of(test, platform).run(1, trace);
    } finally {
      assertThat(ProcessHandle.current().descendants().filter(ProcessHandle::isAlive)).isEmpty();
    }
  }

  private static Run run(String habit) throws IOException {
    return run(habit, ECHO, Trace.NONE);
  }

  @Test
  void aProgramThatSpellsItsMessagesInItsOwnWayIsValid() throws IOException {
    Run run = run("spaces");
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.operations()).isBetween(10, 40);
    assertThat(run.availability()).isEqualTo(1);
    assertThat(run.serverMessages()).isZero();
  }

  @Test
  void itIsKilledAndPausedAndCutOffAndStillValid() throws IOException {
    OfficialTest test =
        ECHO.but()
            .nodeCount(2)
            .timeLimit(2)
            .nemesis(List.of("partition", "kill", "pause", "loss"))
            .nemesisInterval(0.2)
            .build();
    Run run = run("behaves", test, Trace.NONE);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.effects()).containsKeys("kill: killed", "pause: paused", "partition: started");
  }

  @Test
  void itMayPassOnWhatAClientAsks() throws IOException {
    Run run = run("delegates", ECHO.but().nodeCount(2).build(), Trace.NONE);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.availability()).isEqualTo(1);
    assertThat(run.serverMessages()).isZero();
  }

  @Test
  void neitherItNorItsChildrenOutliveTheRun() throws IOException {
    assertThat(run("stubborn").anomalies()).isEmpty();
  }

  @Test
  void itMayMakeDirectories() throws IOException {
    assertThat(run("makes directories").anomalies()).isEmpty();
  }

  @Test
  void noFloodStopsTheTime() throws IOException {
    Run run = run("floods");
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.messages()).isGreaterThan(1000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"counts far", "answers twice"})
  void whatMaelstromAcceptsIsValid(String habit) throws IOException {
    assertThat(run(habit).anomalies()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "dies            | ended   | n0 exited by itself with exit status 3; its last line on"
            + " stderr: out of \033[31mmemory",
        "never answers   | no-init | n0 did not reply to init within 1 s",
        "refuses         | no-init | n0 did not accept init: not me it has written nothing to"
            + " stderr",
      })
  void whatEndsMaelstromsTestEndsThisOne(String habit, String kind, String words)
      throws IOException {
    Run run = run(habit);
    assertThat(run.passesMaelstrom()).isFalse();
    assertThat(run.anomalies().get(0).kind()).isEqualTo(kind);
    assertThat(run.anomalies().get(0).words().replaceAll("\\s+", " ")).contains(words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "chats           | not-a-message   | the line: Hello, <b>world</b>",
        "indents         | not-a-message   | (only a part of a JSON object)",
        "marks its bytes | not-a-message   | it begins with a byte-order mark",
        "nests deeply    | not-a-message   | the maximum allowed (1000)",
        "stamps          | not-a-message   | time: no field of a message",
        "numbers         | not-a-message   | id: not an integer",
        "pretends        | not-a-message   | wrote a message from x2, which does not exist",
        "writes to nobody| not-a-message   | wrote to x2, which does not exist",
        "greets twice    | late-answer     | n0 replied to c0, which had already received its reply to init",
        "closes stdout   | closed-stdout   | n0 closed its stdout",
        "adds a field    | malformed-reply | extra: not in the protocol",
        "writes null     | malformed-reply | msg_id: not an integer",
      })
  void whatBreaksARuleIsShownWithTheRule(String habit, String kind, String words)
      throws IOException {
    Run run = run(habit);
    assertThat(run.anomalies().get(0).kind()).isEqualTo(kind);
    assertThat(run.anomalies().get(0).words().replaceAll("\\s+", " ")).contains(words);
    // Of these rules Maelstrom checks only the schemas of replies, but it misses the answer.
    assertThat(run.anomalies().get(0).beyondMaelstrom()).isEqualTo(!kind.equals("malformed-reply"));
    assertThat(run.passesMaelstrom()).isFalse();
  }

  @Test
  void aLineThatIsTooLongIsReportedWithTheLimit() throws IOException {
    assertThat(run("writes 65 MiB").anomalies().get(0).words()).contains("limit of 64 MiB");
  }

  @Test
  void whoIsSilencedBeforeItsFirstAnswerCannotBegin() throws IOException {
    Run run = run("chats at once");
    assertThat(run.passesMaelstrom()).isFalse();
    assertThat(run.anomalies())
        .extracting(Anomaly::kind, Anomaly::beyondMaelstrom)
        .containsExactly(tuple("not-a-message", true), tuple("no-init", false));
  }

  @Test
  void ofSeveralMessagesOnALineTheFirstCounts() throws IOException {
    Run run = run("writes two at once");
    assertThat(run.passesMaelstrom()).isTrue();
    assertThat(run.anomalies()).extracting(Anomaly::kind).containsOnly("ignored-text");
  }

  @Test
  void anErrorNeedsNoText() throws IOException {
    assertThat(run("omits the text").anomalies())
        .extracting(Anomaly::kind)
        .isNotEmpty()
        .doesNotContain("malformed-reply");
  }

  @Test
  void markupIsTextInTheReport() throws IOException {
    Recording recording = new Recording(Parts.find().ofWorkload("echo"), ECHO, 1, "again");
    Run run = run("injects", ECHO, recording.trace());
    assertThat(run.anomalies()).extracting(Anomaly::kind).contains("wrong-echo");
    assertThat(recording.end(run, false).report()).doesNotContain("<script>alert");
  }

  @Test
  void whatCannotBeRunIsSaid() throws IOException {
    Path program = Files.createFile(directory.resolve("program"));
    try (ProcessPlatform platform = new ProcessPlatform(program, List.of(), false, PATIENCE)) {
      Simulation simulation = Simulation.of(ECHO, platform);
      assertThatThrownBy(() -> simulation.run(1))
          .hasRootCauseInstanceOf(IOException.class)
          .hasMessageContaining(program.toString());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"clock", "slow-disk", "failing-sync", "full-disk", "damaged-record"})
  void aFaultThatCannotBeDoneToAProcessIsRefused(String fault) throws IOException {
    OfficialTest test = ECHO.but().nemesis(List.of(fault)).build();
    try (ProcessPlatform platform =
        new ProcessPlatform(EchoProgram.program(), List.of(), false, PATIENCE)) {
      assertThatThrownBy(() -> Simulation.of(test, platform))
          .hasMessageContaining(fault + " is none of");
    }
  }
}
