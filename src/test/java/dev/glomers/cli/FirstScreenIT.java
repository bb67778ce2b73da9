package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.GoNodes;
import dev.glomers.session.project.Starter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a starter's first task and its whole explanation fit a terminal of 80 by 24. */
@Tag("long")
class FirstScreenIT extends LauncherFixture {
  private static final int ROWS_ABOVE_PROMPT = 23;

  private Path write(Starter starter) throws Exception {
    Path project = workDirectory.resolve("nodes");
    starter.writeTo(project);
    return project;
  }

  private void assertFirstCheckFits(Path project, String program) throws Exception {
    String script = "cd \"$0\" && COLUMNS=80 LINES=24 \"$1\" check 2>&1";
    String repository = "-Dmaven.repo.local=" + System.getProperty("build.repository");
    List<String> lines =
        new Shell(workDirectory, Map.of("MAVEN_ARGS", repository))
            .run("", "sh", "-c", script, project.toString(), Shell.GLOMERS)
            .out()
            .lines()
            .toList();

    List<String> screen =
        lines.subList(Math.max(0, lines.size() - ROWS_ABOVE_PROMPT), lines.size());
    assertThat(String.join("\n", screen))
        .containsSubsequence("Part 1: Echo", program, "wrong-echo: ", "→ n0 echo", "for a hint:");
  }

  @Test
  void quarkus() throws Exception {
    assertFirstCheckFits(write(Starter.QUARKUS), "src/main/java/org/acme/EchoNode.java");
  }

  @Test
  void plainJava() throws Exception {
    assertFirstCheckFits(write(Starter.JAVA), "src/main/java/glomers/Echo.java");
  }

  @Test
  @Requires(Tool.PYTHON)
  void python() throws Exception {
    assertFirstCheckFits(write(Starter.PYTHON), "echo.py");
  }

  @Test
  @Requires(Tool.GO)
  void go() throws Exception {
    Path project = write(Starter.GO);
    GoNodes.useStandInLibrary(project);

    assertFirstCheckFits(project, "cmd/echo");
  }
}
