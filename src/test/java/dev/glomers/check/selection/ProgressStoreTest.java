package dev.glomers.check.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Figures.Figure;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.sweep.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that results survive between checks, and that a damaged cache is harmless. */
class ProgressStoreTest {
  private final Part part = Parts.find().get("1");
  private final ProgressStore.Entry entry =
      new ProgressStore.Entry(
          "{go=.}",
          "hash",
          Verdict.PASSED,
          true,
          Map.of(Figure.MSGS_PER_OP, 2.5),
          true,
          List.of("a caveat"));

  @TempDir Path root;

  private ProgressStore store() {
    return new ProgressStore(CacheDirectory.ofProject(root));
  }

  @Test
  void nextCheckReadsTheResult() {
    store().put(part, entry);

    assertThat(store().find(part)).contains(entry);
  }

  @Test
  void resultThatNamesNoProgramKeepsItsPass() throws IOException {
    Files.writeString(
        CacheDirectory.ofProject(root).create().resolve("1-echo.result.json"),
        """
        {"sourcesHash": "", "buildHash": "", "verdict": "PASSED", "isSimulated": true,
         "figures": {}, "isWeak": false, "caveats": []}
        """);

    assertThat(store().find(part).flatMap(ProgressStore.Entry::pass)).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "[1]", "{\"1-echo\": {}}", "{\"1-echo\": {\"result\""})
  void damagedFileHasNoResults(String text) throws IOException {
    Path directory = CacheDirectory.ofProject(root).create();
    Files.writeString(directory.resolve("results.json"), text);
    assertThat(store().find(part)).isEmpty();

    Files.writeString(directory.resolve("1-echo.result.json"), text);
    assertThat(store().find(part)).isEmpty();
  }
}
