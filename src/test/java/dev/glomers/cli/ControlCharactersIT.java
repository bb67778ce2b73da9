package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.cli.Shell.Result;
import dev.glomers.guest.EchoProgram;
import dev.glomers.guest.EchoProgram.Behavior;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a terminal escape sequence from a node or a file is printed as harmless text, on both
 * stdout and stderr.
 */
@Tag("long")
class ControlCharactersIT {
  private static final String ESC = "\033";

  /** The sequence that clears the screen, in the escaped form that both JSON and our output use. */
  private static final String CLEAR = "\\u001b[2J";

  private static final String SWEEP_LINE =
      """
      {"test":"1-echo, CLEAR@|blink x|@","seed":1,"official":false,"operations":1,\
      "server_messages":0,"faults":{"CLEAR: started":1},"anomalies":[{"kind":"lost",\
      "words":"CLEAR"}],"log":["CLEAR"],"unchecked":["CLEAR"],\
      "replay":"glomers simulate 1-echo --solution CLEAR --seed 1"}
      """
          .replace("CLEAR", CLEAR);

  @TempDir Path directory;

  private Result glomers(Map<String, String> variables, String input, List<String> arguments)
      throws Exception {
    List<String> command = new ArrayList<>(arguments);
    command.add(0, Shell.GLOMERS);
    return new Shell(directory, variables).run(input, command.toArray(String[]::new));
  }

  @Test
  void sequenceIsEscapedInANodesErrorReplyAndRemovedFromItsStderr() throws Exception {
    String test = "test -w echo --node-count 1 --time-limit 1 --shrink 0s --log-stderr --bin";
    List<String> arguments = new ArrayList<>(List.of(test.split(" ")));
    arguments.addAll(List.of(EchoProgram.program().toString(), "--"));
    arguments.addAll(EchoProgram.arguments(Behavior.WRITES_ESCAPE_SEQUENCES));
    Result result = glomers(Map.of(), "", arguments);
    assertThat(result.out()).contains("error " + CLEAR).doesNotContain(ESC);
    assertThat(result.err()).contains("log \\u0007").doesNotContain(ESC, CLEAR);
  }

  @Test
  void controlCharactersInAMergedSweepLineAreEscaped() throws Exception {
    Result result = glomers(Map.of(), SWEEP_LINE, List.of("merge", "-"));
    assertThat(result.status()).as(result.err()).isOne();
    assertThat(result.out() + result.err()).contains(CLEAR).doesNotContain(ESC);
  }

  @Test
  void controlCharactersInASavedFailureAreEscaped() throws Exception {
    String saved = "{\"part\":\"1-echo\",\"seed\":1,\"options\":{},\"anomaly\":\"" + CLEAR + "\"}";
    Files.writeString(directory.resolve("failure.json"), saved);
    Result result = glomers(Map.of(), "", List.of("simulate", "--replay", "failure.json"));
    assertThat(result.err()).contains(CLEAR).doesNotContain(ESC);
  }

  @Test
  void controlCharactersInTheLogOfOurOwnNodeAreEscaped() throws Exception {
    String message = "{\"src\":\"c" + CLEAR + "\",\"dest\":\"n0\",\"body\":{\"type\":\"echo\"}}\n";
    Result result = glomers(Map.of(), message, List.of("node", "1"));
    assertThat(result.err()).contains(CLEAR).doesNotContain(ESC);
  }

  @Test
  void coloredOutputContainsOnlyOurOwnEscapeSequences() throws Exception {
    Map<String, String> forceColors = Map.of("CLICOLOR_FORCE", "1");
    assertThat(glomers(forceColors, SWEEP_LINE, List.of("merge", "-")).out())
        .contains(ESC + "[31m", CLEAR)
        .doesNotContain(ESC + "[2J", ESC + "[5m");
    assertThat(glomers(forceColors, "", List.of("merge", "--help")).out())
        .contains(ESC)
        .doesNotContain("\\u001b");
  }
}
