package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.glomers.refutation.Refuter;
import dev.glomers.session.beans.QuarkusStarter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Lets {@code glomers check} judge mutants of the textbook beans. Each entry of {@code
 * mutants.json} edits one file of {@code base}, and is model-labelled with the right result: {@code
 * fails} if the bug can break the official test, {@code weak} if it needs more, and {@code passes}
 * if the bean is unusual but correct.
 */
@Tag("long")
class MutantsIT {
  private static final Path MUTANTS = Path.of("src/test/resources/mutants");

  @TempDir Path directory;

  static List<Arguments> mutants() throws IOException {
    List<Arguments> mutants = new ArrayList<>();
    for (JsonNode mutant : new JsonMapper().readTree(MUTANTS.resolve("mutants.json").toFile())) {
      mutants.add(Arguments.of(mutant.path("name").asText(), mutant));
    }
    return mutants;
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mutants")
  void checkGivesTheRightResult(String name, JsonNode mutant) throws Exception {
    Shell shell = new Shell(directory, Map.of());
    shell.output(Shell.glomersCommand("init", "quarkus", "nodes"));
    QuarkusStarter starter = new QuarkusStarter(directory.resolve("nodes"));
    String file = "src/main/java/org/acme/" + mutant.path("file").asText();
    Files.copy(
        MUTANTS.resolve("base").resolve(mutant.path("file").asText()),
        starter.root().resolve(file));
    starter.addProperties(Files.readString(MUTANTS.resolve("base/application.properties")));
    for (JsonNode edit : mutant.path("edits")) {
      starter.replaceIn(file, edit.path("old").asText(), edit.path("new").asText());
    }

    Shell.Result check =
        shell.run(
            "",
            "sh",
            "-c",
            "cd nodes; \"$0\" check $1",
            Shell.GLOMERS,
            mutant.path("part").asText());

    String result = check.status() == 0 ? "passes" : "fails";
    if (check.status() == 0 && check.out().contains("), but ")) {
      result = "weak";
    }
    assertThat(check.status()).as("%s:%n%s%s", name, check.out(), check.err()).isLessThan(2);
    assertThat(result).as("%s:%n%s", name, check.out()).isEqualTo(mutant.path("right").asText());
    assertThat(refuteSavedFailures(shell)).isEmpty();
  }

  /** Replays the failure that the check has saved, if any, and returns its false statements. */
  private List<String> refuteSavedFailures(Shell shell) throws Exception {
    Shell.Result replay =
        shell.run(
            "",
            "sh",
            "-c",
            "cd nodes; for file in .glomers-cache/[1-6]*.json; do \"$0\" simulate --replay \"$file\" --trace ../trace.jsonl; done",
            Shell.GLOMERS);
    // A part with several tests replays the run in each, and adds their names to the files.
    try (Stream<Path> files = Files.list(directory)) {
      Optional<Path> trace = files.filter(file -> file.toString().endsWith(".jsonl")).findFirst();
      return trace.isPresent()
          ? Refuter.refute(replay.out().lines().toList(), Files.readAllLines(trace.get()))
          : List.of();
    }
  }
}
