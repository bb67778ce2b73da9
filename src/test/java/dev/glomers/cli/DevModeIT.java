package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code quarkus:dev} in a copy of this project that has no tests and was never built. */
@Tag("long")
class DevModeIT {
  private static final Path CLASSES = Path.of("target/classes");

  @TempDir Path project;

  @Test
  void devModePrintsTheHelpAndAddsNoFileToLaterJars() throws Exception {
    copy("pom.xml", "mvnw", ".mvn", "config", "src/build", "src/docs", "src/main", "src/workbench");

    assertThat(runDevMode()).contains("Usage: glomers");

    assertThat(filesIn(project.resolve(CLASSES)))
        .as("the files that an ordinary build lacks")
        .filteredOn(file -> !Files.exists(CLASSES.resolve(file)))
        .isEmpty();
  }

  /** Returns the output of dev mode until it offers to run the application again. */
  private String runDevMode() throws Exception {
    Process maven =
        new ProcessBuilder(
                System.getProperty("build.maven"),
                "--batch-mode",
                "-Dmaven.repo.local=" + System.getProperty("build.repository"),
                "-Ddebug=false",
                "quarkus:dev")
            .directory(project.toFile())
            .redirectErrorStream(true)
            .start();
    try {
      Stream<String> output =
          maven.inputReader().lines().takeWhile(line -> !line.contains("] to restart,"));
      return assertTimeoutPreemptively(
          Duration.ofMinutes(5), () -> output.collect(Collectors.joining("\n")));
    } finally {
      maven.descendants().forEach(ProcessHandle::destroyForcibly);
      maven.destroyForcibly().waitFor();
    }
  }

  private void copy(String... paths) throws IOException {
    for (String path : paths) {
      for (Path file : filesIn(Path.of(path))) {
        Path source = Path.of(path).resolve(file);
        Files.createDirectories(project.resolve(source).getParent());
        Files.copy(source, project.resolve(source));
      }
    }
  }

  /** Lists the files relative to the root, except those that the Finder of macOS leaves behind. */
  private static List<Path> filesIn(Path root) throws IOException {
    try (Stream<Path> paths = Files.walk(root)) {
      return paths
          .filter(path -> Files.isRegularFile(path) && !path.endsWith(".DS_Store"))
          .map(root::relativize)
          .toList();
    }
  }
}
