package dev.glomers.gossip.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureDetectorTest {
  private final RttEstimator timing = new RttEstimator(RttEstimator.roundTrip());
  private final FailureDetector presence = new FailureDetector(timing);

  private static Duration ms(long ms) {
    return Duration.ofMillis(ms);
  }

  /** From now on it is known how long answers take. */
  private void measure() {
    timing.received(new Batch("n2.1", "n1", "n1.1", 0, 0, 1, 1, 0, 0, 0, List.of()), ms(101));
  }

  @Test
  void whoWasNeverAskedIsTakenToBeThere() {
    assertThat(presence.acceptsBatches()).isTrue();
    assertThat(presence.isSuspected()).isFalse();
    assertThat(presence.isAwaitingReply()).isFalse();
    assertThat(presence.hasTimedOut(ms(100_000))).isFalse();
    assertThat(presence.isRetryDue(ms(100_000))).isFalse();
  }

  @Test
  void whoIsAskedIsNotToldMoreUntilItAnswers() {
    presence.recordRequest(ms(1000));
    assertThat(presence.isAwaitingReply()).isTrue();
    assertThat(presence.acceptsBatches()).isFalse();
    assertThat(presence.recordReply()).isFalse();
    assertThat(presence.isAwaitingReply()).isFalse();
    assertThat(presence.acceptsBatches()).isTrue();
  }

  @Test
  void anAnswerIsLateAfterTheTimeout() {
    measure();
    presence.recordRequest(ms(1000));
    Duration due = ms(1000).plus(timing.timeout());
    assertThat(presence.hasTimedOut(due)).isFalse();
    assertThat(presence.hasTimedOut(due.plusMillis(1))).isTrue();
  }

  @Test
  void aQuestionIsRepeatedOnceAnAnswerIsLikelyToBeLost() {
    measure();
    Duration likely = timing.likelyTimeout();
    presence.recordRequest(ms(1000));
    assertThat(presence.isRetryDue(ms(1000).plus(likely))).isFalse();
    assertThat(presence.isRetryDue(ms(1001).plus(likely))).isTrue();
    presence.recordRequest(ms(1200));
    assertThat(presence.isRetryDue(ms(1200).plus(likely))).isFalse();
    assertThat(presence.hasTimedOut(ms(1001).plus(timing.timeout()))).isTrue();
  }

  @Test
  void twoQuestionsInVainMakeOneSuspectWhoseDistanceIsKnown() {
    measure();
    presence.recordRequest(ms(1000));
    assertThat(presence.recordTimeout(ms(1500))).isFalse();
    assertThat(presence.isSuspected()).isFalse();
    presence.recordRequest(ms(1500));
    assertThat(presence.recordTimeout(ms(2000))).isTrue();
    assertThat(presence.isSuspected()).isTrue();
    assertThat(presence.acceptsBatches()).isFalse();
  }

  @Test
  void anAnswerBetweenTwoQuestionsIsAnAnswer() {
    measure();
    presence.recordRequest(ms(1000));
    presence.recordTimeout(ms(1500));
    presence.recordReply();
    presence.recordRequest(ms(1500));
    assertThat(presence.recordTimeout(ms(2000))).isFalse();
  }

  @Test
  void oneWhoseDistanceIsUnknownIsGivenTenSeconds() {
    presence.recordRequest(ms(1000));
    presence.recordTimeout(ms(2000));
    presence.recordRequest(ms(2000));
    presence.recordTimeout(ms(4000));
    presence.recordRequest(ms(4000));
    assertThat(presence.recordTimeout(ms(10_999))).isFalse();
    presence.recordRequest(ms(10_999));
    assertThat(presence.recordTimeout(ms(11_000))).isTrue();
  }

  @Test
  void oneIsSuspectedOnceAndComesBackOnce() {
    measure();
    for (int i = 0; i < 2; i++) {
      presence.recordRequest(ms(1000));
      presence.recordTimeout(ms(1500));
    }
    presence.recordRequest(ms(2000));
    assertThat(presence.recordTimeout(ms(2500))).isFalse();
    assertThat(presence.isSuspected()).isTrue();
    assertThat(presence.recordReply()).isTrue();
    assertThat(presence.isSuspected()).isFalse();
    assertThat(presence.recordReply()).isFalse();
  }

  @Test
  void silenceMakesOnePatientButNotThatOfASuspect() {
    measure();
    Duration before = timing.timeout();
    presence.recordRequest(ms(1000));
    presence.recordTimeout(ms(1500));
    assertThat(timing.timeout()).isEqualTo(before.multipliedBy(2));
    presence.recordRequest(ms(1500));
    presence.recordTimeout(ms(2000));
    Duration last = timing.timeout();
    presence.recordRequest(ms(2000));
    presence.recordTimeout(ms(4000));
    assertThat(timing.timeout()).isEqualTo(last);
  }
}
