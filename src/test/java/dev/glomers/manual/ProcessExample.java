package dev.glomers.manual;

import dev.glomers.guest.process.NodeDirectories;
import dev.glomers.guest.process.ProcessLanguage;
import dev.glomers.guest.process.ProcessPlatform;
import dev.glomers.history.Anomaly;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Simulation;
import dev.glomers.workload.evidence.ProtocolViolation.Exited;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns an example that describes what a process does into a shell script, and tests that script as
 * the only node of a cluster.
 */
final class ProcessExample {
  private static final String INIT_OK =
      "{\"src\":\"n0\",\"dest\":\"c0\",\"body\":{\"type\":\"init_ok\",\"in_reply_to\":1}}";

  /** The exit status with which a script ends the run after the example's last line. */
  private static final int END_OF_EXAMPLE = 99;

  private ProcessExample() {}

  static List<Anomaly> run(String workload, List<String> lines) throws IOException {
    List<String> script = new ArrayList<>(lines.stream().map(ProcessExample::toShell).toList());
    // The next request shows that the tester has handled all earlier output. Without the exit, the
    // run would last until that request timed out.
    script.add("read -r request; exit " + END_OF_EXAMPLE);
    OfficialTest test = OfficialTest.of(workload).nodeCount(1).rate(100).timeLimit(60).build();
    List<String> arguments = List.of("-c", String.join("\n", script));
    try (ProcessPlatform platform =
        new ProcessPlatform(
            Path.of("/bin/sh"), arguments, NodeDirectories.PRIVATE, false, ProcessLanguage.NONE)) {
      return Simulation.of(test, platform).run(1).anomalies().stream()
          .filter(anomaly -> !isEndOfExample(anomaly))
          .toList();
    }
  }

  private static boolean isEndOfExample(Anomaly anomaly) {
    return anomaly.evidence() instanceof Exited exited && exited.exitStatus() == END_OF_EXAMPLE;
  }

  private static String toShell(String line) {
    String[] words = line.split(" ", 3);
    String object = words[2];
    return switch (words[1]) {
      case "receives" -> "read -r request";
      case "writes" -> "echo '" + object + "'";
      case "replies" -> "read -r request; echo '" + INIT_OK + "'";
      case "exits" -> "exit " + object.substring("with status ".length());
      case "closes" -> "exec cat >/dev/null"; // This closes the pipe, and keeps reading stdin.
      default -> throw new IllegalArgumentException("unknown step of a process: " + line);
    };
  }
}
