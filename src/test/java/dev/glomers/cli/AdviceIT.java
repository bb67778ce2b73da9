package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice of messages as a user does, by pasting their commands and lines. */
@Requires(Tool.NODE)
class AdviceIT {
  private static final String SHORT = " -Dglomers.part.time-limit=1 ";

  /** An echo node whose argument selects its behavior, so advice must not lose that argument. */
  private static final String NODE =
      """
      const mode = process.argv[2].split(" ")[1];
      require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
        const { src, dest, body } = JSON.parse(line);
        const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, echo: body.echo };
        const receiver = mode === "wrong" && body.type === "echo" ? "n7" : src;
        console.log(JSON.stringify({ src: dest, dest: receiver, body: reply }));
      });
      """;

  @TempDir Path directory;
  private Path project;

  @BeforeEach
  void createProject() throws IOException {
    project = directory.resolve("project");
    Files.writeString(
        Files.createDirectories(project.resolve("out")).resolve("Bo's node.js"), NODE);
  }

  /** Runs a script in the project, in a terminal that is too narrow for a long command. */
  private String run(int expectedStatus, String script) throws Exception {
    String path = Path.of(Shell.GLOMERS).getParent() + ":" + System.getenv("PATH");
    Map<String, String> variables = new HashMap<>(Shell.SHORT_LIVED_JVMS);
    variables.putAll(Map.of("PATH", path, "COLUMNS", "60"));
    Shell shell = new Shell(directory, variables);
    Shell.Result result = shell.run("", "sh", "-ec", "exec 2>&1; cd project; " + script);
    assertThat(result.status()).as("%s%n%s", script, result.out()).isEqualTo(expectedStatus);
    return result.out();
  }

  /** Returns the command after a label, with its continuation lines. */
  private static String commandAfter(String label, String output) {
    Matcher command = Pattern.compile(label + "\\s+((?:.*\\\\\n)*.*)").matcher(output);
    assertThat(command.find()).as(output).isTrue();
    return command.group(1);
  }

  @Test
  void commandsKeepTheProgramItsArgumentsAndTheProperties() throws Exception {
    String check = "glomers check 1 --search 1s -Dglomers.part.node-count=2" + SHORT;
    String refusal = run(2, check + "--bin out/*.js -- 'be wrong'");

    String failure = run(1, check + commandAfter("command:", refusal));

    assertThat(commandAfter("for a hint:", failure)).contains("--search 1s");
    assertThat(run(1, commandAfter("for a hint:", failure)))
        .contains("Hint 1 of", "wrote to n7", "node_ids in this test: [n0, n1]");
  }

  @Test
  void optionsForAnInterpreterLetItFindItsScript() throws Exception {
    Files.writeString(project.resolve("echo.js"), NODE);

    String refusal = run(2, "glomers test 1 --bin 'node echo.js' -- 'be right'");

    run(0, "glomers test 1" + SHORT + commandAfter("command:", refusal));
  }

  @Test
  void linesForAScriptWithoutAnInterpreterWorkFromAnyDirectory() throws Exception {
    Path file = project.resolve("glomers.properties");
    String bin = "bin=out/Bo's node.js\n";
    Files.writeString(file, bin + "1.args='be right'\n");

    String refusal = run(2, "cd out; glomers check 1");
    assertThat(InProcess.unwrapped(refusal)).contains("#!", "replace your setting of 1.args with:");
    Files.writeString(file, bin + refusal.substring(refusal.lastIndexOf("\n\n")));

    assertThat(run(0, "glomers check 1" + SHORT)).contains("1-echo passed");
  }

  @Test
  void chmodMakesAScriptExecutable() throws Exception {
    Path script = Files.writeString(project.resolve("my node"), "#!/usr/bin/env node\n" + NODE);

    String refusal = run(2, "glomers test 1 --bin 'my node'");
    run(0, commandAfter("not executable: run", InProcess.unwrapped(refusal)));

    assertThat(script).isExecutable();
  }
}
