package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.workload.evidence.SourceLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceFilesTest {
  @TempDir Path project;

  private String write(String path, String text) throws IOException {
    Path file = project.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text).toString();
  }

  private Optional<String> read(String path, int number) {
    return SourceFiles.read(new SourceLine(path, number), project);
  }

  @Test
  void findsAJavaFileInAnySourceSetOfTheProject() throws IOException {
    write("src/main/java/org/example/Tickets.java", "first\nsecond\n");
    write("src/fixtures/java/Bug.java", "planted\n");

    assertThat(read("org/example/Tickets.java", 2)).contains("second");
    assertThat(read("Bug.java", 1)).contains("planted");
  }

  @Test
  void dropsTheByteOrderMarkAndCarriageReturns() throws IOException {
    String file = write("main.go", "\uFEFFfirst\r\nsecond\r\n");

    assertThat(read(file, 1)).contains("first");
    assertThat(read(file, 2)).contains("second");
  }

  @Test
  void hasNoTextForAMissingLineOrForAFileThatIsNoSource() throws IOException {
    String source = write("main.go", "first\n");

    assertThat(read(source, 0)).isEmpty();
    assertThat(read(source, 2)).isEmpty();
    assertThat(read("org/example/Missing.java", 1)).isEmpty();
    assertThat(read(write("notes.txt", "private\n"), 1)).isEmpty();
  }

  @Test
  void sourceInUtf16IsQuoted() throws IOException {
    Path file = Path.of(write("main.go", ""));
    Files.writeString(file, "first\r\nsecond\r\n", StandardCharsets.UTF_16);
    assertThat(SourceFiles.read(new SourceLine(file.toString(), 2))).contains("second");
  }
}
