package dev.glomers.guest.go;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GoExecutableTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"\u00ff Go build ID: \"abc\"", "\4\0\0\0S\0\0\0\4\0\0\0Go\0\0abc"})
  void buildIdOfMacOsOrLinuxMarksAGoExecutable(String buildId) throws IOException {
    Path file = directory.resolve("node");
    Files.writeString(file, "\0".repeat(4000) + buildId, StandardCharsets.ISO_8859_1);

    assertThat(GoExecutable.isGoExecutable(file)).isTrue();
  }

  @Test
  void shellAndMissingFileAreNoGoExecutables() {
    assertThat(GoExecutable.isGoExecutable(Path.of("/bin/sh"))).isFalse();
    assertThat(GoExecutable.isGoExecutable(directory.resolve("missing"))).isFalse();
  }
}
