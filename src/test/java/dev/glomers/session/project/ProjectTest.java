package dev.glomers.session.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the project's file, the search for programs, and the detection of changes. */
class ProjectTest {
  private static final String GO_MAIN = "package main\n\nfunc main() {}\n";

  @TempDir Path root;

  private Path write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    return Files.writeString(root.resolve(path), text);
  }

  private ProjectFile projectWith(String properties) throws IOException {
    write(ProjectFile.NAME, properties);
    return ProjectFile.find(root);
  }

  private String describe(UserProgram program) {
    Path path = root.relativize(program.path().toAbsolutePath().normalize());
    return (program.option() + " " + path + " " + Objects.toString(program.binary(), "")).strip();
  }

  private String hashOf(String part) throws IOException {
    ProjectFile file = ProjectFile.find(root);
    return ProjectSources.scan(root, file.programs())
        .hashFor(file.programOf(part).orElseThrow(), file);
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

    assertThat(describe(file.programOf(part).orElseThrow().program()))
        .isEqualTo(expected.replace("./", ""));
  }

  @Test
  void fileFromWindowsIsFoundFromASubdirectory() throws IOException {
    Files.writeString(root.resolve(ProjectFile.NAME), "1.go=écho \r\n", StandardCharsets.UTF_16);

    ProjectFile file = ProjectFile.find(Files.createDirectory(root.resolve("cmd")));

    assertThat(file.programs())
        .extracting(each -> describe(each.program()))
        .containsExactly("--go écho");
  }

  @Test
  void mistypedKeyIsRefused() {
    assertThatThrownBy(() -> projectWith("3d.carg=."))
        .hasMessageContaining("did you mean 3d.cargo?");
  }

  @Test
  void argumentThatNamesAFileBecomesAbsolute() throws IOException {
    Path script = write("my node.py", "");

    assertThat(projectWith("bin=python3\nargs='my node.py' echo").programs())
        .extracting(ProjectProgram::program)
        .containsExactly(
            new UserProgram(
                Path.of("python3"),
                UserProgram.Kind.FILE,
                null,
                List.of(script.toString(), "echo")));
  }

  @Test
  void addedProgramKeepsTheUsersLines() throws IOException {
    UserProgram counter =
        new UserProgram(write("a\\b.go", ""), UserProgram.Kind.GO, null, List.of());

    ProjectFile file = projectWith("# mine\n1.go=echo").add(Map.of("4", counter));

    assertThat(root.resolve(ProjectFile.NAME)).content().startsWith("# mine\n1.go=echo\n");
    assertThat(describe(file.programOf("4-g-counter").orElseThrow().program()))
        .isEqualTo("--go a\\b.go");
  }

  @Test
  void finderListsNodesButNoToolsOrDemos() throws IOException {
    write("cmd/echo/main.go", GO_MAIN);
    write("loose/one.go", GO_MAIN);
    write("loose/two.go", GO_MAIN);
    write("library/node.go", "package library\n");
    write("maelstrom/demo/go/main.go", GO_MAIN);
    write("maelstrom/doc/protocol.md", "");
    write("node.py", "#!/usr/bin/env python3\n'echo_ok'").toFile().setExecutable(true);
    write("deploy.py", "#!/usr/bin/env python3\n").toFile().setExecutable(true);
    write("test.sh", "#!/bin/bash\ngrep 'echo_ok'").toFile().setExecutable(true);

    assertThat(ProgramFinder.find(ProjectSources.scan(root, List.of())))
        .extracting(this::describe)
        .containsExactly(
            "--go cmd/echo", "--go loose/one.go", "--go loose/two.go", "--bin node.py");
  }

  @ParameterizedTest
  @CsvSource({
    "1-echo, echo/main.go, true",
    "1-echo, shared/node.go, true",
    "1-echo, ids/internal/node.go, true",
    "1-echo, ids/main.go, false",
    "1-echo, README.md, false",
    "1-echo, target/node, false",
    "3a-broadcast, gossip.py, true",
    "3a-broadcast, counter.py, false",
    "4-g-counter, gossip.py, true"
  })
  void hashCoversTheFilesThatAProgramMayUse(String part, String saved, boolean changes)
      throws IOException {
    write(ProjectFile.NAME, "1.go=echo\n2.go=ids\n3.bin=gossip.py\n4.bin=counter.py");
    write("gossip.py", "");
    write("counter.py", "import gossip");
    String before = hashOf(part);

    write(saved, "import gossip # edited");

    assertThat(!hashOf(part).equals(before)).isEqualTo(changes);
  }

  @Test
  void productOfABuildIsNoChange() throws IOException {
    write(ProjectFile.NAME, "build=cc -o node node.c\nbin=./node");
    String before = hashOf("1-echo");

    write("node", "machine code");

    assertThat(hashOf("1-echo")).isEqualTo(before);
  }
}
