package dev.glomers.session.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.guest.process.StderrFilter;
import dev.glomers.part.OfficialTest;
import dev.glomers.session.TestRunner;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RealProcessesTest {
  @Test
  void eachClusterHasItsOwnWorkingAndTemporaryDirectory(@TempDir Path directory)
      throws IOException {
    Path log = directory.resolve("log");
    List<String> arguments = List.of("-c", "[ . -ef \"$TMPDIR\" ] && pwd >>\"$0\"", log.toString());
    UserProgram program =
        new UserProgram(Path.of("/bin/sh"), UserProgram.Kind.FILE, null, arguments);
    OfficialTest test = OfficialTest.of("echo").nodeCount(1).build();

    try (RealProcesses nodes = RealProcesses.build(program)) {
      TestRunner runner = nodes.runner(UnaryOperator.identity(), StderrFilter.NONE);
      runner.run(test, 1, Trace.NONE);
      runner.run(test, 1, Trace.NONE);
    }

    assertThat(Files.readAllLines(log))
        .hasSize(2)
        .doesNotHaveDuplicates()
        .allSatisfy(used -> assertThat(Path.of(used)).doesNotExist());
  }
}
