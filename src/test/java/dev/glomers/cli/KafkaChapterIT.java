package dev.glomers.cli;

import static dev.glomers.cli.InProcess.unwrapped;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.manual.ManualPage;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what chapter 5 of the course shows beyond the output that it quotes. */
@Tag("long")
class KafkaChapterIT extends LauncherFixture {
  @Test
  void ruleOfAvailabilityFitsAShareBelowAllRequests() throws Exception {
    String command =
        "glomers simulate 5c --solution textbook-shared-log --time-limit 10 --rate 10"
            + " --key-count 1 --latency 400 --availability 0.8 --seed 3 --shrink 0s";

    assertThat(outputOf(command))
        .contains("80% must", "the required share")
        .doesNotContain("every request");
  }

  @Test
  void exampleOfACrashShrinksToTheKillOfTheOwner() throws Exception {
    String command =
        new ManualPage(Path.of("src/docs/course/5-kafka.md"))
            .inlineCode().stream()
                .filter(code -> code.contains("--nemesis kill"))
                .findFirst()
                .orElseThrow();

    assertThat(outputOf(command))
        .contains("shrunk to 1 node, 2 operations and 1 fault", "offset 0", "n0 is killed");
  }

  private String outputOf(String command) throws Exception {
    String[] arguments = command.replaceFirst("^glomers ", "").split(" ", -1);
    return unwrapped(run(Map.of(), "", glomers(arguments)).out());
  }
}
