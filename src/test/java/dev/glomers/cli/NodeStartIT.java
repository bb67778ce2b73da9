package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.ArchitectureTest;
import dev.glomers.Main;
import dev.glomers.node.StdioNode;
import dev.glomers.support.index.ClassIndex;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which classes a built-in node loads until it has answered its first request. */
@DisabledIf(Shell.NATIVE)
class NodeStartIT {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1-echo       | \"type\":\"echo\",\"echo\":[1.5]",
        "3d-broadcast | \"type\":\"broadcast\",\"message\":1",
        "6c-txn       | \"type\":\"txn\",\"txn\":[[\"w\",1,2]]"
      })
  void builtInNodeLoadsNoTesterAndCreatesNoMapper(String part, String request) throws Exception {
    List<String> classes = classesLoadedBy(request, Shell.GLOMERS, "node", part);

    assertLoadedANodeAndNoTester(classes);
    assertThat(classes).contains("dev.glomers.protocol.RecordReader");
    // The container loads the type of each bean, whether or not it creates the bean.
    assertThat(classes)
        .filteredOn(name -> name.startsWith("com.fasterxml.jackson.databind."))
        .isSubsetOf("com.fasterxml.jackson.databind.ObjectMapper");
  }

  /** A property that has no default makes the node look up all properties in the class index. */
  @Test
  void nodeThatReadsTheClassIndexLoadsNoTester() throws Exception {
    String launcher = Path.of("target/nodes/1-echo").toAbsolutePath().toString();
    List<String> classes =
        classesLoadedBy(
            "\"type\":\"echo\",\"echo\":1", launcher, "-Dglomers.data-dir=" + directory);

    assertThat(classes).contains(ClassIndex.class.getName());
    assertLoadedANodeAndNoTester(classes);
  }

  private static void assertLoadedANodeAndNoTester(List<String> classes) {
    assertThat(classes).contains(Main.class.getName(), StdioNode.class.getName());
    for (String testerPackage : ArchitectureTest.WORKBENCH) {
      assertThat(classes)
          .filteredOn(name -> name.startsWith("dev.glomers." + testerPackage + "."))
          .isEmpty();
    }
  }

  /** Starts a node, sends it init and a request, and returns the names of its loaded classes. */
  private List<String> classesLoadedBy(String request, String... commandLine) throws Exception {
    Path log = directory.resolve("classes.log");
    ProcessBuilder command = new ProcessBuilder(commandLine);
    // From JDK 25 on, the JVM maps and lists all classes of its archive, including those that only
    // commands use.
    command
        .environment()
        .put("_JAVA_OPTIONS", "-Xshare:off -Xlog:class+load:file=" + log + ":none");
    try (NodeProcess node = new NodeProcess(command)) {
      assertThat(node.call(request)).last().matches(reply -> !"error".equals(reply.type()));
    }
    return Files.readAllLines(log).stream().map(line -> line.split(" ", 2)[0]).toList();
  }
}
