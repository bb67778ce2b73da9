package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.wasm.binary.TinyModules;
import io.quarkus.test.junit.main.LaunchResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows one bug of a Go node from the sweep that finds it to the replay that confirms its fix.
 */
@Requires({Tool.GO, Tool.NODE})
class ModuleReplayTest extends ModuleFixture {
  /** About half of these seeds have two adds that overlap. */
  private static final String SWEEP =
      "simulate 4 --nemesis none --time-limit 1 --rate 30 --latency 10 --seeds 6 --save";

  private static final Path EARLIER_FAILURE =
      Path.of("src/test/resources/released/d2d74d40/module-failure.json");

  @TempDir static Path directory;

  private static @Nullable LaunchResult sweep;

  /** Runs the sweep, unless an earlier test has run it. */
  private static LaunchResult sweep() throws IOException {
    if (sweep == null) {
      Path file = directory.resolve("failure.json");
      sweep = glomers(SWEEP, file, "--go", GoNodes.SOURCE, "--", "lossy-counter");
    }
    return sweep;
  }

  private static Path savedFailure() throws IOException {
    outputWithStatus(1, sweep());
    return directory.resolve("failure.json");
  }

  private static Path rebuiltModule() throws IOException {
    byte[] original = Files.readAllBytes(GoNodes.moduleFile());
    return Files.write(directory.resolve("rebuilt.wasm"), TinyModules.rebuilt(original));
  }

  private static JsonNode read(Path failure) throws IOException {
    return new ObjectMapper().readTree(failure.toFile());
  }

  @Test
  void sweepFindsTheLostAddInSomeSeeds() throws IOException {
    assertThat(outputWithStatus(1, sweep()))
        .containsPattern("invalid \\(\\d+ of 6 seeds")
        .contains("lost-add")
        .doesNotContain("6 of 6");
  }

  @Test
  void explanationNamesTheMissingCompareAndSet() throws IOException {
    assertThat(outputWithStatus(1, sweep())).contains("without cas");
  }

  @Test
  void failureIsShrunkToAFewOperations() throws IOException {
    assertThat(outputWithStatus(1, sweep()))
        .containsPattern("shrunk to \\d nodes?, [2-5] operations");
  }

  /** The fixture has built its module separately, so this test also shows a repeatable build. */
  @Test
  void savedFailureRecordsTheHashOfTheModule() throws IOException, NoSuchAlgorithmException {
    byte[] module = Files.readAllBytes(GoNodes.moduleFile());
    String hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(module));
    JsonNode saved = read(savedFailure());
    assertThat(saved.path("format").asInt()).isEqualTo(6);
    assertThat(saved.at("/module/sha256").asText()).isEqualTo(hash);
  }

  @Test
  @Tag("long")
  void failureOfAJavaSolutionHasNoModule() throws IOException {
    Path file = directory.resolve("java.json");
    glomers("simulate 3c --recovery 0 --time-limit 10 --rate 5 --seeds 20 --save", file);
    assertThat(read(file).has("module")).isFalse();
  }

  @Test
  void replayBuildsTheSavedPackageAndRepeatsTheAnomaly() throws IOException {
    assertThat(outputWithStatus(1, glomers("simulate --replay", savedFailure())))
        .contains(read(savedFailure()).path("anomaly").asText().lines().findFirst().orElseThrow())
        .doesNotContain("changed");
  }

  /** This failure does not recur with today's first timing, because nodes did not stall then. */
  @Test
  @Tag("long")
  void failureOfAnEarlierVersionRecursWithAnotherTiming() throws IOException {
    ObjectNode saved = (ObjectNode) read(EARLIER_FAILURE);
    // The hash depends on the version of Go, and this test needs an unchanged module.
    saved.set("module", read(savedFailure()).path("module"));
    Path file = Files.writeString(directory.resolve("earlier.json"), saved.toString());
    assertThat(outputWithStatus(1, glomers("simulate --replay", file)))
        .contains("lost-add")
        .doesNotContain("changed");
  }

  @Test
  @Tag("long")
  void replayWithAChangedModuleSaysThatTheBugRemains() throws IOException {
    LaunchResult result = glomers("simulate --replay", savedFailure(), "--bin", rebuiltModule());
    assertThat(outputWithStatus(1, result)).contains("has changed", "still there");
  }

  @Test
  @Tag("long")
  void replayWithAFixedModuleSaysThatTheBugIsGone() throws IOException {
    LaunchResult result =
        glomers("simulate --replay", savedFailure(), "--bin", rebuiltModule(), "--", "counter");
    assertThat(outputWithStatus(0, result)).contains("has changed", "is gone");
  }
}
