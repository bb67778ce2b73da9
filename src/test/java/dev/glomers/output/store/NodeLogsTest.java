package dev.glomers.output.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeLogsTest {
  private static final int MAX_BYTES = 20;

  @TempDir Path directory;

  private final List<Path> failedPaths = new ArrayList<>();

  @Test
  void logGrowsWhileTheNodeRunsAndSpansItsIncarnations() throws IOException {
    try (NodeLogs logs = newLogs()) {
      writeStderr(logs, "n0", "first\n");
      assertThat(Files.readString(directory.resolve("n0.log"))).isEqualTo("first\n");
      writeStderr(logs, "n0", "no newline");
    }
    assertThat(Files.readString(directory.resolve("n0.log"))).isEqualTo("first\nno newline");
  }

  @Test
  void logOfAFloodingNodeEndsWithANote() throws IOException {
    try (NodeLogs logs = newLogs()) {
      writeStderr(logs, "n0", "x".repeat(30));
      writeStderr(logs, "n0", "more");
    }
    assertThat(Files.readAllLines(directory.resolve("n0.log")))
        .containsExactly("x".repeat(20), "glomers: the log is cut off here, after 20 bytes");
  }

  @Test
  void anyNodeNameGetsItsOwnFileInsideTheDirectory() throws IOException {
    try (NodeLogs logs = newLogs()) {
      for (String node : List.of("db-1.local", "../up", "/abs", "n1", "N1", "y".repeat(300))) {
        writeStderr(logs, node, "text");
      }
    }
    assertThat(directory.toFile().list())
        .containsOnly(
            "db-1.local.log",
            "..%2Fup.log",
            "%2Fabs.log",
            "n1.log",
            "N1~2.log",
            "y".repeat(200) + ".log");
  }

  @Test
  void unwritableLogIsReportedOnce() throws IOException {
    Path blocked = Files.createDirectory(directory.resolve("n0.log"));
    try (NodeLogs logs = newLogs()) {
      writeStderr(logs, "n0", "first");
      writeStderr(logs, "n0", "second");
    }
    assertThat(failedPaths).containsExactly(blocked);
  }

  private NodeLogs newLogs() {
    return new NodeLogs(directory, MAX_BYTES, (path, failure) -> failedPaths.add(path));
  }

  /** Plays one incarnation of a node, and checks that the reader still gets all of its stderr. */
  private static void writeStderr(NodeLogs logs, String node, String text) throws IOException {
    try (InputStream stderr = logs.tee(node, new ByteArrayInputStream(text.getBytes(UTF_8)))) {
      assertThat(stderr.readAllBytes()).asString(UTF_8).isEqualTo(text);
    }
  }
}
