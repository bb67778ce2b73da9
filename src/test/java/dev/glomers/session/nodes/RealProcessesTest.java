package dev.glomers.session.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RealProcessesTest {
  @ParameterizedTest
  @CsvSource({
    "., is a directory",
    "absent, is the program built",
    "not-executable, chmod +x",
    "main.go, to --go instead",
    "main.rs, is source code",
    "crlf, line endings",
    "bad-shebang, /no/python"
  })
  void programThatCannotBeStartedGetsASpecificErrorMessage(
      String name, String expectedMessage, @TempDir Path directory) throws IOException {
    Files.createFile(directory.resolve("not-executable"));
    Files.createFile(directory.resolve("main.go"));
    Files.createFile(directory.resolve("main.rs"));
    Files.writeString(directory.resolve("crlf"), "#!/bin/sh\r\n").toFile().setExecutable(true);
    Files.writeString(directory.resolve("bad-shebang"), "#!/no/python\n")
        .toFile()
        .setExecutable(true);
    assertThatThrownBy(() -> RealProcesses.find(directory.resolve(name)))
        .isInstanceOf(UserError.class)
        .hasMessageContaining(expectedMessage);
  }

  @Test
  void commandWithArgumentsGetsTheRightSpelling() {
    assertThatThrownBy(() -> RealProcesses.find(Path.of("sh -e target/node.sh")))
        .hasMessageContaining("--bin sh -- -e target/node.sh");
  }

  @Test
  void bareCommandNameIsFoundOnThePath() throws IOException {
    assertThat(RealProcesses.find(Path.of("sh"))).isExecutable().hasFileName("sh");
  }
}
