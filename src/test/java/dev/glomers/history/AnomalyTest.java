package dev.glomers.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.glomers.protocol.Json;
import dev.glomers.workload.evidence.ProtocolViolation;
import org.junit.jupiter.api.Test;

class AnomalyTest {
  private static final Evidence EVIDENCE = new ProtocolViolation.UnknownSource("n0", "x2");
  private static final Anomaly ANOMALY = new Anomaly("not-a-message", EVIDENCE, true);

  @Test
  void anomalyWithTypedEvidenceEqualsAnAnomalyWithTheSameDescriptionAsText() {
    Anomaly fromText =
        new Anomaly("not-a-message", new Evidence.Text(EVIDENCE.description()), true);
    assertThat(ANOMALY).isEqualTo(fromText).hasSameHashCodeAs(fromText);
  }

  @Test
  void jsonOfAnAnomalyHasItsDescriptionInPlaceOfItsEvidence() {
    assertThat(Json.of(ANOMALY))
        .hasToString(
            "{\"kind\":\"not-a-message\",\"words\":\"%s\",\"beyond_maelstrom\":true}"
                .formatted(EVIDENCE.description()));
  }

  @Test
  void anomalySurvivesARoundTripThroughAPlainJacksonMapper() throws JsonProcessingException {
    ObjectMapper mapper = new ObjectMapper();
    assertThat(mapper.readValue(mapper.writeValueAsString(ANOMALY), Anomaly.class))
        .isEqualTo(ANOMALY);
  }
}
