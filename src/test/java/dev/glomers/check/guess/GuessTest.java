package dev.glomers.check.guess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.session.WorkloadDetector.Reactions;
import dev.glomers.session.course.Course;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.session.project.Starter;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the search for programs, and the candidates that their paths give to the parts. */
class GuessTest {
  private static final String GO_MAIN = "package main\n\nfunc main() {}\n";

  @TempDir Path root;

  private Path write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    return Files.writeString(root.resolve(path), text);
  }

  private Guess open() throws IOException {
    List<Part> course =
        Course.lessons().stream().map(lesson -> Parts.find().get(lesson.number())).toList();
    Prober prober =
        (program, parts) -> {
          String text = Files.readString(program.path());
          return new Reactions(
              parts.stream().filter(part -> text.contains("answers:" + part)).toList(), List.of());
        };
    return new Guess(
        root, course, course, prober, (directory, script) -> DryRun.Result.SAFE, notice -> {});
  }

  private String describe(UserProgram program) {
    Path path = root.relativize(program.path().toAbsolutePath().normalize());
    return (program.option() + " " + path + " " + Objects.toString(program.binary(), "")).strip();
  }

  private List<String> nodes() throws IOException {
    return ProgramSearch.run(root).nodes().stream().map(this::describe).toList();
  }

  private void writeNode(String path) throws IOException {
    write(path, "#!/usr/bin/env python3\nserve(sys.stdin) # in_reply_to")
        .toFile()
        .setExecutable(true);
  }

  @Test
  void scriptThatIsNamedForAPartCountsWithoutItsExecutableBit() throws IOException {
    String script = "#!/usr/bin/env python3\n# stdin in_reply_to\n";
    write("broadcast-3a.py", script);
    write("broadcast.py", script);
    write("broadcast_multi.py", script);
    write("broadcast-3c-old.py", script);
    write("broadcast-3c.py", script + "import broadcast_multi").toFile().setExecutable(true);

    assertThat(nodes()).containsExactlyInAnyOrder("--bin broadcast-3a.py", "--bin broadcast-3c.py");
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      java | class Pump { void main() {} }        | static void main(String[] a) { new Pump().main(); } | Run
      java | class Pump { void main() {} }        | void main() { new Thread(new Pump()::main); }       | Run
      kt   | class Pump { fun main() {} }         | fun main() = Pump().main()                          | Run
      java | class Pump { void main() {} }        | void main() { Pump.log(); }                         | Pump Run
      java | class Pump { void main() {} }        | class Helper {} // see Pump.main()                  | Pump
      java | class Pump { static void main() {} } | void main() { Pump.main(); }                        | Pump Run
      """)
  void instanceMainIsAProgramUnlessAnotherFileCallsIt(
      String extension, String pump, String run, String programs) throws IOException {
    write("pom.xml", "");
    write("src/main/java/Pump." + extension, pump + " // in_reply_to");
    write("src/main/java/Run." + extension, run + " // in_reply_to");

    assertThat(ProgramSearch.run(root).nodes())
        .map(node -> node.shortName().replace("." + extension, ""))
        .containsExactlyInAnyOrder(programs.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      main.py  | from net import serve   | net/__init__.py     | from .loop import serve   | net/loop.py
      main.py  | import src.net          | src/net/__init__.py | from . import loop        | src/net/loop.py
      main     | import net              | net.py              | import loop               | loop.py
      main.js  | require("./net")        | net/index.js        | require("./loop")         | net/loop.js
      main.mjs | import n from "./n.js"  | n.js                | export * from "./loop.js" | loop.js
      main     | require_relative "net"  | net.rb              | require "net/loop"        | net/loop.rb
      """)
  void scriptIsANodeIfItImportsTheProtocolThroughAPackage(
      String script, String ofScript, String entry, String ofEntry, String protocol)
      throws IOException {
    write(script, "#!/usr/bin/env interpreter\n" + ofScript).toFile().setExecutable(true);
    write(entry, ofEntry);
    write(protocol, "in_reply_to");

    assertThat(nodes()).containsExactly("--bin " + script);
  }

  @Test
  void nodeInAnotherLanguageGetsTheLinesToWrite() throws IOException {
    write("src/node.cpp", "reply[\"in_reply_to\"] = id;");

    assertThatThrownBy(this::open).hasMessageContainingAll("src/node.cpp", "build=", "bin=");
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
  void partThatBorrowsAProgramKeepsItsOwnArguments() throws IOException {
    write(ProjectFile.NAME, "3a.go=node\n3e.args=--batch");

    ProgramSettings of3e = open().programOf(Parts.find().get("3e")).orElseThrow();

    assertThat(of3e.program().orElseThrow().name()).endsWith("node --batch");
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

    assertThat(open().rivalsOf(part, isSolved))
        .map(rival -> rival.program().orElseThrow().shortName().replace("broadcast-", ""))
        .containsExactly(rivals.isEmpty() ? new String[0] : rivals.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({
    "'', 1, echo.py",
    "'', 2, one.py",
    "'', 3a, broadcast.py|broadcast-old.py",
    "'', 3b, broadcast.py|broadcast-old.py",
    "'', 4, two.py",
    "'', 5a, ''",
    "3a.bin=./broadcast-old.py, 3b, broadcast-old.py"
  })
  void candidatesComeFromKeysPathsProbesAndSources(String keys, String number, String expected)
      throws IOException {
    for (String name : List.of("echo.py", "broadcast.py", "broadcast-old.py", "one.py", "two.py")) {
      writeNode(name);
    }
    Files.writeString(root.resolve("one.py"), " answers:2-unique-ids", StandardOpenOption.APPEND);
    Files.writeString(root.resolve("two.py"), " 'delta'", StandardOpenOption.APPEND);
    if (!keys.isEmpty()) {
      write(ProjectFile.NAME, keys);
    }

    Guess guess = open();
    Part part = Parts.find().get(number);

    assertThat(
            Stream.concat(
                guess.programOf(part).stream(),
                guess.rivalsOf(part, /* isSolved= */ true).stream()))
        .map(each -> each.program().orElseThrow().shortName())
        .containsExactly(expected.isEmpty() ? new String[0] : expected.split("[|]", -1));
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

    assertThat(open().describeUnusedPrograms(Parts.find().get("2")))
        .hasSizeLessThan(40)
        .contains("  and more");
  }
}
