package dev.glomers.session.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the project's file and the detection of changes. */
class ProjectTest {
  @TempDir Path root;

  private Path write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    return Files.writeString(root.resolve(path), text);
  }

  private ProjectFile projectWith(String properties) throws IOException {
    write(ProjectFile.NAME, properties);
    return ProjectFile.read(root);
  }

  @Test
  void cacheThatPythonWritesDuringATestIsNoInput() throws IOException {
    Path script = Files.writeString(root.resolve("node.py"), "");
    Files.writeString(Files.createDirectory(root.resolve("__pycache__")).resolve("node.pyc"), "");

    assertThat(ProjectFiles.inputs(List.of(root)).files()).containsExactly(script);
  }

  private String describe(UserProgram program) {
    Path path = root.relativize(program.path().toAbsolutePath().normalize());
    return (program.option() + " " + path + " " + Objects.toString(program.binary(), "")).strip();
  }

  private List<Path> sources() throws IOException {
    return ProjectFiles.sources(root, ProjectFile.read(root).programs()).files();
  }

  @ParameterizedTest
  @CsvSource({
    "1-echo, --cargo rust all",
    "3a-broadcast, --cargo rust gossip",
    "3e-broadcast, --go batching",
    "5a-kafka, --go kafka",
    "5b-kafka, --bin ./kafka.py"
  })
  void mostSpecificKeyWins(String part, String expected) throws IOException {
    ProjectFile file =
        projectWith(
            "cargo=rust\nbin=all\n3.bin=gossip\n3e.go=batching\n5.go=kafka\n5b.bin=./kafka.py");

    assertThat(describe(file.settingsOf(part).orElseThrow().program().orElseThrow()))
        .isEqualTo(expected.replace("./", ""));
  }

  @Test
  void fileFromWindowsIsFoundFromASubdirectory() throws IOException {
    Files.writeString(root.resolve(ProjectFile.NAME), "1.go=écho \r\n", StandardCharsets.UTF_16);

    ProjectFile file =
        ProjectFile.read(ProjectFile.findRoot(Files.createDirectory(root.resolve("cmd"))));

    assertThat(file.programs())
        .extracting(each -> describe(each.program().orElseThrow()))
        .containsExactly("--go écho");
  }

  @ParameterizedTest
  @CsvSource({
    "build=make|args=-v|3.go=node, make, -v",
    "3.go=node|3.args=-v|3b.go=other, '', -v",
    "build=make|bin=run.sh|3.args=Main|3b.go=node, '', ''"
  })
  void generalSettingsApplyUnlessTheyBelongToAnotherKindOfProgram(
      String lines, String build, String arguments) throws IOException {
    ProgramSettings settings = projectWith(lines.replace('|', '\n')).settingsOf("3b").orElseThrow();

    assertThat(settings.buildCommand()).isEqualTo(build);
    assertThat(String.join(" ", settings.program().orElseThrow().arguments())).isEqualTo(arguments);
  }

  @ParameterizedTest
  @CsvSource({"1.bin=/absent/echo", "1.bin=my nodes/echo", "1.bin=no-ruby echo.rb"})
  void missingProgramGetsNoCureForAnotherMistake(String line) throws IOException {
    assertThatThrownBy(projectWith(line).settingsOf("1").orElseThrow()::requireFiles)
        .hasMessageEndingWith("no such command on the PATH");
  }

  @ParameterizedTest
  @CsvSource({
    "1.bin=sh echo.py, Put the arguments into 1.args",
    "1.bin=\"echo.py\", Remove the quotes",
    "1.bin=echo.py # note, comment on a line of its own",
    "1.bin=cmd, needs the key go",
    "1.go=cmd/echo, no such file or directory",
    "1.source=Echo.java, no such file or directory"
  })
  void missingProgramNamesTheFileTheKeyAndTheCure(String line, String cure) throws IOException {
    write("echo.py", "");
    write("cmd/main.go", "");
    ProgramSettings settings = projectWith("bin=sh\n" + line).settingsOf("1").orElseThrow();

    assertThatThrownBy(settings::requireFiles)
        .hasMessageContainingAll(ProjectFile.NAME, line, cure);
  }

  @Test
  void directoryDoesNotHideACommandOfTheSameName() throws IOException {
    write("sh/index.js", "");

    assertThat(projectWith("bin=sh").programs().get(0).program().orElseThrow().path())
        .hasToString("sh");
  }

  @Test
  void hugeFileIsRefusedByName() {
    assertThatThrownBy(() -> projectWith("#".repeat(2 << 20)))
        .hasMessageContainingAll(ProjectFile.NAME, "1 MB");
  }

  @Test
  void mistypedKeyIsRefused() {
    assertThatThrownBy(() -> projectWith("3d.carg=."))
        .hasMessageContaining("did you mean 3d.cargo?");
  }

  @Test
  void argumentThatNamesAFileBecomesAbsolute() throws IOException {
    Path script = write("my node.py", "");

    assertThat(projectWith("bin=sh\nargs='my node.py' echo").programs())
        .extracting(settings -> settings.program().orElseThrow())
        .containsExactly(
            new UserProgram(
                Path.of("sh"), UserProgram.Kind.FILE, null, List.of(script.toString(), "echo")));
  }

  @Test
  void entriesOfAClassPathBecomeAbsolute() throws IOException {
    assertThat(
            projectWith("bin=java\nargs=-cp classes:lib/* Echo")
                .programs()
                .get(0)
                .program()
                .orElseThrow()
                .arguments())
        .containsExactly("-cp", root + "/classes:" + root + "/lib/*", "Echo");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "4.go=old",
        "4.bin=old.py",
        "4.cargo=old\n4.bin=x",
        "cargo=.",
        "bin=sh\nargs=x",
        "4.program=--go old"
      })
  void oneLineSelectsAnyProgramWhateverTheFileSays(String text) throws IOException {
    for (UserProgram.Kind kind : UserProgram.Kind.values()) {
      String binary = kind == UserProgram.Kind.CARGO ? "counter" : null;
      UserProgram wanted = new UserProgram(write("my a\\b", ""), kind, binary, List.of());
      String line = projectWith(text).toOverridingLine("4", wanted);

      UserProgram selected =
          projectWith(text + "\n" + line).settingsOf("4").orElseThrow().program().orElseThrow();

      assertThat(describe(selected)).isEqualTo(describe(wanted));
      assertThat(selected.arguments()).isEmpty();
    }
  }

  @Test
  void programWithoutAnOptionIsRefused() {
    assertThatThrownBy(() -> projectWith("4.program=counter.py"))
        .hasMessageContainingAll("4.program", "--bin");
  }

  @Test
  void environmentOfAnyNameHoldsNoSources() throws IOException {
    write("py312/lib/python3.12/site-packages/module.py", "");
    write("miniforge/conda-meta/history", "");
    write("miniforge/bin/tool", "");
    Path script = write("echo.py", "");

    assertThat(sources()).containsExactly(script);
    assertThat(ProjectFiles.filesToCopy(root).files()).containsExactly(script);
  }

  @Test
  void searchForTheFileEndsAtTheRootOfARepository() throws IOException {
    write(ProjectFile.NAME, "bin=first/echo.py");
    Path second = write("second/.git", "gitdir: elsewhere").getParent();

    assertThat(ProjectFile.findRoot(second)).isEqualTo(second);
  }

  @Test
  void valueThatIsNoPathIsRefusedByItsKey() {
    assertThatThrownBy(() -> projectWith("1.bin=a\\u0000b"))
        .isInstanceOf(UserError.class)
        .hasMessageContaining("1.bin");
  }

  @Test
  void namedProgramIsSourceInAnyDirectory() throws IOException {
    write(ProjectFile.NAME, "1.go=build/echo");
    Path source = write("build/echo/main.go", "one");

    assertThat(sources()).contains(source);
  }

  @Test
  void packageIsSourceBesideStoredRuns() throws IOException {
    Path source = write("store/__init__.py", "");
    Path run =
        write("store/echo/20260101T120000.000Z/node-logs/n0.txt", "").getParent().getParent();
    Files.createSymbolicLink(root.resolve("store/latest"), run);

    assertThat(sources()).containsExactly(source);
  }

  @Test
  void missingFileOfTheCommandLineIsNotReplacedByACommand() {
    UserProgram missing =
        new UserProgram(root.resolve("sh"), UserProgram.Kind.FILE, null, List.of());

    assertThat(ProgramSettings.of(root, missing).program().orElseThrow().path())
        .hasFileName("sh")
        .isNotEqualTo(Path.of("sh"));
  }

  @Test
  void scriptIsSourceDespiteABuildCommand() throws IOException {
    write(ProjectFile.NAME, "build=npm install\nbin=sh\nargs=index.js");
    Path script = write("index.js", "one");

    assertThat(sources()).contains(script);
  }

  @Test
  void partWithItsOwnArgumentsDoesNotInheritTheSourceFile() throws IOException {
    ProjectFile file = projectWith("bin=run.sh\n3.args=Old\n3.source=Old.java\n3d.args=New");

    assertThat(file.settingsOf("3c").orElseThrow().source()).isPresent();
    assertThat(file.settingsOf("3d").orElseThrow().source()).isEmpty();
  }
}
