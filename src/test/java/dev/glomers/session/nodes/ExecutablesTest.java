package dev.glomers.session.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExecutablesTest {
  @ParameterizedTest
  @CsvSource({
    "., is a directory",
    "absent, does not exist",
    "not-executable, chmod +x",
    "main.go, --go",
    "not-executable, #! line",
    "executable.js, --bin node --",
    "main.rs, is source code",
    "crlf, line endings",
    "bad-shebang, /no/python",
    "env, 'needs the interpreter no-ruby, which is not on the PATH'",
    "env-split, needs the interpreter no-deno"
  })
  void programThatCannotBeStartedGetsASpecificErrorMessage(
      String name, String expectedMessage, @TempDir Path directory) throws IOException {
    Files.createFile(directory.resolve("not-executable"));
    Files.createFile(directory.resolve("main.go"));
    Files.createFile(directory.resolve("main.rs"));
    Files.createFile(directory.resolve("executable.js")).toFile().setExecutable(true);
    Files.writeString(directory.resolve("crlf"), "#!/bin/sh\r\n").toFile().setExecutable(true);
    Files.writeString(directory.resolve("bad-shebang"), "#!/no/python\n")
        .toFile()
        .setExecutable(true);
    Files.writeString(directory.resolve("env"), "#!/usr/bin/env no-ruby\n")
        .toFile()
        .setExecutable(true);
    Files.writeString(directory.resolve("env-split"), "#!/usr/bin/env -S no-deno run\n")
        .toFile()
        .setExecutable(true);
    assertThatThrownBy(() -> Executables.find(directory.resolve(name), List.of()))
        .isInstanceOf(UserError.class)
        .hasMessageContaining(expectedMessage);
  }

  @Test
  void commandWithArgumentsGetsTheRightSpelling() {
    assertThatThrownBy(() -> Executables.find(Path.of("sh -e target/node.sh"), List.of("a b")))
        .hasMessageContaining("--bin sh -- -e target/node.sh 'a b'");
  }

  @Test
  void shellScriptNeedsNoShebang(@TempDir Path directory) throws IOException {
    Path script = Files.writeString(directory.resolve("run.sh"), "java -jar node.jar\n");
    script.toFile().setExecutable(true);

    assertThat(Executables.find(script, List.of())).isEqualTo(script);
  }

  @Test
  void bareCommandNameIsFoundOnThePath() throws IOException {
    assertThat(Executables.find(Path.of("sh"), List.of())).isExecutable().hasFileName("sh");
  }
}
