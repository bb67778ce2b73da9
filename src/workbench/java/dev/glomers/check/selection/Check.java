package dev.glomers.check.selection;

import dev.glomers.check.guess.DryRun;
import dev.glomers.check.guess.Guess;
import dev.glomers.check.guess.Rivalry;
import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.ladder.PartResult.NoProgram;
import dev.glomers.check.ladder.PartTester;
import dev.glomers.check.selection.PartStatus.Origin;
import dev.glomers.part.Part;
import dev.glomers.session.beans.BeanProject;
import dev.glomers.session.beans.Fingerprint;
import dev.glomers.session.course.Course;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.index.StartMode;
import dev.glomers.support.installation.Installation;
import dev.glomers.sweep.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the parts: the core of {@code glomers check}. It decides which parts to test and in
 * which order. It starts no process and prints nothing, because its collaborators do that.
 *
 * <p>An interrupt of the calling thread cancels the check. No result of a canceled test is
 * recorded.
 */
public final class Check {
  /** Receives what the user should see before the check has ended. */
  public interface Listener extends BuildPipeline.Listener {
    /** Receives each part that the check has tested, as soon as the part has its result. */
    void finished(PartStatus status, boolean isOnlyPart);

    /** Receives the unsolved part in progress, if the check still has to test earlier parts. */
    default void beforeRetest(CheckResult partInProgress) {}
  }

  private final CheckRequest request;
  private final BuildPipeline pipeline;
  private final Assignment assignment;

  /** The guess behind the assignment, or null if the check guesses no programs. */
  private final @Nullable Guess guess;

  private final RememberedPasses passes;
  private final PartTester tester;
  private final Listener listener;

  /** The statuses of the parts that this check has reached, by the names of the parts. */
  private final Map<String, PartStatus> reached = new HashMap<>();

  /** The parts whose last passes need no further smoke test. */
  private final Set<Part> smokeTested = new HashSet<>();

  /** The unsolved part in progress, until the listener has received it. */
  private final AtomicReference<@Nullable CheckResult> unannounced = new AtomicReference<>();

  /**
   * Whether the part in progress has been checked and is unsolved. The check then cannot succeed,
   * so it spends no time on confirming the earlier passes of real processes.
   */
  private boolean defersRetests;

  private Check(
      CheckRequest request,
      Path root,
      BuildPipeline pipeline,
      Assignment assignment,
      @Nullable Guess guess,
      PartTester tester,
      Listener listener) {
    this.request = request;
    this.pipeline = pipeline;
    this.assignment = assignment;
    this.guess = guess;
    this.tester = tester;
    this.listener = listener;
    passes = new RememberedPasses(root, CacheDirectory.ofProject(root), request.usesProject());
  }

  /**
   * Checks the project that contains a directory, or the nodes that the request names.
   *
   * @throws dev.glomers.support.error.UserError if the project's file is invalid, or if there is
   *     nothing to test
   * @throws java.util.concurrent.CancellationException if the thread is interrupted
   */
  public static CheckResult run(
      CheckRequest request,
      Path directory,
      Builder builder,
      DryRun.Runner dryRunner,
      PartTester tester,
      Listener listener)
      throws IOException {
    try (BuildPipeline pipeline = new BuildPipeline(builder, tester, listener)) {
      if (request.usesProject() && !runsBeanOfClone(request.parts().get(0), directory)) {
        Path root = ProjectFile.findRoot(directory);
        Guess guess =
            new Guess(
                root, request.course(), request.parts(), pipeline, dryRunner, listener::notice);
        Assignment project = new ProjectAssignment(root, request.spec(), guess);
        CheckResult result =
            new Check(request, root, pipeline, project, guess, tester, listener)
                .checkParts(request.parts());
        guess.save();
        return result;
      }
      ProgramSettings named = request.namedSettings(directory);
      return new Check(
              request, directory, pipeline, part -> Optional.of(named), null, tester, listener)
          .checkParts(NamedProgram.prepare(request, directory, pipeline, listener::notice));
    }
  }

