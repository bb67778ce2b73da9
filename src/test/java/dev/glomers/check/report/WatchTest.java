package dev.glomers.check.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.textbook.FloodingBroadcast;
import dev.glomers.check.ladder.FactoryNodes;
import dev.glomers.check.ladder.Finding;
import dev.glomers.check.ladder.FindingFiles;
import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.selection.CheckOutcome;
import dev.glomers.check.selection.CheckResult;
import dev.glomers.check.selection.PartStatus;
import dev.glomers.check.selection.PartStatus.Origin;
import dev.glomers.explanation.Explanation;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Figures;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Wiring;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.ExitStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the loop, the screen and the detection of saves of {@code glomers check --watch}. */
@Timeout(120)
class WatchTest {
  private final Part part = Parts.find().get("3c");
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final Console out = new Console(new PrintStream(printed, true, UTF_8));
  private WatchLoop loop;

  @TempDir Path root;

  private CheckResult resultOf(PartResult result) {
    PartStatus status =
        new PartStatus(part, "./cmd/broadcast", false, result, Origin.THIS_CHECK, List.of());
    return new CheckResult(
        TestSpec.of(part.name()).build(), List.of(part), List.of(part), List.of(status));
  }

  private CheckResult lostValue() throws IOException {
    return resultOf(new FactoryNodes(Wiring.of(part, FloodingBroadcast.class)).check("3c", root));
  }

  private List<String> screenOf(CheckResult result, int rows) {
    new WatchScreen(out, new Layout(80), rows).print(result, /* showsTask= */ true);
    return printed.toString(UTF_8).lines().toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {16, 24})
  void screenHoldsThePartTheAnomalyAndTheKeys(int rows) throws IOException {
    List<String> screen = screenOf(lostValue(), rows);

    assertThat(screen).hasSizeLessThan(rows).allMatch(line -> Layout.columns(line) <= 80);
    assertThat(String.join("\n", screen))
        .containsSubsequence("0 of 1 parts passed", "Part 3c", "lost: ", "d diagram", "q quit")
        .doesNotContain("Hint");
  }

  @Test
  void screenDropsTheLogBeforeItCutsTheMessages() throws IOException {
    Finding finding = lostValue().focus().orElseThrow().result().finding().orElseThrow();
    Explanation real = finding.report().explanation();
    Explanation withLongLog =
        new Explanation(
            real.headline(),
            real.rows(),
            List.of(),
            List.of(),
            Collections.nCopies(30, "a line of the log"),
            List.of(),
            "");
    Finding verbose =
        new Finding(
            finding.summary(),
            finding.isSimulated(),
            finding.report().with(withLongLog),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    PartResult failed = new PartResult.Failed(verbose, List.of(), Figures.NONE, Optional.empty());

    assertThat(String.join("\n", screenOf(resultOf(failed), 30)))
        .contains("read_ok")
        .doesNotContain("a line of the log");
  }

  @Test
  void screenShowsTheFirstErrorOfALongBuildOutput() {
    List<String> errors = IntStream.range(0, 99).mapToObj(line -> "main.go:" + line).toList();

    assertThat(screenOf(resultOf(new PartResult.Untested("go build failed", errors)), 24))
        .hasSizeLessThan(24)
        .contains("main.go:0");
  }

  /** Starts a loop whose user presses keys as soon as a check has ended. */
  private ExitStatus watchAndPress(String keys, WatchLoop.Checker checker) throws Exception {
    PrintStream user =
        new PrintStream(printed, true, UTF_8) {
          private boolean hasPressed;

          @Override
          public void println(String line) {
            super.println(line);
            if (line.startsWith("Waiting for a save") && !hasPressed) {
              hasPressed = true;
              keys.chars().forEach(key -> loop.onKey((char) key));
            }
          }
        };
    loop = new WatchLoop(checker, new Console(user), new FindingFiles(Optional.empty()));
    return loop.run(/* rerunAtFirst= */ false);
  }

  @Test
  void keysShowTheTableTheTaskAndTheHintThatGivesAwayTheAlgorithm() throws Exception {
    CheckResult result = lostValue();

    assertThat(watchAndPress("ptehq", rerun -> result)).isEqualTo(ExitStatus.TEST_FAILED);
    assertThat(printed.toString(UTF_8))
        .containsSubsequence(
            "\n3c-broadcast FAILED\n", "- Every value", "to reproduce", "Hint 1 of", "retry");
  }

  private static CheckResult hang() {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      throw Tasks.canceledBy(e);
    }
    throw new AssertionError();
  }

  @Test
  void saveCancelsAHungCheckAndIsNamed() throws Exception {
    AtomicInteger checkCount = new AtomicInteger();
    watchAndPress(
        "q",
        rerun -> {
          if (checkCount.incrementAndGet() > 1) {
            return resultOf(new PartResult.NoProgram(List.of()));
          }
          loop.onSave(Path.of("main.go"));
          return hang();
        });

    assertThat(printed.toString(UTF_8)).containsSubsequence("main.go has changed", "No program");
  }

  @Test
  void quittingDuringACheckGivesNoVerdict() throws Exception {
    WatchLoop.Checker quitAndHang =
        rerun -> {
          loop.onKey('q');
          return hang();
        };

    assertThat(watchAndPress("", quitAndHang)).isEqualTo(ExitStatus.ERROR);
  }

  @Test
  void saveIsNoticedAfterAPathThatIsInvalid() throws IOException {
    Path settings = Files.writeString(root.resolve("glomers.properties"), "bin=./node");
    SaveWatcher watcher = new SaveWatcher(() -> root, Optional.empty());

    Files.writeString(settings, "bin=a\\u0000b");
    assertThat(watcher.findChange()).isPresent();
    Files.writeString(settings, "bin=./node");
    assertThat(watcher.findChange()).isPresent();
  }

  @Test
  void productIsAChangeOnlyIfNoCheckHasWrittenIt() throws IOException {
    Files.writeString(root.resolve("glomers.properties"), "bin=./run.sh");
    Path product = Files.createDirectory(root.resolve("dist")).resolve("main.py");
    IdleWatcher watcher = new IdleWatcher(new SaveWatcher(() -> root, Optional.empty()));

    watcher
        .pausedDuring(
            rerun -> {
              Files.writeString(product, "by the check");
              assertThat(watcher.findChange()).isEmpty();
              return new CheckOutcome.AlreadyPrinted(ExitStatus.OK);
            })
        .check(/* rerun= */ false);
    assertThat(watcher.findChange()).isEmpty();

    Files.writeString(product, "by the user, later");
    assertThat(watcher.findChange()).get().asString().endsWith("main.py");
  }

  @Test
  void onlyAChangeOfSourceIsASave() throws IOException {
    Path source = Files.writeString(root.resolve("node.c"), "one");
    Path settings = Files.writeString(root.resolve("glomers.properties"), "bin=./other");
    SaveWatcher watcher = new SaveWatcher(() -> root, Optional.empty());

    Files.writeString(root.resolve("out.txt"), SaveWatcher.BANNER + "\n1-echo passed");
    Files.setLastModifiedTime(source, FileTime.fromMillis(0));
    assertThat(watcher.findChange()).isEmpty();

    Files.writeString(settings, "build=cc -o node node.c\nbin=./node");
    assertThat(watcher.findChange()).get().asString().endsWith("glomers.properties");
    Files.writeString(root.resolve("node"), "\177ELF\0");
    assertThat(watcher.findChange()).isEmpty();

    Files.delete(source);
    assertThat(watcher.findChange()).get().asString().endsWith("node.c");
  }
}
