package dev.glomers.guest.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests where Maven is started. Each wrapper only records that it has been called. */
class JvmModuleTest {
  @TempDir Path root;

  @ParameterizedTest
  @CsvSource({
    "4.0.0, <modules><module>node</module></modules>, .",
    "4.1.0, <subprojects><subproject>node</subproject></subprojects>, .",
    "4.1.0, <subprojects><subproject>other</subproject></subprojects>, node",
    "4.1.0, <packaging>pom</packaging>, .",
    "4.1.0, <packaging>jar</packaging>, node",
    "4.0.0, <packaging>pom</packaging>, node",
  })
  void mavenRunsInTheProjectThatAggregatesTheModule(String model, String content, String expected)
      throws IOException {
    Path module = Files.createDirectory(root.resolve("node"));
    Files.writeString(
        root.resolve("pom.xml"),
        "<project><modelVersion>%s</modelVersion>%s</project>".formatted(model, content));
    Files.writeString(module.resolve("pom.xml"), "<project/>");
    Files.writeString(root.resolve("mvnw"), "touch called");
    Files.writeString(module.resolve("mvnw"), "touch called");

    new JvmModule(JvmTool.MAVEN, module).compile(module.resolve("Node.java"));

    assertThat(root.resolve(expected).resolve("called")).exists();
  }
}