  /**
   * Returns whether a part runs its configured bean, because the directory is the top of this clone
   * of Glomers and names no programs. A part of the course never does, because a learner may keep
   * their own nodes in the clone.
   */
  private static boolean runsBeanOfClone(Part part, Path directory) {
    return Course.lessonOf(part).isEmpty()
        && directory.equals(Installation.find().project())
        && !ProjectFile.existsIn(directory);
  }

  /**
   * Checks the beans of a Quarkus project, whose current classes the calling thread must see.
   *
   * @param sources the project's files as they were before these classes were compiled
   */
  static CheckResult runOnBeans(
      CheckRequest request,
      BeanProject project,
      Fingerprint sources,
      StartMode mode,
      PartTester tester,
      Listener listener)
      throws IOException {
    Path root = project.root();
    Assignment namedSolution = part -> Optional.of(ProgramSettings.ofJavaSolution(root));
    Assignment assignment =
        request.usesProject() ? new BeanAssignment(project, sources, mode) : namedSolution;
    try (BuildPipeline pipeline = new BuildPipeline(new InstalledTools(mode), tester, listener)) {
      return new Check(request, root, pipeline, assignment, null, tester, listener)
          .checkParts(request.parts());
    }
  }

  /**
   * Takes the parts in order. The part in progress is tested ahead of its turn, so that the learner
   * sees its failure at once, but its result counts only when its turn has come.
   */
  private CheckResult checkParts(List<Part> parts) throws IOException {
    Optional<PartStatus> ahead = request.reusesPasses() ? checkAhead(parts) : Optional.empty();
    for (int i = 0; i < parts.size(); i++) {
      Part part = parts.get(i);
      boolean isTested = ahead.isPresent() && ahead.get().part().equals(part);
      PartStatus status = isTested ? ahead.get() : check(part);
      reached.put(part.name(), status);
      if (stopsTheCheck(status)) {
        break;
      }
      List<Part> later = parts.subList(i + 1, parts.size());
      pipeline.keepOnly(
          later.stream().flatMap(each -> assignment.programOf(each).stream()).toList());
      if (willProbablyReachAllParts()) {
        later.forEach(this::lookAhead);
      }
    }
    List<Part> shown = new ArrayList<>(request.course());
    List<String> namesOfCourse = request.course().stream().map(Part::name).toList();
    parts.stream().filter(part -> !namesOfCourse.contains(part.name())).forEach(shown::add);
    return new CheckResult(
        request.spec(),
        shown,
        parts,
        shown.stream().flatMap(part -> statusOf(part).stream()).toList());
  }

  private Optional<PartStatus> checkAhead(List<Part> parts) throws IOException {
    Optional<Part> inProgress = findPartInProgress(parts);
    if (inProgress.isEmpty()) {
      return Optional.empty();
    }
    Part part = inProgress.get();
    List<Part> earlier = parts.subList(0, parts.indexOf(part));
    // A new part may wait for its turn if the earlier parts need only the simulator.
    if (passes.findLastVerdict(part).isEmpty()
        && earlier.stream().noneMatch(this::hasPassedAsProcesses)) {
      return Optional.empty();
    }
    // The earlier parts are built meanwhile, to see whether their passes still hold.
    lookAhead(part);
    earlier.forEach(this::lookAhead);
    PartStatus status = check(part);
    if (stopsTheCheck(status)) {
      defersRetests = true;
      List<Part> alone = List.of(part);
      unannounced.set(new CheckResult(request.spec(), alone, alone, List.of(status)));
    }
    return Optional.of(status);
  }

