package dev.glomers.workload.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.workload.HandmadeHistory;
import dev.glomers.workload.kafka.KafkaEvidence.Predecessor;
import dev.glomers.workload.kafka.KafkaWorkload.Assign;
import dev.glomers.workload.kafka.KafkaWorkload.ListCommitted;
import dev.glomers.workload.kafka.KafkaWorkload.Poll;
import dev.glomers.workload.kafka.KafkaWorkload.Send;
import dev.glomers.workload.kafka.KafkaWorkload.SendOk;
import dev.glomers.workload.kafka.PollReply.Batch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the checker on small histories of three nodes, written as steps separated by semicolons. An
 * operation begins with the number of its client process, which talks to the node with that number
 * modulo 3:
 *
 * <ul>
 *   <li>{@code 4 s1=2@3}: process 4 sends message 2 to key 1, and the node replies with offset 3.
 *       {@code s1=2!} is refused, and {@code s1=2?} times out.
 *   <li>{@code 4 p1@3 3=2 4=7 p5@0}: process 4 polls key 1 from offset 3 and receives message 2 at
 *       offset 3 and message 7 at offset 4; it also polls key 5 from offset 0 and receives nothing.
 *       A bare {@code p} is an empty poll. The prefix {@code uncommitted} makes the commit fail.
 *   <li>{@code 4 a1,5}: process 4 assigns itself keys 1 and 5. In {@code a1=3}, the node also lists
 *       committed offset 3 for key 1.
 *   <li>{@code 4 c1=3}: process 4 commits offset 3 of key 1.
 *   <li>{@code 4 l1=3,5}: process 4 lists the committed offsets of keys 1 and 5, and the node
 *       replies with 3 for key 1 and nothing for key 5.
 *   <li>{@code pass 300}: 300 ms pass.
 *   <li>{@code heal 0 1}: the faults end for nodes 0 and 1, and the final operations begin.
 *   <li>{@code probe}: the following operations are extras that Maelstrom would not perform.
 * </ul>
 *
 * <p>An asterisk after an expected anomaly means that Maelstrom's checker would miss that anomaly.
 */
class KafkaCheckerTest {
  private final HandmadeHistory history = new HandmadeHistory(3);
  private final List<PollReply> pollReplies = new ArrayList<>();
  private final CommitTracker commits = new CommitTracker();

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a poll returns all sent messages                                   | 0 s1=1@0; 0 s1=2@1; 1 p1@0 0=1 1=2            |
          offsets have gaps                                                  | 0 s1=1@3; 0 s1=2@7; 1 p1@0 3=1 7=2            |
          two polls return one message each                                  | 0 s1=1@0; 0 s1=2@1; 1 p1@0 0=1; 1 p1@1 1=2    |
          message values are not in order                                    | 0 s1=1@0; 0 s1=40@1; 0 s1=17@2; 1 p1@0 0=1 1=40 2=17 |
          one poll returns two keys                                          | 0 s1=1@0; 0 s2=1@0; 1 p1@0 0=1 p2@0 0=1       |

          a poll returns a message although none was sent                    | 1 p1@0 0=1                                    | never-sent
          a poll returns a sent message and an unsent message                | 0 s1=1@0; 1 p1@0 0=1 1=17                     | never-sent
          a poll returns a message that was sent to another key              | 0 s1=1@0; 1 p2@0 0=1                          | never-sent
          a poll returns message 0, which clients never send                 | 0 s1=1@0; 1 p1@0 0=1 1=0                      | never-sent
          a poll returns a refused message                                   | 0 s1=1!; 1 p1@0 0=1                           | G1a
          two polls of a refused message are reported once                   | 0 s1=1!; 1 p1@0 0=1; 2 p1@0 0=1               | G1a
          only an uncommitted poll returns a refused message                 | 0 s1=1!; 1 uncommitted p1@0 0=1                      | G1a*
          an uncommitted and a committed poll return a refused message       | 0 s1=1!; 1 uncommitted p1@0 0=1; 2 p1@0 0=1          | G1a
          an uncommitted poll returns an unsent message                      | 1 uncommitted p1@0 0=1                               | never-sent*
          a poll returns a message whose send timed out                      | 0 s1=1?; 1 p1@0 0=1                           |

