package dev.glomers.session.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.session.course.Course;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    return ProjectFile.read(root);
  }

  @Test
  void cacheThatPythonWritesDuringATestIsNoInput() throws IOException {
    Path script = Files.writeString(root.resolve("node.py"), "");
    Files.writeString(Files.createDirectory(root.resolve("__pycache__")).resolve("node.pyc"), "");

    assertThat(ProjectFiles.inputs(List.of(root)).files()).containsExactly(script);
  }

  private Project open() throws IOException {
    Discovery.Prober prober =
        new Discovery.Prober() {
          @Override
          public Optional<Discovery.Probe> probe(UserProgram program, List<String> challenges) {
            return Optional.of(Discovery.Probe.NOTHING);
          }

          @Override
          public TrialResult tryInCopy(UserProgram script) {
            return TrialResult.SAFE;
          }
        };
    return new Project(root, "1", prober, notice -> {});
  }

  private String describe(UserProgram program) {
    Path path = root.relativize(program.path().toAbsolutePath().normalize());
    return (program.option() + " " + path + " " + Objects.toString(program.binary(), "")).strip();
  }

  private List<String> nodes() throws IOException {
    return ProgramSearch.run(root).nodes().stream().map(this::describe).toList();
  }

  private void writeNode(String path) throws IOException {
    write(path, "#!/usr/bin/env python3\n# stdin in_reply_to").toFile().setExecutable(true);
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
  @CsvSource({
    "1.bin=python3 echo.py, Put the arguments into 1.args",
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

  @Test
  void finderListsJvmNodesButNoToolsOrTests() throws IOException {
    String main = "public static void main(String[] args) { new Server(); }";
    write("pom.xml", "");
    write("library/src/main/java/Server.java", "class Server { Reply reply; }");
    write("library/src/main/java/Reply.java", "record Reply(int inReplyTo) {}");
    write("echo/src/main/java/EchoNode.java", main);
    write("kafka/src/main/kotlin/App.kt", "suspend fun main() = Server()");
    write("tools/src/main/java/PurgeLogs.java", main);
    write("echo/src/test/java/EchoNodeTest.java", main + "echo_ok\"");

    ProgramSearch search = ProgramSearch.run(root);

    assertThat(search.nodes())
        .extracting(UserProgram::shortName)
        .containsExactly("EchoNode.java", "App.kt");
    assertThat(search.tools()).extracting(UserProgram::shortName).containsExactly("PurgeLogs.java");
  }

  @Test
  void nodeInAnotherLanguageGetsTheLinesToWrite() throws IOException {
    write("src/node.cpp", "reply[\"in_reply_to\"] = id;");

    assertThatThrownBy(this::open).hasMessageContainingAll("src/node.cpp", "build=", "bin=");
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
  void resourcesTestsAndStrayGoFilesAreNoNodes() throws IOException {
    write("pom.xml", "");
    write("src/main/java/Node.java", "void main() { int inReplyTo; }");
    write("echo.go", GO_MAIN + "// in_reply_to");
    write("src/test/go/main.go", GO_MAIN + "// in_reply_to");
    Starter.GO.writeTo(root.resolve("src/main/resources/starter"));

    ProgramSearch search = ProgramSearch.run(root);

    assertThat(search.nodes()).extracting(UserProgram::shortName).containsExactly("Node.java");
    assertThat(search.tools()).extracting(this::describe).containsExactly("--go echo.go");
  }

  @Test
  void goFileThatLacksItsModuleIsANodeOnlyIfItIsAloneOrNamedForAChallenge() throws IOException {
    String node = GO_MAIN + "import \"github.com/jepsen-io/maelstrom/demo/go\"";
    write("notes/start.go", node);
    assertThat(nodes()).containsExactly("--go notes/start.go");

    write("echo/go.mod", "module echo");
    write("echo/main.go", node);
    write("kafka/main.go", node);
    write("plain/main.go", GO_MAIN + "// in_reply_to");
    assertThat(nodes()).containsExactly("--go echo", "--go kafka/main.go", "--go plain/main.go");
  }

  @Test
  @Requires(Tool.RUST)
  void rustBinaryGetsNoCreditForCodeThatItCannotUse() throws IOException {
    write("Cargo.toml", "[package]\nname = \"nodes\"\nversion = \"0.1.0\"\nedition = \"2021\"");
    write("src/lib.rs", "pub struct Body { in_reply_to: u64 }");
    write("src/main.rs", "fn main() { println!(\"Hello, world!\"); }");
    write("src/bin/echo.rs", "enum Payload { EchoOk }");
    write("src/bin/version.rs", "fn main() { println!(\"{}\", nodes::VERSION); }");
    assertThat(nodes()).containsExactly("--cargo  echo");

    write("src/lib.rs", "pub enum Payload { TopologyOk }");
    write("src/bin/version.rs", "use std::env;\nfn main() { std::process::exit(env::args()); }");
    write("src/bin/gossip.rs", "fn main() { nodes::run() }");
    assertThat(nodes()).containsExactlyInAnyOrder("--cargo  echo", "--cargo  gossip");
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
  void finderListsNodesButNoToolsOrDemos() throws IOException {
    write("go.mod", "module example.org/nodes");
    write("cmd/echo/main.go", GO_MAIN + "import (\n\tlib \"example.org/nodes/library\"\n)");
    write("cmd/counter/main.go", GO_MAIN + "import \"library\" // status_ok");
    write("cmd/seed/main.go", GO_MAIN + "import \"example.org/nodes/library\" // txnOK");
    write("cmd/purge-logs/main.go", GO_MAIN + "import \"example.org/nodes/library\"");
    write("loose/one.go", GO_MAIN + "\"echo_ok\"");
    write("loose/two.go", GO_MAIN + "import \"github.com/jepsen-io/maelstrom/demo/go\"");
    write("library/node.go", "package library\n// in_reply_to");
    write("maelstrom/demo/go/main.go", GO_MAIN + "echo_ok");
    write("maelstrom/doc/protocol.md", "");
    write("node.py", "#!/home/josh/bin/python3\n'echo_ok'").toFile().setExecutable(true);
    write("deploy.py", "#!/usr/bin/env python3\n").toFile().setExecutable(true);
    write("test.sh", "#!/bin/bash\ngrep 'echo_ok'").toFile().setExecutable(true);

    assertThat(ProgramSearch.run(root).nodes())
        .extracting(this::describe)
        .containsExactly(
            "--go cmd/echo", "--go loose/one.go", "--go loose/two.go", "--bin node.py");
  }

  @ParameterizedTest
  @ValueSource(strings = {"doc/protocol.md", "lib/maelstrom.jar", "maelstrom"})
  void demosOfAMaelstromInTheRootAreNoNodes(String fileOfMaelstrom) throws IOException {
    write(fileOfMaelstrom, "");
    writeNode("demo/python/echo.py");
    writeNode("mine/main.py");

    assertThat(nodes()).containsExactly("--bin mine/main.py");
  }

  @Test
  void nestedRepositoryCountsOnlyInADirectoryWithoutAProjectOfItsOwn() throws IOException {
    write("friend/.git/HEAD", "");
    writeNode("friend/echo.py");
    assertThat(nodes()).containsExactly("--bin friend/echo.py");

    writeNode("main.py");
    assertThat(nodes()).containsExactly("--bin main.py");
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
  void partThatBorrowsAProgramKeepsItsOwnArguments() throws IOException {
    write(ProjectFile.NAME, "3a.go=node\n3e.args=--batch");

    ProgramSettings of3e = open().programOf(Parts.find().get("3e")).orElseThrow();

    assertThat(of3e.program().orElseThrow().name()).endsWith("node --batch");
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

  @ParameterizedTest
  @CsvSource({
    "3a 3b 3e new, 3b, false, ''",
    "3a 3b 3e new, 3c, true, new",
    "3a 3b 3e new, 3c, false, 3e new",
    "3a 3a-old 3b, 3a, true, 3a-old",
    "3a 3a-old 3b, 3c, false, ''",
    "3a multi multi-retry, 3c, true, multi-retry",
    "main 3e 3e-old, 3a, false, ''"
  })
  void rivalsAreTheProgramsWhosePathsFitThePartAsWell(
      String suffixes, String number, boolean isSolved, String rivals) throws IOException {
    for (String suffix : suffixes.split(" ", -1)) {
      writeNode("broadcast-" + suffix);
    }
    Part part = Parts.find().get(number);

    assertThat(open().rivalsOf(Course.lessonOf(part).orElseThrow(), isSolved))
        .map(rival -> rival.program().orElseThrow().shortName().replace("broadcast-", ""))
        .containsExactly(rivals.isEmpty() ? new String[0] : rivals.split(" ", -1));
  }

  @Test
  void programThatOnlyCallsTheCodeOfAChallengeIsANode() throws IOException {
    write("go.mod", "module example.org/nodes");
    write("app/multi/main.go", GO_MAIN + "import \"example.org/nodes/gossip\"");
    write("app/migrate/main.go", GO_MAIN + "import \"example.org/nodes/gossip\"" + "\n".repeat(40));
    write("gossip/node.go", "package gossip // \"topology\" in_reply_to");
    write("lib/handlers.py", "'echo_ok'");
    write("main.py", "#!/usr/bin/env python3\nfrom lib.handlers import serve")
        .toFile()
        .setExecutable(true);
    write("deploy.py", "#!/usr/bin/env python3\n# handlers").toFile().setExecutable(true);
    writeNode("test_main.py");
    writeNode("test.py");

    assertThat(nodes()).containsExactly("--go app/multi", "--bin main.py");
  }

  @Test
  void libraryBesideAScriptHidesAnotherOfItsName() throws IOException {
    write("node/util.py", "'echo_ok'");
    write("deploy/util.py", "");
    for (String script : List.of("node/main.py", "deploy/main.py")) {
      write(script, "#!/usr/bin/env python3\nimport util").toFile().setExecutable(true);
    }

    assertThat(nodes()).containsExactly("--bin node/main.py");
  }

  @Test
  void listOfUnusedProgramsHasABound() throws IOException {
    writeNode("echo.py");
    for (int i = 0; i < 100; i++) {
      write("job" + i, "#!/usr/bin/env python3").toFile().setExecutable(true);
    }

    assertThat(open().describeUnusedPrograms("2")).hasSizeLessThan(40).contains("  and more");
  }
}