  /** Returns the first part that has a program and has not passed. */
  private Optional<Part> findPartInProgress(List<Part> parts) throws IOException {
    for (Part part : parts) {
      Optional<Verdict> last = passes.findLastVerdict(part);
      if (last.isPresent() && last.get().allowsProgress()) {
        continue;
      }
      if ((last.isPresent() ? searchProgramOf(part) : assignment.programOf(part)).isPresent()) {
        return Optional.of(part);
      }
    }
    return Optional.empty();
  }

  private boolean hasPassedAsProcesses(Part part) {
    return assignment
        .programOf(part)
        .flatMap(program -> passes.findLastPass(part, program))
        .filter(pass -> !pass.isSimulated())
        .isPresent();
  }

  /** The search runs programs, so it waits until the learner needs a further program. */
  private Optional<ProgramSettings> searchProgramOf(Part part) throws IOException {
    if (guess != null && guess.programOf(part).isEmpty()) {
      guess.probeAll();
    }
    return assignment.programOf(part);
  }

  private PartStatus check(Part part) throws IOException {
    Optional<ProgramSettings> program = searchProgramOf(part);
    if (program.isEmpty() || isSuperseded(part, program.get())) {
      return statusOf(part).orElseThrow();
    }
    if (hasPassedAsProcesses(part)) {
      confirmLastPasses();
    }
    PartJudge judge = judgeOf(part, program.get());
    if (defersRetests && hasPassedAsProcesses(part)) {
      ResultOfBuild last = judge.recallLastPass();
      return PartStatus.of(part, assignment, last.result(), last.origin());
    }
    ResultOfBuild tested = pipeline.test(part, program.get(), judge);
    Tasks.throwIfCanceled();
    Optional<Rivalry> rivalry =
        guess == null
            ? Optional.empty()
            : guess.verify(part, program.get(), tested.result(), rival -> testRival(part, rival));
    // A probe or a dry run may have given the part another program.
    if (!assignment.programOf(part).equals(program)) {
      return check(part);
    }
    PartStatus status =
        rivalry.isPresent()
            ? PartStatus.of(part, rivalry.get())
            : PartStatus.of(part, assignment, tested.result(), tested.origin());
    if (status.isCurrent()) {
      passes.record(
          part,
          program.get(),
          new ResultOfBuild(status.result(), status.origin(), tested.inputs()));
      listener.finished(status, request.parts().size() == 1);
    }
    return status;
  }

  /** Runs the smoke tests of all parts at once, because such a test mostly waits. */
  private void confirmLastPasses() throws IOException {
    List<PartJudge> judges = new ArrayList<>();
    for (Part part : request.parts()) {
      Optional<ProgramSettings> program = assignment.programOf(part);
      if (program.isPresent() && smokeTested.add(part) && !isSuperseded(part, program.get())) {
        judges.add(judgeOf(part, program.get()));
      }
    }
    confirmLastPasses(judges);
  }

  /**
   * Gives a smoke test to each program whose last pass seems to hold, but that Glomers has not
   * compiled. Such a program may use any file of the machine.
   */
  private void confirmLastPasses(List<PartJudge> judges) throws IOException {
    Map<Part, ProgramSettings> programs = new HashMap<>();
    for (PartJudge judge : judges) {
      if (judge.needsSmokeTest()) {
        programs.put(judge.part(), judge.program());
      }
    }
    Set<Part> broken = programs.isEmpty() ? Set.of() : pipeline.findBroken(programs);
    for (PartJudge judge : judges) {
      if (broken.contains(judge.part())) {
        judge.markLastPassAsOutdated();
      }
    }
  }

  private PartResult testRival(Part part, ProgramSettings rival) throws IOException {
    CacheDirectory cache = CacheDirectory.ofRival(rival);
    RememberedPasses ofRival = new RememberedPasses(rival.root(), cache, /* isOfProject= */ true);
    String notice =
        "testing %s too, because it may be your program for %s"
            .formatted(PartStatus.nameOf(part, rival), part);
    PartJudge judge =
        judgeOf(part, rival, ofRival, tester.withFilesIn(cache), change -> Optional.of(notice));
    confirmLastPasses(List.of(judge));
    ResultOfBuild tested = pipeline.test(part, rival, judge);
    Tasks.throwIfCanceled();
    if (tested.origin() == Origin.THIS_CHECK) {
      ofRival.record(part, rival, tested);
    }
    return tested.result();
  }

