package dev.glomers.cli;

import static dev.glomers.cli.Shell.glomersCommand;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.cli.Shell.Result;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code --solution} on the built program, whose main method turns it into a property. */
class SolutionOptionIT {
  @TempDir Path directory;

  private Result glomers(String arguments) throws Exception {
    return new Shell(directory, Map.of()).run("", glomersCommand(arguments.split(" ")));
  }

  @Test
  void textbookLauncherRunsTheTextbookSolution() throws Exception {
    String requests =
        """
        {"src":"c0","dest":"n3","body":{"type":"init","msg_id":1,"node_id":"n3","node_ids":["n3"]}}
        {"src":"c0","dest":"n3","body":{"type":"generate","msg_id":2}}
        """;
    String launcher = Path.of("target/textbook/2-unique-ids").toAbsolutePath().toString();

    assertThat(new Shell(directory, Map.of()).run(requests, launcher).out())
        .contains("\"id\":\"n3-1\"");
  }

  @Test
  @Tag("long")
  void testPassesTheSolutionToItsNodeProcesses() throws Exception {
    Result result =
        glomers(
            "test 2 --solution=textbook-counting-ids --node-count 2 --time-limit 1 --rate 10"
                + " --nemesis none --recovery 0 --shrink 0s");

    assertThat(result.status()).as(result.err()).isEqualTo(1);
    assertThat(result.out()).contains("duplicate", "--solution textbook-counting-ids --seed");
  }

  @Test
  @Tag("long")
  void savedFailureKeepsItsSolutionUnlessTheReplayNamesAnother() throws Exception {
    glomers("simulate 3c --solution textbook-flooding --save lost.json");

    assertThat(glomers("simulate --replay lost.json").status()).isEqualTo(1);
    assertThat(glomers("simulate --replay lost.json --solution textbook").status()).isZero();
  }

  @Test
  @Tag("long")
  void allMeansThePartsThatHaveATextbookSolution() throws Exception {
    Result result = glomers("simulate all --solution textbook --time-limit 1 --rate 20");

    assertThat(result.status()).as(result.err()).isZero();
    assertThat(result.out()).contains("1-echo", "6c-txn").doesNotContain("lin-kv");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "simulate lin-kv --solution textbook | lin-kv has no textbook solution",
        "node lin-kv --solution textbook | this part has no textbook solution",
        "simulate 3c --solution= | --solution needs a name",
        "maelstrom 3c --solution flooding | did you mean textbook-flooding?",
        "test 3c --solution textbook --bin true | give only one of them"
      })
  @Tag("long")
  void unusableSolutionIsRefused(String arguments, String message) throws Exception {
    Result result = glomers(arguments);

    assertThat(result.status()).isEqualTo(2);
    assertThat(result.err()).contains(message).hasLineCount(1);
  }
}
