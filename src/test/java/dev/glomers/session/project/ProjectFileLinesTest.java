package dev.glomers.session.project;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProjectFileLinesTest {
  @TempDir Path root;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1.bim=echo",
        "1.bin=./missing",
        "1.program=echo",
        "1.args=\\u0000",
        "1.bin=a\n1.go=b"
      })
  void refusedSettingIsNamedByItsLine(String lines) throws IOException {
    Files.writeString(root.resolve(ProjectFile.NAME), "# Mine\r\n2.args=a \\\r\n  b\r\n" + lines);
    assertThatThrownBy(
            () -> ProjectFile.read(root).programs().forEach(ProgramSettings::requireFiles))
        .hasMessageStartingWith("glomers.properties: line 4: ");
  }
}