          two sends are acknowledged with the same offset                    | 0 s1=1@0; 2 s1=2@0; 1 p1@0 0=1                | inconsistent-offsets lost-write
          two polls return different messages at one offset                  | 0 s1=1?; 2 s1=2?; 1 p1@0 0=1; 2 p1@0 0=2      | inconsistent-offsets
          an uncommitted poll returns another message at an offset           | 0 s1=1@0; 2 s1=2?; 1 p1@0 0=1; 2 uncommitted p1@0 0=2 | inconsistent-offsets*
          a poll returns a message at another offset than its send           | 0 s1=1@0; 1 p1@0 0=1; 2 p1@1 1=1              | duplicate
          two polls return one message at different offsets                  | 0 s1=1?; 1 p1@0 0=1; 2 p1@1 1=1               | duplicate
          an uncommitted poll returns a message at a second offset           | 0 s1=1@0; 1 p1@0 0=1; 2 uncommitted p1@1 1=1         | duplicate*
          a message's second offset belongs to another message               | 0 s1=1@0; 0 s1=2@1; 1 p1@0 0=1; 2 p1@1 1=1    | duplicate inconsistent-offsets

          a first poll begins before the requested offset                    | 0 s1=1@0; 0 s1=2@1; 1 p1@1 0=1 1=2            | nonmonotonic-poll*
          a first poll begins at the requested offset                        | 0 s1=1@0; 0 s1=2@1; 1 p1@0 0=1; 2 p1@1 1=2    |
          a first poll skips the message at the requested offset             | 0 s1=1@0; 0 s1=2@1; 1 p1@0 1=2; 2 p1@0 0=1    | poll-skip*
          a message lies between two polls of one client                     | 0 s1=1@0; 0 s1=2@1; 0 s1=3@2; 1 p1@0 0=1; 1 p1@2 2=3; 2 p1@1 1=2 | poll-skip
          a message lies between polls of different clients                  | 0 s1=1@0; 0 s1=2@1; 0 s1=3@2; 1 p1@0 0=1; 4 p1@2 2=3; 2 p1@1 1=2 |
          a client skips a message across an assign that keeps the key       | 0 s1=1@0; 0 s1=2@1; 0 s1=3@2; 1 p1@0 0=1; 1 a1,2; 1 p1@2 2=3; 2 p1@1 1=2 | poll-skip
          a client skips a message across an assign that drops the key       | 0 s1=1@0; 0 s1=2@1; 0 s1=3@2; 1 p1@0 0=1; 1 a2; 1 p1@2 2=3; 2 p1@1 1=2 |
          a poll begins before the end of the client's previous poll         | 0 s1=1@0; 0 s1=2@1; 1 p1@0 0=1 1=2; 1 p1@0 0=1 | nonmonotonic-poll
          a client skips a message that its uncommitted poll returned        | 0 s1=1@0; 0 s1=2@1; 0 s1=3@2; 1 p1@0 0=1; 1 uncommitted p1@1 1=2; 1 p1@2 2=3; 2 p1@1 1=2 | poll-skip
          a poll omits a message in the middle                               | 0 s1=1@0; 0 s1=2@1; 0 s1=3@2; 1 p1@0 0=1 2=3; 2 p1@1 1=2 | int-poll-skip
          an uncommitted poll omits a message in the middle                  | 0 s1=1@0; 0 s1=2@1; 0 s1=3@2; 1 uncommitted p1@0 0=1 2=3 | int-poll-skip*
          offsets decrease within a poll                                     | 0 s1=1@0; 0 s1=2@1; 1 p1@0 0=1 1=2 0=1        | int-nonmonotonic-poll
          an offset repeats within a poll                                    | 0 s1=1@0; 0 s1=2@1; 1 p1@0 0=1 0=1 1=2        | int-nonmonotonic-poll
          offsets decrease and then skip a message within a poll             | 0 s1=1@0; 0 s1=2@1; 0 s1=3@2; 1 p1@0 0=1 1=2 2=3 0=1 2=3 | int-nonmonotonic-poll int-poll-skip
          polls skip messages in three different ways                        | 0 s1=1@0; 0 s1=2@1; 0 s1=3@2; 0 s1=4@3; 0 s1=5@4; 1 p1@0 1=2 3=4 4=5; 2 p1@0 0=1; 2 p1@2 2=3 | poll-skip* int-poll-skip poll-skip

