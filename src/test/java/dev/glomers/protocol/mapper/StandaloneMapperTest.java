package dev.glomers.protocol.mapper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import io.quarkus.jackson.ObjectMapperCustomizer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the mapper that replaces Quarkus's in a plain JUnit test. */
class StandaloneMapperTest {
  record Lease(Duration maxLength) {}

  static final class TextDurations implements ObjectMapperCustomizer {
    @Override
    public void customize(ObjectMapper mapper) {
      mapper.disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS);
      mapper.enable(SerializationFeature.INDENT_OUTPUT);
    }
  }

  static final class NeedsInjection implements ObjectMapperCustomizer {
    private final SerializationFeature feature;

    NeedsInjection(SerializationFeature feature) {
      this.feature = feature;
    }

    @Override
    public void customize(ObjectMapper mapper) {
      mapper.enable(feature);
    }
  }

  @Test
  void customizersThatNeedNoInjectionApply() throws IOException {
    ObjectMapper mapper =
        ApplicationMapper.createStandalone(
            List.of(), List.of(NeedsInjection.class, TextDurations.class));
    Lease lease = new Lease(Duration.ofSeconds(2));
    ProtocolTypes<Json> types =
        new ProtocolTypes<>(Json.class, Json::ofTrustedText, Tuple.class, container -> container);
    assertThat(new String(new MessageMapper(mapper, types).write(lease), UTF_8))
        .isEqualTo("{\"max_length\":\"PT2S\"}");
    assertThat(mapper.writeValueAsString(lease))
        .as("the application's own mapper")
        .contains("\"maxLength\" : \"PT2S\"");
  }
}
