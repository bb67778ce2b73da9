package dev.glomers.guest.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class StdoutReaderTest {
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void closedReaderEndsAlthoughTheSimulationTakesNoLine() {
    InputStream flood = new ByteArrayInputStream("{}\n".repeat(5000).getBytes(UTF_8));
    StdoutReader reader = new StdoutReader();
    int[] waitingLines = {0};

    reader.readFrom(
        flood,
        neverRun -> {
          if (++waitingLines[0] == 1000) {
            reader.close();
          }
        },
        line -> {});

    assertThat(flood).isEmpty();
  }
}
