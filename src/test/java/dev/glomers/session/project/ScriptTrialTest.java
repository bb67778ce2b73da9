package dev.glomers.session.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts real scripts, and tests that they change only the copy of their project. */
class ScriptTrialTest {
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
    "cat README.md >main.py, TOOL",
    "rm README.md, TOOL",
    "touch new.py, TOOL",
    "touch ../new.py, TOOL",
    "cat README.md >main.py; exit 1, UNSAFE",
    "touch trace.txt; exit 1, SAFE",
    "touch debug.log, SAFE",
    "cat README.md >main.py; SERVE, SAFE"
  })
  void resultSaysWhatTheScriptHasDoneInTheCopy(String commands, ScriptTrial.Result expected)
      throws IOException {
    Path root = Files.createDirectory(parent.resolve("project"));
    Path source = Files.writeString(root.resolve("main.py"), "mine");
    Path readme = Files.writeString(root.resolve("README.md"), "notes");
    Path script =
        Files.writeString(
            root.resolve("script"),
            "#!/bin/sh\nset -e\ncd \"$(dirname \"$0\")\"\n" + commands.replace("SERVE", SERVE));
    script.toFile().setExecutable(true);
    UserProgram program = new UserProgram(script, UserProgram.Kind.FILE, null, List.of());

    assertThat(ScriptTrial.run(root, program)).isEqualTo(expected);
    assertThat(source).hasContent("mine");
    assertThat(ProjectFiles.inputs(List.of(parent)).files())
        .containsExactlyInAnyOrder(source, readme, script);
  }
}
