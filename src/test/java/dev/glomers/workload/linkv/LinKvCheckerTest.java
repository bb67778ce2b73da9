package dev.glomers.workload.linkv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.Operation;
import dev.glomers.history.SkippedCheck;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.workload.HandmadeHistory;
import dev.glomers.workload.linkv.LinKvEvidence.Version;
import dev.glomers.workload.linkv.LinKvWorkload.Cas;
import dev.glomers.workload.linkv.LinKvWorkload.CasOk;
import dev.glomers.workload.linkv.LinKvWorkload.Read;
import dev.glomers.workload.linkv.LinKvWorkload.ReadOk;
import dev.glomers.workload.linkv.LinKvWorkload.Write;
import dev.glomers.workload.linkv.LinKvWorkload.WriteOk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the checker on small histories of key 1, written as steps separated by semicolons. In {@code
 * 4 w3}, client process 4 writes 3; in {@code 4 r3}, it reads 3; and in {@code 4 c3>5}, it performs
 * a compare-and-set (cas) from 3 to 5. A suffix makes the operation fail: {@code !} with
 * "precondition failed", {@code -} with "key does not exist", and {@code ?} with a timeout.
 */
class LinKvCheckerTest {
  private final HandmadeHistory history = new HandmadeHistory(3);

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          reads return the latest value                                      | 0 w3; 1 r3; 1 c3>5; 0 r5                      |
          a read returns an overwritten value                                | 0 w3; 0 w5; 1 r3                              | nonlinearizable
          a read returns a value that was never written                      | 0 w3; 1 r4                                    | nonlinearizable
          a cas succeeds although the key has another value                  | 0 w3; 1 c4>5                                  | nonlinearizable
          a read finds no key before the first write                         | 0 r-; 0 w3                                    |
          a read finds no key after a write                                  | 0 w3; 0 r-                                    | nonlinearizable-refusal
          a cas finds no key before the first write                          | 0 c3>5-; 0 w3                                 |
          a cas finds no key after a write                                   | 0 w3; 0 c3>5-                                 | nonlinearizable-refusal
          a cas is refused because the key has another value                 | 0 w3; 0 c4>5!; 0 r3                           |
          a cas is refused although the key has the expected value           | 0 w3; 0 c3>5!                                 | nonlinearizable-refusal
          a read returns the value of a refused cas                          | 0 w3; 0 c4>5!; 0 r5                           | nonlinearizable
          a refused write has no effect                                      | 0 w3; 0 w5!; 0 r3                             |
          a read returns the value of a refused write                        | 0 w3; 0 w5!; 0 r5                             | nonlinearizable
          a write is refused because the key does not exist                  | 0 w3-; 0 r-                                   |
          a timed-out write takes effect                                     | 0 w3; 0 w5?; 1 r5                             |
          a timed-out write has no effect                                    | 0 w3; 0 w5?; 1 r3                             |
          a timed-out write takes effect and is undone                       | 0 w3; 0 w5?; 1 r5; 1 r3                       | nonlinearizable
          a timed-out cas takes effect                                       | 0 w3; 0 c3>5?; 1 r5                           |
          a timed-out cas takes effect and is undone                         | 0 w3; 0 c3>5?; 1 r5; 1 r3                     | nonlinearizable
          a timed-out read is ignored                                        | 0 w3; 0 r4?; 1 r3                             |
          a wrong read outranks a wrong refusal                              | 0 w3; 0 r-; 1 r4                              | nonlinearizable
          """)
  void checkerReportsExactlyTheAnomaliesOfAHistory(
      String name, String steps, @Nullable String kinds) {
    play(steps);
    assertThat(history.anomalyKinds(new LinKvChecker()))
        .isEqualTo(kinds == null ? List.of() : List.of(kinds.split(" ", -1)));
  }

  @Test
  void keysAreCheckedAsIndependentRegisters() {
    play("0 w3");
    history.succeed(0, new Write(2, 5), new WriteOk());
    history.succeed(0, new Cas(2, 5, 6), new CasOk());
    play("0 r3; 1 w9?");
    assertThat(history.anomalyKinds(new LinKvChecker())).isEmpty();
    assertThat(history.check(new LinKvChecker()).figures())
        .containsExactly(Map.entry("keys", 2), Map.entry("unknown-outcomes", 1L));
  }

  @Test
  void evidenceOfAnInventedValueHasNoWriterForThatValue() {
    play("0 w3; 1 r4");
    assertThat(onlyEvidence())
        .isEqualTo(
            new LinKvEvidence(1, operation(1), List.of(version(3, 0)), neverWritten(4), null));
    assertThat(onlyEvidence().summary())
        .isEqualTo("n1's read of key 1 returned 4, but the key could only be 3 then");
  }

  @Test
  void evidenceOfAStaleReadHasTheWriteOfTheStaleValue() {
    play("0 w3; 0 w4; 1 r3");
    assertThat(onlyEvidence())
        .isEqualTo(new LinKvEvidence(1, operation(2), List.of(version(4, 1)), version(3, 0), null));
    assertThat(onlyEvidence().operations())
        .containsExactly(operation(2), operation(0), operation(1));
    assertThat(onlyEvidence().subjectKey()).hasValue(1);
    assertThat(onlyEvidence().subjectValue()).hasValue(4);
  }

  @ParameterizedTest
  @CsvSource({"0 w3; 2 w4!; 1 r4, write", "0 w3; 2 c1>4!; 1 r4, cas"})
  void evidenceNamesARefusedOperationThatWouldExplainTheResult(String steps, String type) {
    play(steps);
    assertThat(onlyEvidence().operations())
        .containsExactly(operation(2), operation(1), operation(0));
    assertThat(onlyEvidence().subjectValue()).hasValue(4);
    assertThat(onlyEvidence().summary())
        .endsWith("unless a %s that n2 refused took effect".formatted(type));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0 w3; 2 w5!; 1 r4", "2 w4!; 0 w3; 1 r4"})
  void evidenceOmitsARefusedWriteOfAnotherValueOrBeforeTheLastWrite(String steps) {
    play(steps);
    assertThat(onlyEvidence().operations()).hasSize(2).noneMatch(Operation::isRefused);
  }

  @Test
  void evidenceOfAStaleReadHasTheLastOfSeveralWritesOfTheStaleValue() {
    play("0 w3; 0 w3; 0 w4; 0 r3");
    assertThat(onlyEvidence())
        .isEqualTo(new LinKvEvidence(1, operation(3), List.of(version(4, 2)), version(3, 1), null));
  }

  @Test
  void evidenceOfAReadBeforeAnyWriteSaysThatTheKeyWasAbsent() {
    play("0 r3; 0 w3");
    Version absent = new Version(RegisterOperation.ABSENT, null);
    assertThat(onlyEvidence())
        .isEqualTo(new LinKvEvidence(1, operation(0), List.of(absent), neverWritten(3), null));
    assertThat(onlyEvidence().summary()).contains("the key could only be absent");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0 w3; 0 r-", "0 w3; 0 c3>5!"})
  void evidenceOfAWrongRefusalHasNoObservedValue(String steps) {
    play(steps);
    assertThat(onlyEvidence())
        .isEqualTo(new LinKvEvidence(1, operation(1), List.of(version(3, 0)), null, null));
  }

  @Test
  void keyWithMoreThan64TimedOutWritesIsReportedAsNotChecked() {
    play("0 w1?; ".repeat(64));
    assertThat(history.check(new LinKvChecker()).skippedChecks()).isEmpty();
    play("0 w1?");
    assertThat(history.check(new LinKvChecker()).skippedChecks())
        .map(SkippedCheck::description)
        .containsExactly(
            "whether key 1 is linearizable: more than 64 operations of unknown outcome; lower --node-count");
  }

  @Test
  void staleReadThatHidesBehindTooManyUnknownOutcomesLeavesTheVerdictOpen() {
    play("0 w1?; ".repeat(65) + "0 w2; 0 w3; 0 r2");
    assertThat(history.check(new LinKvChecker()).skippedChecks())
        .singleElement()
        .matches(SkippedCheck::leavesVerdictOpen);
  }

  @Test
  void staleReadDoesNotHideAtTheEndOfALongHistory() {
    for (int i = 0; i < 101_000; i++) {
      history.succeed(0, new Write(1, i % 2), new WriteOk());
    }
    play("0 w3; 0 r1");
    assertThat(history.anomalyKinds(new LinKvChecker())).containsExactly("nonlinearizable");
  }

  @Test
  void maelstromsVerdictIsUnknownIfTheSearchGivesUp() {
    play("0 w1?; ".repeat(64));
    assertThat(history.check(new LinKvChecker()).maelstromVerdict().passes()).isTrue();
    play("0 w1?");
    assertThat(history.check(new LinKvChecker()).maelstromVerdict())
        .isEqualTo(MaelstromVerdict.UNKNOWN);
  }

  @Test
  void evidenceListsEveryValueThatConcurrentWritesMakePossible() {
    Operation three = history.invoke(0, new Write(1, 3));
    Operation five = history.invoke(1, new Write(1, 5));
    history.succeed(three, new WriteOk());
    history.succeed(five, new WriteOk());
    play("2 r9");
    assertThat(onlyEvidence())
        .isInstanceOfSatisfying(
            LinKvEvidence.class,
            evidence -> {
              assertThat(evidence.possibleValues())
                  .containsExactlyInAnyOrder(version(3, 0), version(5, 1));
              assertThat(evidence.observed()).isEqualTo(neverWritten(9));
            });
  }

  @ParameterizedTest
  @CsvSource({"64, 0", "65, 1"})
  void keyWithMoreThan64ConcurrentOperationsIsReportedAsNotChecked(
      int clients, int skippedCheckCount) {
    List<Operation> reads = new ArrayList<>();
    for (int process = 0; process < clients; process++) {
      reads.add(history.invoke(process, new Read(1)));
    }
    play("65 w1?");
    reads.forEach(read -> history.succeed(read, new ReadOk(Json.of(1))));
    assertThat(history.check(new LinKvChecker()).skippedChecks()).hasSize(skippedCheckCount);
  }

  private Evidence onlyEvidence() {
    List<Anomaly> anomalies = history.check(new LinKvChecker()).anomalies();
    assertThat(anomalies).hasSize(1);
    return anomalies.get(0).evidence();
  }

  private Operation operation(int index) {
    return history.history().operations().get(index);
  }

  private Version version(int value, int writerIndex) {
    return new Version(Json.of(value), operation(writerIndex));
  }

  private static Version neverWritten(int value) {
    return new Version(Json.of(value), null);
  }

  /** Appends steps in the notation of the class comment to the history. */
  private void play(String steps) {
    Arrays.stream(steps.split(";", -1))
        .map(String::strip)
        .filter(step -> !step.isEmpty())
        .forEach(this::playStep);
  }

  private void playStep(String step) {
    String[] tokens = step.split(" ", -1);
    int process = Integer.parseInt(tokens[0]);
    String token = tokens[1];
    char suffix = token.charAt(token.length() - 1);
    Record request = parseRequest(token.replaceAll("[-!?]", ""));
    switch (suffix) {
      case '-' -> history.refuse(process, request, ErrorCode.KEY_DOES_NOT_EXIST);
      case '!' -> history.refuse(process, request, ErrorCode.PRECONDITION_FAILED);
      case '?' -> history.timeOut(process, request);
      default -> history.succeed(process, request, parseResult(token));
    }
  }

  private static Record parseRequest(String token) {
    String[] numbers = token.substring(1).split(">", -1);
    return switch (token.charAt(0)) {
      case 'w' -> new Write(1, Integer.parseInt(numbers[0]));
      case 'c' -> new Cas(1, Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
      default -> new Read(1);
    };
  }

  private static Record parseResult(String token) {
    return switch (token.charAt(0)) {
      case 'w' -> new WriteOk();
      case 'c' -> new CasOk();
      default -> new ReadOk(Json.of(Integer.parseInt(token.substring(1))));
    };
  }
}