          a client's second send gets a lower offset                         | 0 s1=1@1; 0 s1=2@0; 1 p1@0 0=2 1=1            | nonmonotonic-send
          a client's second send gets the same offset                        | 0 s1=1@0; 0 s1=2@0; 1 p1@0 0=2                | inconsistent-offsets lost-write
          another client's later send gets a lower offset                    | 0 s1=1@1; 3 s1=2@0; 1 p1@0 0=2 1=1            |
          a client's later send to another key gets a lower offset           | 0 s1=1@1; 0 s2=2@0; 1 p1@1 1=1 p2@0 0=2       |
          send offsets decrease across an assign that keeps the key          | 0 s1=1@1; 0 a1,2; 0 s1=2@0; 1 p1@0 0=2 1=1    | nonmonotonic-send
          send offsets decrease across an assign that drops the key          | 0 s1=1@1; 0 a2; 0 s1=2@0; 1 p1@0 0=2 1=1      | nonmonotonic-send*
          a poll reveals the lower offset of a timed-out send                | 0 s1=1@1; 0 s1=2?; 1 p1@0 0=2 1=1             | nonmonotonic-send
          an uncommitted poll reveals the lower offset of a send             | 0 s1=1@1; 0 s1=2?; 1 uncommitted p1@0 0=2; 1 p1@1 1=1 | nonmonotonic-send*
          the offset of a timed-out send stays unknown                       | 0 s1=1@1; 0 s1=2?; 1 p1@0 1=1                 |

          a poll returns a message before it is sent                         | 1 p1@0 0=1; 0 s1=1@0                          | G1c-realtime
          a poll returns a message that is sent later and refused            | 1 p1@0 0=1; 0 s1=1!                           | G1c-realtime G1a

          polls return only a later message                                  | 0 s1=1@0; 0 s1=2@1; 1 p1@1 1=2                | lost-write
          only an uncommitted poll returns the earlier message               | 0 s1=1@0; 0 s1=2@1; 1 p1@1 1=2; 1 uncommitted p1@0 0=1 | lost-write
          no poll returns a message whose send timed out                     | 0 s1=1?; 0 s1=2@1; 1 p1@1 1=2                 |
          no poll returns the last message while faults continue             | 0 s1=1@0; 0 s1=2@1; 1 p1@0 0=1                |
          no poll returns the last message after all nodes healed            | 0 s1=1@0; 0 s1=2@1; 1 p1@0 0=1; heal 0 1 2    | unseen
          no poll returns the last message after some nodes healed           | 0 s1=1@0; 0 s1=2@1; 1 p1@0 0=1; heal 0 1      |
          no poll returns a message sent after the final polls               | 0 s1=1@0; 1 p1@0 0=1; heal 0 1 2; probe; 0 s1=2@1 |
          an uncommitted poll returns a lost message at a taken offset       | 0 s1=1@0; 2 s1=2@1; 1 p1@1 1=2; 0 uncommitted p1@1 1=1 | lost-write duplicate* inconsistent-offsets*

          the final polls of all threads reach the end                       | 0 s1=1@0; 0 s1=2@1; heal 0 1 2; 1 p1@0 0=1; 1 p1@1 1=2; 2 p1@0 0=1 1=2 |
          the final polls of one thread stop early                           | 0 s1=1@0; 0 s1=2@1; heal 0 1 2; 1 p1@0 0=1; 2 p1@0 0=1 1=2 | unreached*
          the final poll of one thread is empty                              | 0 s1=1@0; 1 p1@0 0=1; heal 0 1 2; 2 p         | unreached* unreplicated*
          a final poll lacks a message that only a poll had revealed         | 0 s1=1?; 1 p1@0 0=1; heal 0 1 2; 2 p          | unreached* unreplicated*
          a final poll lacks a message sent during the final polls           | 0 s1=1@0; heal 0 1 2; 1 p1@0 0=1; 0 s1=2@1; 2 p1@0 0=1 1=2; 0 p1@0 0=1 1=2 |
          a final poll lacks a message known only to unhealed nodes          | 0 s1=1@0; 1 p1@0 0=1; heal 2; 2 p             |
          a poll after the final polls is empty                              | 0 s1=1@0; 1 p1@0 0=1; heal 0 1 2; probe; 2 p  |
          two threads each lack one of two keys                              | 0 s1=1@0; 0 s2=1@0; 1 p1@0 0=1 p2@0 0=1; heal 0 1 2; 2 p2@0 0=1; 4 p1@0 0=1 | unreached* unreached*

