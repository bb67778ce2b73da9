package dev.glomers.check.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.selection.PartStatus.Origin;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.error.UserError;
import dev.glomers.support.files.Directories;
import dev.glomers.sweep.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays random sequences of a learner's actions on a {@link FakeMachine}. Whatever has happened,
 * every check must give the slow, plain answer. That is the answer of {@code check all} in a fresh
 * clone, which has no cache, no guesses, and no other repository around it or inside it.
 */
class CheckPropertyTest {
  private static final int STEPS = 60;
  private static final String FILE = "glomers.properties";

  /** The directory of another repository inside the project. */
  private static final String FRIEND = "friend";

  private static final List<String> GO_DIRECTORIES =
      List.of("echo", "node", "3a-broadcast", "3c-broadcast", "broadcast", "5", "5b", "txn");
  private static final List<String> SCRIPTS =
      List.of("echo.py", "unique_ids.py", "counter.py", "run.py");

  /** The files that a script may import or wrap. They are no programs of their own. */
  private static final List<String> LIBRARIES =
      List.of("lib/a.py", "dist/main.py", "store/__init__.py", ".settings", "table.md");

  private static final List<String> COMMANDS = List.of("", "", "", "", "all", "3", "3c", "--rerun");
  private static final List<String> SETTINGS =
      List.of(
          "3.go=node",
          "3c.args=fast",
          "1.bin=run.py",
          "2.bin=echo.py",
          "6.bin=counter.py",
          "3.bin=sh\n3.args=run.py",
          "3.bin=sh\n3.args=counter.py",
          "4.build=cp counter.py out/node\n4.bin=out/node");

