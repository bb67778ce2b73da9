package dev.glomers.session.check.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.session.check.selection.PartStatus.Origin;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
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
 * {@code check all} must answer as it does in a copy of the project that has no cache.
 */
class CheckPropertyTest {
  private static final int STEPS = 40;
  private static final List<String> GO_DIRECTORIES =
      List.of("echo", "node", "3a-broadcast", "3c-broadcast", "broadcast", "5", "5b", "txn");
  private static final List<String> SCRIPTS = List.of("unique_ids.py", "counter.py");
  private static final List<String> COMMANDS = List.of("", "", "all", "3", "3c", "--rerun");
  private static final List<String> SETTINGS =
      List.of(
          "3.go=node",
          "go=node",
          "6.bin=counter.py",
          "3c.args=fast",
          "4.build=cp counter.py out/node\n4.bin=out/node");

  @TempDir Path temporary;
  private Path root;
  private FakeMachine machine;
  private Random random;
  private final List<String> log = new ArrayList<>();

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Suite.choose(3, 4, 100));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void checkOfAllPartsAnswersAsAFreshClone(long seed) throws IOException {
    root = Files.createDirectory(temporary.resolve("project"));
    machine = new FakeMachine(root);
    random = new Random(seed);
    for (int step = 0; step < STEPS; step++) {
      switch (random.nextInt(10)) {
        case 0, 1, 2, 3 -> edit();
        case 4, 5 -> checkAndVerifyOrigins(pick(COMMANDS));
        case 6 -> checkWithEvent(this::saveDuringCheck);
        case 7 -> checkWithEvent(Thread.currentThread()::interrupt);
        default -> compareWithFreshClone();
      }
      assertThat(machine.openBuilds).as("open builds after %s", log).hasValue(0);
    }
    compareWithFreshClone();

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
    int action = random.nextInt(10);
    log.add("edit " + action);
    switch (action) {
      case 0, 1, 2, 3 -> machine.writeGoNode(pick(GO_DIRECTORIES), randomWords());
      case 4 -> machine.writeScript(pick(SCRIPTS), randomWords());
      case 5 -> machine.write(FakeMachine.GO_LIBRARY, pick(List.of("", "", "v2", "BUG", "SYNTAX")));
      case 6 -> machine.write(FakeMachine.RUNTIME_FILE, pick(List.of("", "BUG")));
      case 7 -> root.resolve(pick(SCRIPTS)).toFile().setExecutable(random.nextBoolean(), false);
      case 8 -> rename(root.resolve(pick(GO_DIRECTORIES)), root.resolve(pick(GO_DIRECTORIES)));
      default ->
          Files.writeString(
              root.resolve("glomers.properties"),
              pick(SETTINGS) + "\n",
              StandardOpenOption.CREATE,
              StandardOpenOption.APPEND);
    }
  }

  /** Few different programs are drawn, so that an edit often restores an earlier version. */
  private String randomWords() {
    String broken = pick(List.of("none", "none", "3a", "3c", "5b", "2"));
    List<String> words = new ArrayList<>(List.of(pick(List.of("", "", "", "", "STORM", "SYNTAX"))));
    Course.lessons().stream()
        .map(Lesson::number)
        .filter(number -> !number.equals(broken))
        .forEach(number -> words.add("solves:" + number));
    return String.join(" ", words);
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

  /** A result is shown as new only if its test has run, and only a pass is ever remembered. */
  private void checkAndVerifyOrigins(String command) throws IOException {
    log.add("check " + command);
    List<PartStatus> statuses;
    try {
      statuses = machine.check(command).statuses();
    } catch (UserError unusableProject) {
      assertThat(unusableProject).hasMessageMatching("(?s)found no node.*|glomers.properties: .*");
      return;
    }
    for (PartStatus status : statuses) {
      if (status.origin() != Origin.THIS_CHECK) {
        assertThat(status.result().verdict()).as("%s", log).isEqualTo(Verdict.PASSED);
      } else if (status.isSolved() || status.result().finding().isPresent()) {
        String number = Course.numberOf(status.part());
        assertThat(machine.tests).as("%s", log).anyMatch(test -> test.startsWith(number + " "));
      }
    }
  }

  private void compareWithFreshClone() throws IOException {
    log.add("compare");
    Path clone = temporary.resolve("clone");
    Directories.deleteTree(clone);
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.toList()) {
        if (!file.startsWith(root.resolve(".glomers-cache"))
            && !file.startsWith(root.resolve("out"))) {
          Files.copy(
              file, clone.resolve(root.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
    }
    List<String> fresh = answerOf(new FakeMachine(clone));
    assertThat(answerOf(machine)).as("%s", log).isEqualTo(fresh);
    // The first check may have recorded programs, which must not change the answer of the second.
    assertThat(answerOf(machine)).as("a second check after %s", log).isEqualTo(fresh);
  }

  private static List<String> answerOf(FakeMachine machine) throws IOException {
    try {
      CheckResult result = machine.check("all");
      assertThat(result.answers()).hasSize(Course.lessons().size()).allMatch(PartStatus::isCurrent);
      List<String> answer = new ArrayList<>(List.of(result.exitStatus().toString()));
      result
          .answers()
          .forEach(status -> answer.add(status.part() + " " + status.result().verdict()));
      return answer;
    } catch (UserError e) {
      return List.of("no usable project");
    }
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
