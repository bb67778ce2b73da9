package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a built-in node answers its first request without Jackson's data binding. */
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
  void builtInNodeCreatesNoMapper(String part, String request) throws Exception {
    Path log = directory.resolve("classes.log");
    ProcessBuilder command = new ProcessBuilder(Shell.GLOMERS, "node", part);
    // From JDK 25 on, a node loads all classes of its archive, including those that only commands
    // use.
    command
        .environment()
        .put("_JAVA_OPTIONS", "-Xshare:off -Xlog:class+load:file=" + log + ":none");
    try (NodeProcess node = new NodeProcess(command)) {
      assertThat(node.call(request)).last().matches(reply -> !"error".equals(reply.type()));
    }
    List<String> classes =
        Files.readAllLines(log).stream().map(line -> line.split(" ", 2)[0]).toList();
    assertThat(classes).contains("dev.glomers.protocol.RecordReader");
    // The container loads the type of each bean, whether or not it creates the bean.
    assertThat(classes)
        .filteredOn(name -> name.startsWith("com.fasterxml.jackson.databind."))
        .isSubsetOf("com.fasterxml.jackson.databind.ObjectMapper");
  }
}
