package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.cli.Shell.Result;
import dev.glomers.part.Parts;
import dev.glomers.support.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the launcher scripts find Java and the application, wherever they are started. */
class LauncherIT extends LauncherFixture {
  /** A {@code readlink} that supports no options, as on systems that lack its {@code -f}. */
  private static final String READLINK_WITHOUT_OPTIONS =
      """
      #!/bin/sh
      [ $# = 1 ] || exit 1
      PATH=/bin:/usr/bin exec readlink "$1"
      """;

  @Test
  @DisabledIf(Shell.NATIVE)
  void jarRunsWithoutTheLauncherScript() throws Exception {
    String jar = TARGET.resolve("quarkus-app/quarkus-run.jar").toString();
    assertThat(run(Map.of(), "", java(), "-jar", jar, "parts").out())
        .contains("1-echo", "3d-broadcast");
  }

  @Test
  @Tag("long")
  void launcherPrintsTheVersionOfTheBuild() throws Exception {
    assertThat(run(Map.of(), "", glomers("--version")).out())
        .startsWith("glomers " + System.getProperty("build.version"));
  }

  @Test
  void everyPartHasALauncher() throws IOException {
    try (var nodes = Files.list(TARGET.resolve("nodes"))) {
      assertThat(nodes.map(node -> node.getFileName().toString()))
          .containsExactlyInAnyOrderElementsOf(Parts.find().names());
    }
  }

  /**
   * The build feeds sample messages to a node, to record which classes belong in the class data
   * sharing archive. If the node rejected a sample, the archive would lack that sample's classes.
   */
  @Test
  @DisabledIf(Shell.NATIVE)
  void classArchiveTrainingRunAcceptedEverySampleMessage() throws IOException {
    assertThat(Files.readAllLines(TARGET.resolve("training.log")))
        .anyMatch(line -> line.contains("read_ok"))
        .noneMatch(line -> line.startsWith("n1: "));
  }

  @Test
  void nodeStartsFromAnyDirectoryThroughASymbolicLink() throws Exception {
    Path link =
        Files.createSymbolicLink(workDirectory.resolve("a node"), TARGET.resolve("nodes/1-echo"));
    assertEchoesQuietly(run(Map.of(), INIT + ECHO, link.toString()));
    Files.delete(link); // JUnit would warn of a link that leaves its directory.
  }

  @Test
  @Tag("long")
  void nodeStartsFromAPathWithSpacesAndCommas() throws Exception {
    assertEchoesQuietly(
        run(Map.of(), INIT + ECHO, copyBuild("a, b %20").resolve("nodes/1-echo").toString()));
  }

  @Test
  @DisabledIf(Shell.NATIVE)
  void installationPathThatJavaCannotUseIsReported() throws Exception {
    for (String name : List.of("a:b", "a!")) {
      Result result = run(Map.of(), INIT, copyBuild(name).resolve("nodes/1-echo").toString());
      assertThat(result.err()).contains(name).hasLineCount(2);
      assertThat(result.status()).isEqualTo(2);
    }
  }

  @Test
  @Tag("long")
  void launcherResolvesChainedLinksWithAReadlinkThatHasNoOptions() throws Exception {
    Path readlink = Files.writeString(workDirectory.resolve("readlink"), READLINK_WITHOUT_OPTIONS);
    assertThat(readlink.toFile().setExecutable(true)).isTrue();
    Path links = Files.createDirectory(workDirectory.resolve("links"));
    Files.createSymbolicLink(links.resolve("1"), Path.of("../links/2"));
    Files.createSymbolicLink(links.resolve("2"), node("1-echo"));
    String path = workDirectory + ":" + System.getenv("PATH");
    assertEchoesQuietly(run(Map.of("PATH", path), INIT + ECHO, links.resolve("1").toString()));
    Directories.deleteTree(links);
  }

  @Test
  @Tag("long")
  void nodeStartsFromANonAsciiPathInThePosixLocale() throws Exception {
    Map<String, String> posix = Map.of("LC_ALL", "POSIX");
    copyBuild("copy");
    // The shell creates the non-ASCII name, because this JVM may itself run in an ASCII locale.
    String script =
        """
        name=$(printf '\\303\\251')
        mv copy "$name" && "$name/target/nodes/1-echo" && mv "$name" copy
        """;
    assertEchoesQuietly(run(posix, INIT + ECHO, "sh", "-c", script));
  }

  @Test
  @DisabledIf(Shell.NATIVE)
  @Tag("long")
  void unusableClassArchiveIsSilentlyIgnored() throws Exception {
    Path copy = copyBuild("copy");
    Path archive = copy.resolve("quarkus-app/glomers.jsa");
    Files.deleteIfExists(archive);
    Files.writeString(archive, "of another JDK");
    assertEchoesQuietly(run(Map.of(), INIT + ECHO, copy.resolve("nodes/1-echo").toString()));
    assertThat(run(Map.of(), "", copy.resolve("glomers").toString(), "parts"))
        .extracting(Result::status, Result::err)
        .containsExactly(0, "");
  }

  @Test
  @DisabledIf(Shell.NATIVE)
  @Tag("long")
  void launcherUsesJavaFromThePathIfJavaHomeIsEmpty() throws Exception {
    String path = Path.of(java()).getParent() + ":" + System.getenv("PATH");
    assertEchoesQuietly(
        run(Map.of("JAVA_HOME", "", "PATH", path), INIT + ECHO, node("1-echo").toString()));
  }

  @Test
  @DisabledIf(Shell.NATIVE)
  void launcherPrefersANativeExecutableToTheJar() throws Exception {
    Path copy = copyBuild("copy");
    Path executable = copy.resolve("quarkus-app/quarkus-run");
    Files.createFile(
        executable,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
    Files.writeString(executable, "#!/bin/sh\necho \"native: $*\"\n");
    assertThat(run(Map.of(), "", copy.resolve("nodes/1-echo").toString()).out())
        .isEqualTo("native: node 1-echo\n");
  }

  @Test
  @Tag("long")
  void targetDirectoryWorksWhenMovedOutOfTheProject() throws Exception {
    Path standalone = Files.move(copyBuild("copy"), workDirectory.resolve("standalone"));
    assertEchoesQuietly(run(Map.of(), INIT + ECHO, standalone.resolve("nodes/1-echo").toString()));
  }

  @Test
  @DisabledIf(Shell.NATIVE)
  void missingJavaIsReportedInOneLine() throws Exception {
    Result result = run(Map.of("JAVA_HOME", "/nonexistent"), "", glomers("parts"));
    assertThat(result.err()).contains("/nonexistent/bin/java", "JAVA_HOME").hasLineCount(2);
    assertThat(result.status()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "glomers node none, unknown part: none",
    "glomers node, see glomers node --help",
    "glomers tset 3b, did you mean test?",
    "glomers test 3b --nodecount 3, did you mean --node-count?",
    "glomers test 1 --host 0.0.0.0, require --watch",
    "glomers test 1 --watch --port 70000, 'from 0 to 65535, but got: 70000'",
    "nodes/1-echo surplus, unexpected argument: surplus",
  })
  @Tag("long")
  void invalidArgumentsAreReportedInOneLine(String line, String expectedMessage) throws Exception {
    String[] command = line.split(" ", -1);
    command[0] = TARGET.resolve(command[0]).toString();
    Result result = run(Map.of(), "", command);
    assertThat(result.err()).contains(expectedMessage).hasLineCount(1);
    assertThat(result.out()).isEmpty();
    assertThat(result.status()).isEqualTo(2);
  }
}
