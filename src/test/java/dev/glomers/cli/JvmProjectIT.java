package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.support.text.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks Java nodes that a user already has: in a Maven project, as a jar, or as classes. */
@Tag("long")
class JvmProjectIT {
  private static final String PROTOCOL =
      """
      package library;

      import java.util.Scanner;

      public class Protocol {
        public static void serveEcho() {
          for (Scanner in = new Scanner(System.in); in.hasNextLine(); ) {
            System.out.println(
                in.nextLine()
                    .replaceAll("\\"(id|node_id|node_ids)\\":(\\\\[.*?]|[^,]*),", "")
                    .replace("\\"src\\"", "\\"DEST\\"")
                    .replace("\\"dest\\"", "\\"src\\"")
                    .replace("\\"DEST\\"", "\\"dest\\"")
                    .replaceAll("\\"type\\":\\"(\\\\w+)\\"", "\\"type\\":\\"$1_ok\\"")
                    .replace("msg_id", "in_reply_to"));
          }
        }
      }
      """;

  private static final String ECHO =
      "public class Echo { public static void main(String[] a) { library.Protocol.serveEcho(); } }";

  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>example</groupId><artifactId>%s</artifactId><version>1</version>
        %s
      </project>
      """;

  private static final String JAVAC =
      "javac -d classes library/src/main/java/library/*.java echo/src/main/java/*.java";

  private static final String COPY_WRAPPER =
      "cp -R %s ."
          .formatted(
              ShellWords.join(
                  List.of(
                      Path.of("mvnw").toAbsolutePath().toString(),
                      Path.of(".mvn").toAbsolutePath().toString())));

  @TempDir Path directory;

  @BeforeEach
  void writeSources() throws IOException {
    write("library/src/main/java/library/Protocol.java", PROTOCOL);
    write("echo/src/main/java/Echo.java", ECHO);
  }

  private void write(String path, String text) throws IOException {
    Path file = directory.resolve("my nodes").resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /** Runs a shell command, and then checks part 1 with some further options. */
  private String check(String preparation, String options, int expectedStatus) throws Exception {
    return run(preparation, "check 1 -Dglomers.part.time-limit=1 " + options, expectedStatus);
  }

  private String run(String preparation, String arguments, int expectedStatus) throws Exception {
    String command = "cd 'my nodes' && %s && \"$0\" %s 2>&1".formatted(preparation, arguments);
    Shell.Result result =
        new Shell(directory, Shell.SHORT_LIVED_JVMS).run("", "sh", "-c", command, Shell.GLOMERS);
    assertThat(result.status()).as(result.out() + result.err()).isEqualTo(expectedStatus);
    return InProcess.unwrapped(result.out());
  }

  @Test
  void nodeInOneOfSeveralMavenModulesIsFoundBuiltAndRecorded() throws Exception {
    write(
        "pom.xml",
        POM.formatted(
            "all",
            "<packaging>pom</packaging><modules><module>echo</module><module>library</module></modules>"));
    write("library/pom.xml", POM.formatted("library", ""));
    write(
        "echo/pom.xml",
        POM.formatted(
            "echo",
            "<dependencies><dependency><groupId>example</groupId><artifactId>library</artifactId><version>1</version></dependency></dependencies>"));

    assertThat(check(COPY_WRAPPER, "", 0)).contains("1-echo passed");
    assertThat(directory.resolve("my nodes/glomers.properties"))
        .content()
        .contains("1.bin=echo/src/main/java/Echo.java");
    assertThat(run("true", "check -Dglomers.part.time-limit=1", 1)).contains("1-echo (passed) ");
  }

  @Test
  void projectThatItsParentDoesNotListIsBuiltOnItsOwn() throws Exception {
    write(
        "pom.xml",
        POM.formatted(
            "all", "<packaging>pom</packaging><modules><!-- <module>echo</module> --></modules>"));
    write("echo/pom.xml", POM.formatted("echo", ""));
    write("echo/src/main/java/Echo.java", "// package old;\n" + ECHO);
    String preparation =
        "mv library/src/main/java/library echo/src/main/java && (cd echo && %s)"
            .formatted(COPY_WRAPPER);

    assertThat(check(preparation, "", 0)).contains("1-echo passed");
  }

  @Test
  void jarRunsWithoutAScript() throws Exception {
    assertThat(check(JAVAC + " && jar cfe app.jar Echo -C classes .", "--bin app.jar", 0))
        .contains("1-echo passed");
  }

  @Test
  void classPathIsRelativeToTheProject() throws Exception {
    assertThat(check(JAVAC, "--bin java -- -cp classes Echo", 0)).contains("1-echo passed");
  }

  @Test
  void programThatPrintsItsUsageHasNoVerdict() throws Exception {
    write("usage", "#!/bin/sh\necho 'usage: node echo|ids' >&2\n");

    assertThat(check("chmod +x usage", "--bin ./usage", 2)).contains("cannot start", "1.args=");
  }

  @Test
  void programThatExitsWithTheStatusOfAUsageErrorIsToldAboutArguments() throws Exception {
    write("modes", "#!/bin/sh\necho 'choose a mode' >&2\nexit 64\n");

    assertThat(check("chmod +x modes", "--bin ./modes", 2)).contains("cannot start", "1.args=");
  }

  @Test
  void programThatCannotStartHasNoVerdictAndItsCause() throws Exception {
    assertThat(check(JAVAC, "--bin java -- -cp classes Missing", 2))
        .contains("cannot start", "Missing");
  }
}
