package dev.glomers.check.guess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.session.project.ProjectFiles;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts real scripts, and tests that they change only the copy of their project. */
class DryRunTest {
  /** Answers {@code init}, and then waits for the end of the test. */
  private static final String SERVE =
      """
      read -r line
      id=$(echo "$line" | sed 's/.*"msg_id":\\([0-9]*\\).*/\\1/')
      echo '{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":'$id'}}'
      cat >/dev/null
      """;

  @TempDir Path parent;

  @ParameterizedTest
  @CsvSource({
    "cp .templates/node.md main.py, false, true, ''",
    "rm .templates/node.md, false, true, ''",
    "touch new.py, false, true, ''",
    "touch ../new.py, false, true, ''",
    "echo >main.py; echo \"Error in $0\" >&2; exit 1, false, false, Error in script",
    "touch trace.txt; exit 1, true, false, ''",
    "touch debug.log, true, false, ''",
    "echo >main.py; SERVE, true, false, ''",
    "test ! -d .templates || touch new.py, false, true, ''",
    "test ! -d .templates || exec touch new.py; SERVE, true, false, ''"
  })
  void resultSaysWhatTheScriptHasDoneInTheCopy(
      String commands, boolean isSafe, boolean isTool, String stderr) throws IOException {
    Path root = Files.createDirectory(parent.resolve("project"));
    Path source = Files.writeString(root.resolve("main.py"), "mine");
    Path template = Files.createDirectory(root.resolve(".templates")).resolve("node.md");
    Files.writeString(template, "skeleton");
    Path script =
        Files.writeString(
            root.resolve("script"),
            "#!/bin/sh\nset -e\ncd \"$(dirname \"$0\")\"\n" + commands.replace("SERVE", SERVE));
    script.toFile().setExecutable(true);
    UserProgram program = new UserProgram(script, UserProgram.Kind.FILE, null, List.of());

    DryRun.Result result = DryRun.run(root, program);

    assertThat(List.of(result.isSafe(), result.isTool())).containsExactly(isSafe, isTool);
    assertThat(result.exit()).contains(stderr);
    assertThat(source).hasContent("mine");
    assertThat(ProjectFiles.inputs(List.of(parent)).files())
        .containsExactlyInAnyOrder(source, template, script);
  }
}
