package dev.glomers.explanation.focus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.simulation.network.Packet;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubjectTest {
  @ParameterizedTest
  @CsvSource({
    "log-7, 7, true",
    "entry/7/3, 7, true",
    "entry/7/3, 3, false",
    "n0/log/7, 7, true",
    "v1/log-7, 7, true",
    "v1/log-7, 1, false",
    "kafka:v1:log:7, 7, true",
    "kafka:v1:log:7, 1, false",
    "v1/7, 1, false",
    "n1-7, 7, false"
  })
  void nameInAStoreBelongsToTheKeyThatItsFirstOwnNumberNames(
      String name, long key, boolean isAddressed) {
    String line =
        """
        {"src":"n0","dest":"lin-kv","body":{"type":"read","msg_id":99,"key":"%s"}}\
        """
            .formatted(name);
    Transcript transcript = new Transcript();
    transcript.sent(0, new Packet(0, "n0", "lin-kv", line.getBytes(StandardCharsets.UTF_8), 0));

    Subject subject = new Subject(OptionalLong.of(key), OptionalLong.empty());

    assertThat(subject.isAddressedBy(transcript.messages().get(0))).isEqualTo(isAddressed);
  }
}
