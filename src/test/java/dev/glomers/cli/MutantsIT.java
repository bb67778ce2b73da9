package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.refutation.Refuter;
import dev.glomers.session.beans.BeanMutant;
import dev.glomers.session.beans.QuarkusStarter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Lets the built {@code glomers check} judge a sample of the mutants, and checks its explanations
 * against the traces. {@code BeanMutantsTest} checks the results of all mutants.
 */
@Tag("long")
class MutantsIT {
  @TempDir Path directory;

  static List<BeanMutant> mutants() throws IOException {
    return Suite.sample(3, BeanMutant.all());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mutants")
  void checkGivesTheRightResult(BeanMutant mutant) throws Exception {
    Shell shell = new Shell(directory, Shell.SHORT_LIVED_JVMS);
    shell.output(Shell.glomersCommand("init", "quarkus", "nodes"));
    mutant.addTo(new QuarkusStarter(directory.resolve("nodes")));

    Shell.Result check =
        shell.run("", "sh", "-c", "cd nodes; \"$0\" check $1", Shell.GLOMERS, mutant.part());

    String result = check.status() == 0 ? "passes" : "fails";
    if (check.status() == 0 && check.out().contains("), but ")) {
      result = "weak";
    }
    assertThat(check.status()).as("%s:%n%s%s", mutant, check.out(), check.err()).isLessThan(2);
    assertThat(result).as("%s:%n%s", mutant, check.out()).isEqualTo(mutant.rightResult());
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