  private PartJudge judgeOf(Part part, ProgramSettings program) {
    return judgeOf(
        part,
        program,
        passes,
        tester,
        change -> change.map(text -> "testing " + part + " again, because " + text));
  }

  /**
   * Creates the judge of a program.
   *
   * @param toNotice gives the notice that precedes the tests, from the change since the last pass
   */
  private PartJudge judgeOf(
      Part part,
      ProgramSettings program,
      RememberedPasses ownPasses,
      PartTester ownTester,
      UnaryOperator<Optional<String>> toNotice) {
    TestSpec spec =
        request.spec().but().part(part.name()).program(program.program().orElse(null)).build();
    PartJudge.Tests tests =
        (nodes, change) -> {
          if (guess != null && nodes.buildHash().isEmpty()) {
            guess.requireSafe(part, program);
          }
          Optional.ofNullable(unannounced.getAndSet(null)).ifPresent(listener::beforeRetest);
          toNotice.apply(change).ifPresent(listener::notice);
          return ownTester.test(spec, part, nodes);
        };
    return new PartJudge(
        part, program, assignment, ownPasses, request.reusesPasses(), ownTester, tests);
  }

  /**
   * Returns whether a plain check accepts a part's last pass because the next part of the challenge
   * has the same program. The learner changes that program for the next part, which may give up a
   * property: 3e is slower than 3d allows.
   */
  private boolean isSuperseded(Part part, ProgramSettings program) {
    return request.reusesPasses()
        && passes.findLastPass(part, program).isPresent()
        && request.course().stream()
            .filter(each -> Course.challengeOf(each).equals(Course.challengeOf(part)))
            .dropWhile(each -> !each.name().equals(part.name()))
            .skip(1)
            .findFirst()
            .flatMap(assignment::programOf)
            .filter(program::selectsSameAs)
            .isPresent();
  }

  private void lookAhead(Part part) {
    Optional<ProgramSettings> program = assignment.programOf(part);
    boolean mayBeDeferred = request.reusesPasses() && hasPassedAsProcesses(part);
    if (program.isPresent() && !mayBeDeferred && !isSuperseded(part, program.get())) {
      pipeline.lookAhead(part, program.get(), judgeOf(part, program.get()));
    }
  }

  /** A part without a program does not stop the check, because a learner may skip a challenge. */
  private boolean stopsTheCheck(PartStatus status) {
    return !request.goesOnAfterFailure()
        && !status.isSolved()
        && !(status.result() instanceof NoProgram);
  }

  /** A learner solves one part at a time, so only several new passes suggest a finished project. */
  private boolean willProbablyReachAllParts() {
    long newPasses =
        reached.values().stream().filter(status -> status.isCurrent() && status.isSolved()).count();
    return request.goesOnAfterFailure() || newPasses > 1;
  }

  /** Returns the status of a part that the check has reached, or else the part's last pass. */
  private Optional<PartStatus> statusOf(Part part) {
    Optional<ProgramSettings> program = assignment.programOf(part);
    if (reached.containsKey(part.name())) {
      return Optional.of(reached.get(part.name()));
    } else if (program.isEmpty()) {
      NoProgram result = new NoProgram(assignment.adviceOnMissingProgram(part));
      return Optional.of(PartStatus.of(part, assignment, result, Origin.THIS_CHECK));
    }
    return passes
        .findLastPass(part, program.get())
        .map(pass -> PartStatus.of(part, assignment, pass, Origin.EARLIER_VERSION));
  }
}
