package dev.glomers.guest.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.guest.go.GoExecutable;
import dev.glomers.workload.evidence.StderrExcerpt;
import java.io.ByteArrayInputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class StderrReaderTest {
  @Test
  void coloredExceptionIsRecognizedAndQuotedWithoutItsColors() {
    String stderr = "\033[1;35mTypeError\033[0m: no body\n  at \033[36mecho.ts\033[0m\n\033[0m";
    StderrReader reader = new StderrReader(new GoExecutable());

    reader.readFrom(new ByteArrayInputStream(stderr.getBytes(UTF_8)), line -> {}, error -> {});

    assertThat(reader.buffer().explainExit())
        .isEqualTo(new StderrExcerpt("TypeError: no body", true, List.of("  at echo.ts")));
  }
}