          a node lists the first offset of a log without a commit            | 0 s1=1@5; 0 l1=5; 1 p1@0 5=1                  |
          a node lists a later offset of a log without a commit              | 0 s1=1@5; 0 l1=6; 1 p1@0 5=1                  | commit-skip*
          a node lists a default, and omits it later                         | 0 l1=0; 0 l1                                  |
          a node lists the commit plus 1                                     | 0 s1=1@0; 0 s1=2@1; 0 p1@0 0=1; 0 c1=0; 0 l1=1 |
          a node lists the commit plus 2                                     | 0 s1=1@0; 0 p1@0 0=1; 0 c1=0; 0 l1=2          | commit-beyond*
          a node never lists a commit that it acknowledged                   | 0 s1=1@0; 0 s1=2@1; 0 p1@0 0=1 1=2; heal 0 1 2; probe; 0 l1 | ignored-commits*
          a node always lists a log's first offset                           | 0 s1=1@1; 0 s1=2@2; 0 p1@0 1=1 2=2; heal 0 1 2; probe; 0 l1=1 | ignored-commits*
          a node does not list a commit that another node acknowledged       | 0 s1=1@0; 0 s1=2@1; 0 p1@0 0=1 1=2; heal 0 1 2; probe; 1 l1 |
          a final poll reaches the end, but its commit fails                 | 0 s1=1@0; 1 p1@0 0=1; heal 0 1 2; 2 uncommitted p1@0 0=1 |
          a node whose offsets begin at 1 lists 0 for no commit              | 0 s1=1@1; 0 l1=0; 1 p1@1 1=1                  |
          a node whose offsets begin at 0 lists 0 for no commit              | 0 s1=1@0; 0 l1=0; 1 p1@0 0=1                  |
          a node lists an offset committed at another node                   | 0 c1=0; 1 l1=0                                |
          a node lists an offset that was polled and committed               | 0 s1=1@0; 1 p1@0 0=1; 1 c1=0; 2 l1=0          |
          a listed offset covers a message that is polled only later         | 0 s1=1@0; 1 c1=0; 2 l1=1; 1 p1@0 0=1          | commit-skip*
          an assign lists an offset above a message never polled             | 0 s1=1@0; 1 c1=0; 2 a1=1                      | commit-skip*
          a listed offset covers an unpolled last message                    | 0 s1=1@0; 0 s1=2@1; 1 p1@0 0=1; 1 c1=1; 2 l1=2 | commit-skip*
          a listed offset covers an unpolled first message                   | 0 s1=1@0; 0 s1=2@1; 1 p1@1 1=2; 1 c1=1; 2 l1=1; 2 p1@0 0=1 | commit-skip*
          a listed offset lies before the unpolled messages                  | 0 s1=1@0; 0 s1=2@1; 1 p1@0 0=1; 1 c1=0; 2 l1=0; 2 p1@1 1=2 |
          a listed offset lies before the first message                      | 0 s1=1@5; 1 c1=3; 2 l1=3; 2 p1@0 5=1          |
          a node lists less than it acknowledged                             | 0 c1=1; 0 l1=0                                | commit-went-back*
          another node lists less while faults continue                      | 0 c1=1; 1 l1=0                                |
          another node lists less after healing                              | 0 c1=1; heal 0 1 2; 1 l1=0                    | lost-commit*
          another node lists nothing after healing                           | 0 c1=1; heal 0 1 2; 1 l1                      | lost-commit*
          a commit at an unhealed node is unknown elsewhere                  | 0 c1=1; heal 1 2; 1 l1                        |
          another node lists the commit after healing                        | 0 c1=1; heal 0 1 2; 1 l1=1                    |
          """)
  void checkerReportsExactlyTheAnomaliesOfAHistory(
      String name, String steps, @Nullable String kinds) {
    play(steps);
    assertThat(history.check(checker()).anomalies())
        .extracting(anomaly -> anomaly.kind() + (anomaly.beyondMaelstrom() ? "*" : ""))
        .containsExactlyInAnyOrderElementsOf(
            kinds == null ? List.of() : List.of(kinds.split(" ", -1)));
  }

  @Test
  void pollMayReturnAMessageWhoseSendIsStillInFlight() {
    Operation send = history.invoke(0, new Send(1, 1));
    play("1 p1@0 0=1");
    history.succeed(send, new SendOk(0));
    assertThat(history.anomalyKinds(checker())).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the poll returns the only message                                  | 1 a1; 0 s1=1@0; pass 300; 1 p1@0 0=1          | 0
          the poll lacks an acknowledged message                             | 1 a1; 0 s1=1@0; pass 300; 1 p                 | 301
          the message's key is not assigned                                  | 1 a2; 0 s1=1@0; pass 300; 1 p                 | 0
          the message's key is no longer assigned                            | 1 a1; 1 a2; 0 s1=1@0; pass 300; 1 p           | 0
          the message's key stays assigned                                   | 1 a1,2; 1 a1; 0 s1=1@0; pass 300; 1 p         | 301
          the assigned key has no messages                                   | 1 a9; 0 s1=1@0; pass 300; 1 p                 | 0
          the poll lacks the messages of two keys                            | 1 a1,2; 0 s1=1@0; pass 20; 0 s2=1@0; pass 300; 1 p | 323
          an earlier poll returned the only message                          | 1 a1; 0 s1=1@0; pass 300; 1 p1@0 0=1; pass 300; 1 p | 0
          the poll lacks the second message                                  | 1 a1; 0 s1=1@0; 1 p1@0 0=1; 0 s1=2@1; pass 300; 1 p | 301
          only another client's poll revealed the message                    | 1 a1; 0 s1=1?; pass 50; 2 p1@0 0=1; pass 300; 1 p | 301
          lag counts from the acknowledgment, not from a later poll          | 1 a1; 0 s1=1@0; pass 50; 2 p1@0 0=1; pass 300; 1 p | 353
          lag counts from the acknowledgment of a higher offset              | 1 a1; 0 s1=2@1; pass 50; 0 s1=1@0; pass 300; 1 p | 353
          no reply has revealed the message                                  | 1 a1; 0 s1=1?; pass 300; 1 p                  | 0
          the worst of three polls counts                                    | 1 a1; 0 s1=1@0; pass 300; 1 p; 1 p1@0 0=1; 1 p | 301
          """)
  void worstLagIsHowLongAPollLackedAKnownMessage(String name, String steps, long lagMillis) {
    play(steps);
    assertThat(history.check(checker()).figures()).containsEntry("worst-lag-ms", lagMillis);
  }

  @ParameterizedTest
  @CsvSource({
    "0 s1=1@5; 1 p1@0 5=1, true",
    "0 s1=1@1000000000; 1 p1@0 1000000000=1, false",
    "0 s1=1?, false",
  })
  void maelstromIsPredictedToPassOnlyIfMessagesWerePolledAndOffsetsAreSmall(
      String steps, boolean passes) {
    play(steps);
    assertThat(history.check(checker()).maelstromVerdict().passes()).isEqualTo(passes);
  }

  @ParameterizedTest
  @CsvSource({"0 s1=1@600000000, 0", "0 s1=1@600000000; 0 s2=1@600000000, 1"})
  void maelstromObjectsIfTheOffsetsOfAllLogsExhaustItsMemory(String steps, int objectionCount) {
    play(steps);
    assertThat(history.check(checker()).maelstromVerdict().objections()).hasSize(objectionCount);
  }

  @Test
  void figuresReportKeysAcknowledgedSendsAndLargestOffset() {
    play("0 s1=1@3; 0 s1=2@7; 0 s2=1?; 1 uncommitted p1@0 3=1");
    assertThat(history.check(checker()).figures())
        .containsEntry("keys", 3)
        .containsEntry("sends", 2L)
        .containsEntry("largest-offset", 7L);
  }

  @Test
  void inconsistentOffsetsEvidenceHasBothSends() {
    play("0 s1=1@0; 2 s1=2@0; 1 p1@0 0=1; 2 p1@0 0=2");
    assertThat(onlyEvidence())
        .isEqualTo(new KafkaEvidence.InconsistentOffsets(1, acknowledged(0), acknowledged(1)));
  }

  @Test
  void duplicateEvidenceHasTheSendAndThePollThatContradictsIt() {
    play("0 s1=1@0; 1 p1@0 0=1; 2 p1@1 1=1");
    Observation polled = Observation.polled(new LogEntry(1, 1), operation(0), polledBatch(2));
    assertThat(onlyEvidence()).isEqualTo(new KafkaEvidence.Duplicate(1, acknowledged(0), polled));
    assertThat(onlyEvidence().operations()).containsExactly(operation(2), operation(0));
    assertThat(onlyEvidence().subjectValue()).isEqualTo(OptionalLong.of(1));
  }

  @Test
  void evidenceHasAPollWhoseCommitFailed() {
    play("0 s1=1?; 1 uncommitted p1@0 0=1; 2 p1@1 1=1");
    assertThat(onlyEvidence().operations())
        .containsExactly(operation(2), operation(1), operation(0));
  }

  @Test
  void lostWriteEvidenceHasThePollThatWentAcrossTheMessage() {
    play("0 s1=7@0; 0 s1=8@1; 1 p1@0 1=8; 1 p");
    Evidence lostWrite = firstEvidenceOf("lost-write");
    assertThat(lostWrite.operations()).containsExactly(operation(2), operation(0));
    assertThat(lostWrite.subjectKey()).hasValue(1);
    assertThat(lostWrite.subjectValue()).hasValue(7);
  }

  @ParameterizedTest
  @CsvSource({"0 l1, commit-went-back", "heal 0 1 2; 1 l1, lost-commit"})
  void evidenceOfAForgottenCommitHasTheListingAndThePollThatCommitted(String listing, String kind) {
    play("0 s1=1@5; 0 p1@0 5=1; 0 c1=5; 1 p1@0 5=1; " + listing);
    Evidence evidence = firstEvidenceOf(kind);
    assertThat(evidence.operations()).containsExactly(operation(3), operation(1));
    assertThat(evidence.subjectValue()).hasValue(5);
  }

  @Test
  void nonmonotonicPollEvidenceHasTheEndOfThePreviousPoll() {
    play("0 s1=1@0; 0 s1=2@1; 1 p1@0 0=1 1=2; 1 p1@0 0=1");
    assertThat(onlyEvidence())
        .isEqualTo(
            new KafkaEvidence.NonmonotonicPoll(polledBatch(3), Predecessor.PREVIOUS_POLL, 1, 0));
  }

  @Test
  void unreachedEvidenceHasTheLastPollAndTheFirstMessageThatItLacks() {
    play("0 s1=1@0; 0 s1=2@1; 0 s1=3@2; heal 0 1 2; 1 p1@0 0=1; 2 p1@0 0=1 1=2 2=3");
    assertThat(onlyEvidence().operations())
        .containsExactly(operation(3), operation(1), operation(2));
    assertThat(onlyEvidence().subjectValue()).hasValue(2);
  }

  @Test
  void evidenceOfALoweredOffsetHasBothCommits() {
    play("0 s1=1@0; 0 s1=2@1; 0 p1@0 0=1 1=2; 0 c1=1; 3 p1@0 0=1; 3 c1=0; 0 a1=0");

    assertThat(onlyEvidence().operations())
        .containsExactly(operation(4), operation(2), operation(3));
  }

  @Test
  void commitSkipEvidenceHasTheListingAndTheUnpolledMessage() {
    play("0 s1=1@0; 0 s1=2@1; 1 p1@0 0=1; 1 c1=1; 2 l1=2");
    assertThat(onlyEvidence())
        .isEqualTo(new KafkaEvidence.CommitSkip(operation(3), 1, 2, acknowledged(1)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 s1=1@0; 2 s1=2@0; 1 p1@0 0=1; 2 p1@0 0=2 | offset 0 of key 1 holds message 1 at n0 and message 2 at n2
          0 s1=1@0; 1 p1@0 0=1; 2 p1@1 1=1           | message 1 of key 1 was sent once, but has offset 0 at n0 and offset 1 at n2
          1 p1@0 0=7                                 | n1's poll of key 1 returned message 7, which no client sent to that key
          1 p1@0 0=7; 0 s1=7@0                       | n1's poll of key 1 returned message 7 before a client sent that message
          0 s1=1@0; 1 p1@1 0=1                       | n1's poll of key 1 returned offset 0, although the client requested offsets from 1
          0 s1=1@0; 1 p1@0 0=1; 1 p1@1 0=1           | n1's poll of key 1 returned offset 0, although the client's previous poll ended at offset 0
          0 s1=1@0; 1 p1@0 0=1 0=1                   | n1's poll of key 1 returned offset 0 after offset 0 in the same reply
          0 s1=7@0; 0 s1=8@1; 1 p1@0 1=8; 2 p1@0 0=7 | n1's poll of key 1 skipped message 7 at offset 0 and continued at offset 1
          0 s1=7!; 1 p1@0 0=7                        | n1's poll of key 1 returned message 7, although n0 refused its send
          0 s1=7@1; 0 s1=8@0                         | a client of n0 sent message 7 and then message 8 to key 1, but they got offsets 1 and 0
          0 s1=7@0; 0 s1=8@1; 1 p1@1 1=8             | n0 acknowledged message 7 of key 1 at offset 0, but no successful poll returned it, although polls reached offset 1
          0 s1=7@0; heal 0 1 2                       | n0 acknowledged message 7 of key 1 at offset 0, but no successful poll returned it
          0 s1=1@0; 2 p1@0 0=1; heal 0 1 2; 2 p      | a client's final polls of key 1 at n2 got no message, but n0 had shown that the log extends to offset 0
          0 c1=1; 0 l1=3                             | n0 listed committed offset 3 for key 1, but no client had tried to commit an offset above 1
          0 c1=1; 0 l1=0                             | n0 listed committed offset 0 for key 1, although it had already acknowledged or listed offset 1
          0 c1=1; heal 0 1 2; 1 l1                   | n1 listed no committed offset for key 1 at the end, although a commit of offset 1 had been acknowledged
          0 s1=1@0; 1 c1=0; 2 a1=1                   | n2 listed committed offset 1 for key 1, but no poll had returned message 1 at offset 0 yet
          """)
  void anomalySummaryNamesTheKeyMessagesAndOffsetsInvolved(String steps, String summary) {
    play(steps);
    assertThat(onlyEvidence().summary()).isEqualTo(summary);
  }

  private KafkaChecker checker() {
    return new KafkaChecker(pollReplies, commits);
  }

  private Evidence onlyEvidence() {
    List<Anomaly> anomalies = history.check(checker()).anomalies();
    assertThat(anomalies).hasSize(1);
    return anomalies.get(0).evidence();
  }

  private Evidence firstEvidenceOf(String kind) {
    return history.check(checker()).anomalies().stream()
        .filter(anomaly -> anomaly.kind().equals(kind))
        .findFirst()
        .orElseThrow()
        .evidence();
  }

  private Operation operation(int index) {
    return history.history().operations().get(index);
  }

  /** Returns the acknowledgment of the send that has the given index in the history. */
  private Observation acknowledged(int index) {
    Operation send = operation(index);
    LogEntry entry =
        new LogEntry(send.result(SendOk.class).offset(), send.request(Send.class).msg());
    return Observation.acknowledged(entry, send);
  }

  /** Returns the first batch of the poll that has the given index in the history. */
  private PolledBatch polledBatch(int index) {
    Operation poll = operation(index);
    return PolledBatch.split(poll.result(PollReply.class), poll).get(0);
  }

  /** Appends steps in the notation of the class comment to the history. */
  private void play(String steps) {
    for (String step : steps.split(";", -1)) {
      List<String> tokens = List.of(step.strip().split(" ", -1));
      List<String> arguments = tokens.subList(1, tokens.size());
      switch (tokens.get(0)) {
        case "probe" -> history.startProbes();
        case "pass" -> history.advanceMillis(Long.parseLong(arguments.get(0)));
        case "heal" ->
            history.endFaults(arguments.stream().map(Integer::valueOf).toArray(Integer[]::new));
        default -> playOperation(Integer.parseInt(tokens.get(0)), arguments);
      }
    }
  }

  private void playOperation(int process, List<String> tokens) {
    String first = tokens.get(0);
    if (first.equals("uncommitted")) {
      receivePollReply(process, tokens.subList(1, tokens.size()));
      history.refuse(process, new Poll(), ErrorCode.TEMPORARILY_UNAVAILABLE);
      operation(history.history().operations().size() - 1)
          .markFailedRequest("commit_offsets", /* gotReply= */ false);
      return;
    }
    String argument = first.substring(1);
    switch (first.charAt(0)) {
      case 's' -> playSend(process, argument);
      case 'p' -> history.succeed(process, new Poll(), receivePollReply(process, tokens));
      case 'a' -> {
        OffsetListing listing = argument.contains("=") ? receiveListing(process, argument) : null;
        history.succeed(process, new Assign(parseKeys(argument), false), listing);
      }
      case 'c' -> {
        commits.recordCommitRequest(parseOffsets(argument));
        commits.recordAcknowledgment(nodeOf(process), parseOffsets(argument));
      }
      case 'l' ->
          history.succeed(
              process, new ListCommitted(parseKeys(argument)), receiveListing(process, argument));
      default -> throw new IllegalArgumentException("unknown operation: " + first);
    }
  }

  private void playSend(int process, String argument) {
    String[] numbers = argument.split("[=@!?]", -1);
    Send send = new Send(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
    if (argument.endsWith("!")) {
      history.refuse(process, send, ErrorCode.TEMPORARILY_UNAVAILABLE);
    } else if (argument.endsWith("?")) {
      history.timeOut(process, send);
    } else {
      history.succeed(process, send, new SendOk(Long.parseLong(numbers[2])));
    }
  }

  /** Parses the tokens of a poll, and records the reply as the real client does. */
  private PollReply receivePollReply(int process, List<String> tokens) {
    List<Batch> batches = new ArrayList<>();
    for (String token : tokens) {
      if (token.contains("@")) {
        String[] keyAndOffset = token.substring(1).split("@", -1);
        int key = Integer.parseInt(keyAndOffset[0]);
        batches.add(new Batch(key, Long.parseLong(keyAndOffset[1]), new ArrayList<>()));
      } else if (token.contains("=")) {
        String[] numbers = token.split("=", -1);
        LogEntry entry = new LogEntry(Long.parseLong(numbers[0]), Integer.parseInt(numbers[1]));
        batches.get(batches.size() - 1).entries().add(entry);
      }
    }
    PollReply reply = PollReply.of(pollReplies.size(), process, nodeOf(process), batches);
    if (!reply.batches().isEmpty()) {
      pollReplies.add(reply);
    }
    return reply;
  }

  /** Parses committed offsets such as {@code 1=3,5}, and records them as the real client does. */
  private OffsetListing receiveListing(int process, String keysAndOffsets) {
    List<Integer> keys = parseKeys(keysAndOffsets);
    Map<Integer, Long> offsets = parseOffsets(keysAndOffsets);
    Map<Integer, Long> confirmed = commits.confirmedOffsets(nodeOf(process), keys);
    commits.recordListing(nodeOf(process), offsets);
    return new OffsetListing(offsets, commits.bounds(keys, confirmed), pollReplies.size());
  }

  private static String nodeOf(int process) {
    return "n" + process % 3;
  }

  private static List<Integer> parseKeys(String keysAndOffsets) {
    return Arrays.stream(keysAndOffsets.split(",", -1))
        .map(item -> Integer.valueOf(item.split("=", -1)[0]))
        .toList();
  }

  private static Map<Integer, Long> parseOffsets(String keysAndOffsets) {
    Map<Integer, Long> offsets = new LinkedHashMap<>();
    for (String item : keysAndOffsets.split(",", -1)) {
      String[] keyAndOffset = item.split("=", -1);
      if (keyAndOffset.length == 2) {
        offsets.put(Integer.valueOf(keyAndOffset[0]), Long.valueOf(keyAndOffset[1]));
      }
    }
    return offsets;
  }
}
