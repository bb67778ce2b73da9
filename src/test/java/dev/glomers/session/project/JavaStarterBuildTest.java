package dev.glomers.session.project;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the Java starter's {@code build.sh} with a compiler that only prints its arguments. */
class JavaStarterBuildTest {
  private static final String RELEASE_17 = "<maven.compiler.release>17</maven.compiler.release>";
  private static final String RELEASE_21 = "<maven.compiler.release>21</maven.compiler.release>";

  @TempDir Path project;
  @TempDir Path jdk;

  @BeforeEach
  void writeStarterAndTools() throws IOException {
    Starter.JAVA.writeTo(project);
    writeScript(project.resolve("mvnw"), "mkdir -p target/lib");
    writeScript(jdk.resolve("bin/javac"), "printf '%s\\n' \"$@\"");
  }

  private static void writeScript(Path file, String command) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n" + command + "\n").toFile().setExecutable(true);
  }

  /** Replaces a text in the POM, builds the project, and returns the compiler's release. */
  private String releaseAfterReplacing(String text, String replacement) throws Exception {
    Path pom = project.resolve("pom.xml");
    assertThat(pom).content(UTF_8).contains(text);
    Files.writeString(pom, Files.readString(pom).replace(text, replacement));

    ProcessBuilder command = new ProcessBuilder("sh", project.resolve("build.sh").toString());
    command.environment().put("JAVA_HOME", jdk.toString());
    Process build = command.redirectErrorStream(true).start();
    String output = new String(build.getInputStream().readAllBytes(), UTF_8);
    assertThat(build.waitFor()).as(output).isZero();
    List<String> arguments = output.lines().toList();
    return arguments.get(arguments.indexOf("--release") + 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        RELEASE_21,
        RELEASE_21 + "<release>1</release>",
        "<maven.compiler.release>\r\n\t21\r\n</maven.compiler.release>",
        "<!-- " + RELEASE_17 + " -->" + RELEASE_21 + "<!-- long-term support, déjà vu -->",
        RELEASE_21 + "\n<!--\n" + RELEASE_17 + "\n-->"
      })
  void propertySetsTheRelease(String properties) throws Exception {
    assertThat(releaseAfterReplacing(RELEASE_17, properties)).isEqualTo("21");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "<!-- " + RELEASE_21 + " -->",
        "<maven.compiler.release>${java.version}</maven.compiler.release>"
      })
  void releaseIs17IfThePomHasNoNumber(String properties) throws Exception {
    assertThat(releaseAfterReplacing(RELEASE_17, properties)).isEqualTo("17");
  }

  @Test
  void releaseOfAProfileDoesNotCount() throws Exception {
    String profiles =
        "<profiles><profile><properties>" + RELEASE_21 + "</properties></profile></profiles>";

    assertThat(releaseAfterReplacing("</project>", profiles + "</project>")).isEqualTo("17");
  }
}