  @TempDir Path temporary;
  private Path root;
  private FakeMachine machine;
  private Random random;
  private boolean usesGo;
  private boolean hasWrittenSettings;
  private final Thread checkingThread = Thread.currentThread();
  private final List<String> log = new ArrayList<>();

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Suite.choose(1, 10, 300));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everyCheckAnswersAsAFreshClone(long seed) throws IOException {
    root = Files.createDirectories(temporary.resolve("parent/project"));
    Files.createDirectory(root.resolve(".git"));
    machine = new FakeMachine(root);
    random = new Random(seed);
    // A learner either keeps to scripts, or mixes them with Go.
    usesGo = random.nextBoolean();
    for (String script : SCRIPTS) {
      machine.writeScript(script, randomWords() + " reads:" + pick(LIBRARIES));
    }
    for (int step = 0; step < STEPS; step++) {
      switch (random.nextInt(12)) {
        case 0, 1, 2, 3, 4 -> edit();
        case 5 -> useOtherTool();
        case 6 -> checkWithEvent(pick(List.<Runnable>of(this::saveDuringCheck, this::interrupt)));
        default -> compareWithFreshClone(pick(COMMANDS));
      }
      assertThat(machine.openBuilds).as("open builds after %s", log).hasValue(0);
    }

    // Two checks that both fail would agree too, so the last project is one that must pass.
    Files.writeString(root.resolve("glomers.properties"), "go=solved\n");
    machine.write(FakeMachine.GO_LIBRARY, "");
    machine.writeGoNode(
        "solved",
        Course.lessons().stream()
            .map(lesson -> "solves:" + lesson.number())
            .collect(Collectors.joining(" ")));
    assertThat(machine.check("all").exitStatus()).as("%s", log).isEqualTo(ExitStatus.OK);
  }

  private void edit() throws IOException {
    int action = random.nextInt(usesGo ? 14 : 9);
    log.add("edit " + action);
    switch (action) {
      case 0 -> machine.writeScript(pick(SCRIPTS), randomWords() + " reads:" + pick(LIBRARIES));
      case 1 -> machine.writeScript(pick(SCRIPTS), "reads:" + pick(LIBRARIES));
      case 2, 3, 4 -> machine.write(pick(LIBRARIES), pick(List.of("", "BUG", randomWords())));
      case 5 -> machine.write(pick(LIBRARIES), "reads:" + pick(SCRIPTS));
      case 6 -> root.resolve(pick(SCRIPTS)).toFile().setExecutable(random.nextInt(3) > 0, false);
      case 7, 8 -> append(pick(SETTINGS));
      case 9, 10, 11 -> machine.writeGoNode(pick(GO_DIRECTORIES), randomWords());
      case 12 ->
          machine.write(FakeMachine.GO_LIBRARY, pick(List.of("", "", "v2", "BUG", "SYNTAX")));
      default -> rename(root.resolve(pick(GO_DIRECTORIES)), root.resolve(pick(GO_DIRECTORIES)));
    }
  }

  private void append(String lines) throws IOException {
    hasWrittenSettings = true;
    Files.writeString(
        root.resolve(FILE), lines + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /** Does something that must leave the answers of later checks as they are. */
  private void useOtherTool() throws IOException {
    int action = random.nextInt(4);
    log.add("other tool " + action);
    switch (action) {
      case 0 -> storeRun();
      case 1 -> {
        machine.write(FRIEND + "/.git", "");
        machine.writeScript(FRIEND + "/kafka.py", randomWords());
      }
      case 2 -> {
        machine.writeScript("../other.py", randomWords());
        machine.write("../" + FILE, "bin=other.py");
      }
      default -> {
        machine.writeScript("../other.py", randomWords());
        Path other = root.resolveSibling("other.py");
        machine.check(
            pick(List.of("", "all")), UserProgram.ofOptions(null, null, other, List.of()));
      }
    }
  }

  /** Leaves the files of {@code glomers test}. */
  private void storeRun() throws IOException {
    String run = "echo/20260101T120000." + log.size();
    machine.write("store/" + run + "/node-logs/n0.log", "");
    Files.deleteIfExists(root.resolve("store/latest"));
    Files.createSymbolicLink(root.resolve("store/latest"), Path.of(run));
  }

  /** Few different programs are drawn, so that an edit often restores an earlier version. */
  private String randomWords() {
    String broken = pick(List.of("none", "none", "none", "3a", "3c", "5b", "2"));
    List<String> words = new ArrayList<>(List.of(pick(List.of("", "", "", "", "STORM", "SYNTAX"))));
    Course.lessons().stream()
        .map(Lesson::number)
        .filter(number -> !number.equals(broken))
        .forEach(number -> words.add("solves:" + number));
    return String.join(" ", words) + " ";
  }

  private static void rename(Path from, Path to) throws IOException {
    if (Files.exists(from) && !Files.exists(to)) {
      Files.move(from, to);
    }
  }

  /** The library appears at once, so that a build reads either the old or the new text. */
  private void saveDuringCheck() {
    assertThat(machine)
        .satisfies(
            it -> {
              Files.createDirectories(root.resolve(FakeMachine.GO_LIBRARY).getParent());
              Files.move(
                  it.write(".draft", "BUG"),
                  root.resolve(FakeMachine.GO_LIBRARY),
                  StandardCopyOption.ATOMIC_MOVE);
            });
  }

  private void interrupt() {
    checkingThread.interrupt();
  }

  /** Runs a check in which something happens at one of the first builds or tests. */
  private void checkWithEvent(Runnable event) throws IOException {
    AtomicInteger stepsLeft = new AtomicInteger(random.nextInt(8));
    String command = pick(COMMANDS);
    log.add("disturbed check " + command);
    machine.beforeStep =
        () -> {
          if (stepsLeft.getAndDecrement() == 0) {
            event.run();
          }
        };
    try {
      machine.check(command);
    } catch (CancellationException | UserError canceledOrEmpty) {
      log.add(canceledOrEmpty.toString());
    } finally {
      machine.beforeStep = () -> {};
      Thread.interrupted();
    }
  }

  private void compareWithFreshClone(String command) throws IOException {
    log.add("check " + command);
    Optional<CheckResult> slow = checkIfUsable(new FakeMachine(cloneProject()), "all");
    Optional<CheckResult> quick = checkIfUsable(machine, command);
    assertThat(quick.isPresent()).as("%s", log).isEqualTo(slow.isPresent());
    if (quick.isEmpty()) {
      return;
    }
    for (Part part : quick.get().askedParts()) {
      PartStatus status = quick.get().statusOf(part).orElseThrow();
      PartStatus expected = slow.get().statusOf(part).orElseThrow();
      assertThat(status.programName().replace("parent/project", "clone"))
          .as("the program of %s after %s", part, log)
          .isEqualTo(expected.programName());
      if (status.origin() == Origin.EARLIER_VERSION) {
        assertThat(command).as("%s", log).isEmpty();
        verifyPassOfEarlierVersion(status, quick.get(), slow.get());
        continue;
      }
      assertThat(status.result().verdict())
          .as("the verdict on %s after %s", part, log)
          .isEqualTo(expected.result().verdict());
      verifyOrigin(status);
      boolean hasProgram = !(status.result() instanceof PartResult.NoProgram);
      if (hasProgram && !status.isSolved() && !command.equals("all")) {
        break;
      }
    }
  }

  /**
   * Such a pass must be the program's own. Either the next part has the same program, or the pass
   * is of real processes and the check fails anyway.
   */
  private void verifyPassOfEarlierVersion(PartStatus status, CheckResult quick, CheckResult slow) {
    String number = Course.numberOf(status.part());
    assertThat(machine.passes).as("%s", log).contains(number + " " + status.programName());
    boolean hasUnsolvedProgram =
        quick.unsolved().stream()
            .anyMatch(each -> !(each.result() instanceof PartResult.NoProgram));
    if (hasUnsolvedProgram && !((PartResult.Passed) status.result()).isSimulated()) {
      return;
    }
    List<String> numbers = Course.lessons().stream().map(Lesson::number).toList();
    int index = numbers.indexOf(number);
    assertThat(number).as("%s", log).isNotIn("1", "2", "3e", "4", "5c", "6c");
    assertThat(slow.answers().get(index + 1).programName())
        .as("%s", log)
        .isEqualTo(slow.answers().get(index).programName());
  }

  /** A result is shown as new only if its test has run, and only a pass is ever remembered. */
  private void verifyOrigin(PartStatus status) {
    if (status.origin() != Origin.THIS_CHECK) {
      assertThat(status.result().verdict()).as("%s", log).isEqualTo(Verdict.PASSED);
    } else if (status.isSolved() || status.result().finding().isPresent()) {
      String number = Course.numberOf(status.part());
      assertThat(machine.tests).as("%s", log).anyMatch(test -> test.startsWith(number + " "));
    }
  }

  private Path cloneProject() throws IOException {
    Path clone = temporary.resolve("clone");
    Directories.deleteTree(clone);
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.toList()) {
        if (isCloned(root.relativize(file))) {
          Files.copy(
              file, clone.resolve(root.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
    }
    return clone;
  }

  private boolean isCloned(Path file) {
    return Stream.of(".glomers-cache", "out", "store/latest", "store/echo", FRIEND)
            .noneMatch(file::startsWith)
        && (!file.endsWith(FILE) || hasWrittenSettings);
  }

  private static Optional<CheckResult> checkIfUsable(FakeMachine machine, String command)
      throws IOException {
    try {
      return Optional.of(machine.check(command));
    } catch (UserError unusableProject) {
      assertThat(unusableProject).hasMessageMatching("(?s)found no node.*|glomers.properties: .*");
      return Optional.empty();
    }
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
