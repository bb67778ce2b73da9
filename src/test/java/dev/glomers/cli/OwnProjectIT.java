package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds and runs a user's own Maven project from the code listings in the manual and the README.
 */
class OwnProjectIT {
  private static final String VERSION = System.getProperty("build.version");

  /** Matches a listing in the manual. Group 1 is the file name, and group 2 is the content. */
  private static final Pattern FILE_LISTING =
      Pattern.compile("(?s)\n`(\\S+)`:\n\n```\\w+\n(.*?)```");

  @TempDir Path project;
  @TempDir Path repository;

  @Test
  void documentedProjectBuildsAndRunsInTheSimulatorAndAsProcesses() throws Exception {
    install("src/build/pom.xml", "glomers-parent", ".pom");
    install("pom.xml", "glomers", ".pom");
    install("target/glomers-" + VERSION + ".jar", "glomers", ".jar");
    Matcher listing = FILE_LISTING.matcher(Files.readString(Path.of(".github/docs/project.md")));
    while (listing.find()) {
      Path file = project.resolve(listing.group(1));
      Files.createDirectories(file.getParent());
      Files.writeString(file, listing.group(2));
    }
    String example = Files.readString(Path.of("README.md")).split("```java", -1)[1];
    Files.writeString(
        project.resolve("src/main/java/org/example/Rumor.java"),
        example.substring(0, example.indexOf("```")));
    Files.writeString(
        project.resolve("config/application-8-rumor.properties"),
        "glomers.challenge=rumor\nglomers.part.workload=broadcast\n");

    Shell shell =
        new Shell(project, Map.of("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"));
    shell.output(
        System.getProperty("build.maven"),
        "--quiet",
        "--offline",
        // Write only to the temporary repository, and read dependencies from the real one.
        "-Dmaven.repo.local=" + repository,
        "-Dmaven.repo.local.tail=" + System.getProperty("build.repository"),
        "package");

    assertThat(project.resolve("target/surefire-reports/org.example.TicketsTest.txt"))
        .content()
        .contains("Tests run: 1, Failures: 0, Errors: 0");
    assertThat(shell.output("target/glomers", "simulate", "all"))
        .contains("7-tickets", "8-rumor")
        .doesNotContain("not checked");
    assertThat(shell.output("target/glomers", "test", "7", "--time-limit", "1"))
        .contains("7-tickets");
  }

  /** Copies a build artifact into the temporary Maven repository, as {@code mvn install} would. */
  private void install(String file, String artifact, String extension) throws IOException {
    Path directory =
        Files.createDirectories(repository.resolve(Path.of("dev/glomers", artifact, VERSION)));
    Files.copy(Path.of(file), directory.resolve(artifact + "-" + VERSION + extension));
  }
}
