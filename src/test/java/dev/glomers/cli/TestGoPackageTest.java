package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.GoNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code glomers test --go} from the native build to the explanation. */
@Tag("long") // The native build compiles the standard library a second time.
@Requires({Tool.GO, Tool.NODE})
class TestGoPackageTest extends ModuleFixture {
  private static final String SMALL_TEST = " --node-count 2 --time-limit 1 --rate 30 --recovery 0";

  @TempDir Path directory;

  /** Returns the output of a test of a package that does not build, or that exits at once. */
  private String testPackage(String source) throws IOException {
    Files.writeString(directory.resolve("go.mod"), "module node\ngo 1.21\n");
    Files.writeString(directory.resolve("main.go"), source);
    return outputWithStatus(2, glomers("test 1 --go", directory));
  }

  @Test
  void nativeFailureOfAWorkloadIsExplainedOnceWithSourceLinesAndReplays() throws IOException {
    String output =
        outputWithStatus(
            1,
            glomers(
                "test -w unique-ids" + SMALL_TEST + " --store",
                directory,
                "--go",
                GoNodes.SOURCE,
                "--",
                "constant-id"));

    assertThat(output)
        .contains("Reproduced in the simulator: unique-ids")
        .containsPattern("\\.go:\\d+")
        .containsOnlyOnce("to reproduce:");
    assertThat(directory.resolve("latest/messages.svg"))
        .content()
        .contains("Reproduced in the simulator");
    Matcher replay = Pattern.compile("--replay (\\S+)").matcher(output);
    assertThat(replay.find()).as(output).isTrue();
    String replayed =
        outputWithStatus(1, glomers("simulate --shrink 0s --replay", replay.group(1)));
    Files.delete(Path.of(replay.group(1)));
    assertThat(replayed).contains("duplicate");
  }

  @Test
  void packageThatBuildsOnlyNativelyGetsTheNativeExplanation() throws IOException {
    String output = testPackage("//go:build !wasip1\npackage main\nfunc main() { panic(1) }\n");

    assertThat(output)
        .contains("The native run is explained below, because the simulator cannot test this node")
        .contains("panic: 1", "glomers simulate 1-echo --go ", "glomers test 1-echo --go ");
    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("go.mod", "main.go");
  }

  @Test
  void compileErrorIsQuoted() throws IOException {
    assertThat(testPackage("package main\nfunc main() { missing() }\n"))
        .contains("undefined: missing", "go build failed");
  }

  @Test
  void libraryIsRefused() throws IOException {
    assertThat(testPackage("package library\n")).contains("is not a main package");
  }
}
