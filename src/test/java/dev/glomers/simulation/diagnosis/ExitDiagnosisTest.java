package dev.glomers.simulation.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.evidence.StderrExcerpt;
import dev.glomers.simulation.world.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExitDiagnosisTest {
  private final Transcript transcript = new Transcript();

  /** Diagnoses a run whose only anomaly is the given violation. */
  private String diagnose(ProtocolViolation violation) {
    Bug bug = BroadcastBug.GOSSIPS_ONCE;
    OfficialTest test = bug.test().but().nemesis(List.of()).timeLimit(1).build();
    Run run = BeginnerNode.run(bug, test, 1, transcript).with(new Violation(violation).anomaly());
    Cause cause = Diagnosis.findCauses(run, transcript, Figures.NONE).get(0);
    return cause.observation() + " " + cause.remedy();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"type":"topology"}                       | no handler for "topology" Give the node a handler
          {"body":{"type":"broadcast"}}             | no handler for a message whose body has no type
          {"in_reply_to":0,"type":"broadcast_ok"}   | the reply to a message without a msg_id
          {"message":1,"type":"broadcast_ok"}       | so it is no reply
          """)
  void unhandledMessageOfAGoNodeIsExplainedByItsOwnBody(String body, String expected) {
    String line = "No handler for {\"src\":\"n1\",\"dest\":\"n0\",\"body\":" + body + "}";
    StderrExcerpt stderr = new StderrExcerpt(line, false, List.of());

    assertThat(diagnose(new ProtocolViolation.Exited("n0", 1, stderr))).contains(expected);
  }

  @Test
  void exceptionExplainsAMissingReplyToInit() {
    transcript.raised(0, "n0", "TypeError: no len()", List.of("line 7"));

    assertThat(diagnose(new ProtocolViolation.InitTimedOut("n0", 10, "", List.of())))
        .contains("did not reply to init", "TypeError: no len()");
  }
}
