package dev.glomers.session.check;

import dev.glomers.output.terminal.Console;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One execution of {@code glomers check}. It decides which parts to test, and in which order. */
public final class CheckSession {
  private final TestSpec spec;
  private final boolean namesPart;

  /** The parts of the course, which the table always shows. */
  private final List<Part> course = new ArrayList<>();

  /** The part or the parts of the challenge that the user has named; empty for all parts. */
  private final List<Part> namedParts;

  /**
   * Creates a session.
   *
   * @param spec the part or challenge to check, with the program or solution if the command line
   *     names one
   * @param namesPart false if the user has named no part, and wants the first unsolved part
   * @throws UserError if the part does not exist
   */
  public CheckSession(TestSpec spec, boolean namesPart) {
    this.spec = spec;
    this.namesPart = namesPart;
    namedParts =
        spec.part().equals(PartSelector.ALL)
            ? List.of()
            : PartSelector.selectPartsOrChallenge(spec);
    for (Lesson lesson : Course.lessons()) {
      course.addAll(PartSelector.select(spec.but().part(lesson.number()).build()));
    }
  }

  /**
   * Checks the project in the working directory once, and prints the results.
   *
   * @param rerun whether to test the parts whose programs have not changed too
   * @param hintCount how many of the walkthrough's hints to print for the part that fails
   */
  public ExitStatus run(boolean rerun, int hintCount)
      throws IOException, InterruptedException, ExecutionException {
    Optional<Part> unsolved = checkAndReport(rerun, /* isCanceled= */ () -> false);
    unsolved.flatMap(Course::lessonOf).ifPresent(lesson -> printHints(lesson, hintCount));
    return unsolved.isPresent() ? ExitStatus.TEST_FAILED : ExitStatus.OK;
  }

  private static void printHints(Lesson lesson, int count) {
    HintGiver hints = new HintGiver(lesson);
    for (int i = 0; i < count && hints.hasNext(); i++) {
      hints.printNext();
    }
    if (hints.hasNext()) {
      Console.stdout()
          .printParagraph(
              "For a hint, run glomers check %s --hints %d".formatted(lesson.number(), count + 1));
    } else {
      hints.printWalkthrough();
    }
  }

  /** Returns the program that the command line names, or null. */
  @Nullable UserProgram namedProgram() {
    return spec.program();
  }

  /** Checks the parts, prints all but the hints, and returns the first part that is unsolved. */
  Optional<Part> checkAndReport(boolean rerun, BooleanSupplier isCanceled)
      throws IOException, InterruptedException, ExecutionException {
    Programs programs = new Programs(spec, namesPart);
    List<Part> parts = selectParts(programs);
    try (Workspace workspace = new Workspace(spec, programs, rerun, isCanceled)) {
      CheckReport report = new CheckReport(programs, workspace, course);
      List<Part> toTest =
          parts.stream()
              .filter(programs::hasNodes)
              .filter(part -> rerun || !isSuperseded(part, parts, programs, workspace))
              .toList();
      List<Part> failed = test(toTest, workspace, report);
      List<Part> missing = parts.stream().filter(part -> !programs.hasNodes(part)).toList();
      if (!missing.isEmpty() && (failed.isEmpty() || goesOnAfterFailure())) {
        programs.findMissing();
        failed.addAll(
            test(missing.stream().filter(programs::hasNodes).toList(), workspace, report));
      }
      failed.sort(Comparator.comparing(parts::indexOf));
      List<Part> unsolved =
          failed.isEmpty()
              ? missing.stream().filter(part -> !programs.hasNodes(part)).limit(1).toList()
              : failed;
      report.print(parts, unsolved);
      report.throwIfIncomplete();
      return unsolved.stream().findFirst();
    }
  }

  /** Tests some parts, and returns those that fail. */
  private List<Part> test(List<Part> parts, Workspace workspace, CheckReport report)
      throws IOException, InterruptedException, ExecutionException {
    List<Part> failed = new ArrayList<>();
    int passCount = 0;
    Deque<Part> remaining = new ArrayDeque<>(withPartInProgressFirst(parts, workspace));
    while (!remaining.isEmpty() && (failed.isEmpty() || goesOnAfterFailure())) {
      Part part = remaining.removeFirst();
      boolean hasRun;
      try {
        hasRun = workspace.update(part);
      } catch (UserError e) {
        if (!goesOnAfterFailure()) {
          throw e;
        }
        report.printCannotRun(part, e);
        continue;
      }
      PartResult result = workspace.latestResult(part).orElseThrow();
      if (!result.passed()) {
        failed.add(part);
      } else if (hasRun) {
        report.printPass(part);
        passCount++;
      }
      // A learner passes one part at a time, and then waits for the failure of the next. Only
      // several passes in a row suggest that the later parts will be reached too.
      if (hasRun
          && result.isSimulated()
          && (goesOnAfterFailure() || (result.passed() && passCount > 1))) {
        workspace.lookAhead(List.copyOf(remaining));
      }
    }
    return failed;
  }

  private boolean goesOnAfterFailure() {
    return namesPart && spec.part().equals(PartSelector.ALL);
  }

  /** A program that the command line names is tested only with the challenges that it answers. */
  private List<Part> selectParts(Programs programs)
      throws IOException, InterruptedException, ExecutionException {
    if (!namedParts.isEmpty()) {
      return namedParts;
    }
    UserProgram program = spec.program();
    if (program == null || programs.areOfProject()) {
      return course;
    }
    List<Part> answered = Discovery.probe(program, course);
    return answered.isEmpty() ? course.subList(0, 1) : answered;
  }

  /**
   * If the first unsolved part has failed before, and its source has changed since, the user is
   * working on it. It then need not wait for earlier parts that share some of that source.
   */
  private static List<Part> withPartInProgressFirst(List<Part> parts, Workspace workspace) {
    Stream<Part> inProgress =
        parts.stream()
            .filter(part -> !workspace.hasPassed(part))
            .limit(1)
            .filter(workspace::isOutdated);
    return Stream.concat(inProgress, parts.stream()).distinct().toList();
  }

  /**
   * A part stays passed while its program is changed for the next part of the challenge. The
   * program for 3e, for example, gives up the latency that 3d requires.
   */
  private static boolean isSuperseded(
      Part part, List<Part> parts, Programs programs, Workspace workspace) {
    int next = parts.indexOf(part) + 1;
    return workspace.hasPassed(part)
        && next < parts.size()
        && challengeOf(parts.get(next)).equals(challengeOf(part))
        && programs.of(parts.get(next)).equals(programs.of(part));
  }

  private static Optional<String> challengeOf(Part part) {
    return Course.lessonOf(part).map(Lesson::challenge);
  }
}
