package dev.glomers.session.check.selection;

import dev.glomers.part.Part;
import dev.glomers.session.beans.BeanProject;
import dev.glomers.session.beans.Fingerprint;
import dev.glomers.session.check.ladder.PartResult.NoProgram;
import dev.glomers.session.check.ladder.PartTester;
import dev.glomers.session.check.selection.PartStatus.Origin;
import dev.glomers.session.course.Course;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.spec.UserProgram;
import dev.glomers.spec.WhoseNodes;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.index.StartMode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    /** Receives each part that the check has built, as soon as the part has its result. */
    void finished(PartStatus status);
  }

  private final CheckRequest request;
  private final BuildPipeline pipeline;
  private final Assignment assignment;
  private final Listener listener;

  /** The statuses of the parts that this check has built, by the names of the parts. */
  private final Map<String, PartStatus> built = new HashMap<>();

  private Check(
      CheckRequest request, BuildPipeline pipeline, Assignment assignment, Listener listener) {
    this.request = request;
    this.pipeline = pipeline;
    this.assignment = assignment;
    this.listener = listener;
  }

  /**
   * Checks the project that contains a directory, or the nodes that the request names.
   *
   * @throws dev.glomers.support.error.UserError if the project's file is invalid, or if there is
   *     nothing to test
   * @throws java.util.concurrent.CancellationException if the thread is interrupted
   */
  public static CheckResult run(
      CheckRequest request, Path directory, Builder builder, PartTester tester, Listener listener)
      throws IOException {
    try (BuildPipeline pipeline = new BuildPipeline(request.spec(), builder, tester, listener)) {
      if (request.usesProject()) {
        Assignment assignment =
            openProject(request, ProjectFile.findRoot(directory), pipeline, listener);
        return new Check(request, pipeline, assignment, listener).checkParts(request.parts());
      }
      ProgramSettings named = request.namedSettings(directory);
      Assignment sameForAllParts = part -> Optional.of(named);
      return new Check(request, pipeline, sameForAllParts, listener)
          .checkParts(selectAnsweredParts(request, pipeline, listener));
    }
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
        request.usesProject()
            ? new BeanAssignment(project, sources, mode, passesOf(root, request), request.course())
            : namedSolution;
    try (BuildPipeline pipeline =
        new BuildPipeline(request.spec(), new InstalledTools(mode), tester, listener)) {
      return new Check(request, pipeline, assignment, listener).checkParts(request.parts());
    }
  }

  private static RememberedPasses passesOf(Path root, CheckRequest request) {
    return new RememberedPasses(new ProgressStore(CacheDirectory.ofProject(root)), request.reuse());
  }

  private static Assignment openProject(
      CheckRequest request, Path root, BuildPipeline pipeline, Listener listener)
      throws IOException {
    if (request.namedProgram().isPresent()) {
      pipeline.requireRunnable(request.namedProgram().get()); // A typo must not end up in the file.
    }
    return new ProjectAssignment(
        root, passesOf(root, request), pipeline, request, listener::notice);
  }

  /**
   * A named program need not solve the whole course, so it takes only the challenges that it
   * answers.
   */
  private static List<Part> selectAnsweredParts(
      CheckRequest request, BuildPipeline pipeline, Listener listener) throws IOException {
    Optional<UserProgram> program = request.namedProgram();
    if (program.isEmpty() || !request.coversCourse()) {
      return request.parts();
    }
    List<Part> answered = pipeline.probe(program.get(), request.parts());
    List<Part> selected = answered.isEmpty() ? request.parts().subList(0, 1) : answered;
    String skipped =
        request.parts().stream()
            .filter(part -> !selected.contains(part))
            .map(Course::numberOf)
            .collect(Collectors.joining(", "));
    if (!skipped.isEmpty()) {
      listener.notice(
          "%s answers no request of these parts, which are not tested: %s"
              .formatted(program.get().name(), skipped));
    }
    return selected;
  }

  private CheckResult checkParts(List<Part> parts) throws IOException {
    List<Part> beforeFirstGap = parts.stream().takeWhile(this::hasProgram).toList();
    testInOrder(beforeFirstGap);
    // The search runs programs, so it waits until the learner needs a further program.
    if (beforeFirstGap.size() < parts.size() && mayGoOn()) {
      assignment.searchMissing();
      testInOrder(parts.stream().skip(beforeFirstGap.size()).filter(this::hasProgram).toList());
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

  private void testInOrder(List<Part> parts) throws IOException {
    List<Part> queue = new ArrayList<>(withWorkInProgressFirst(parts));
    queue.removeIf(assignment::maySkip);
    while (!queue.isEmpty() && mayGoOn()) {
      Part part = queue.remove(0);
      ResultOfBuild tested = pipeline.test(part, programOf(part), assignment.passes());
      Tasks.throwIfCanceled();
      assignment.record(part, tested);
      PartStatus status = toStatus(part, tested);
      built.put(part.name(), status);
      listener.finished(status);
      pipeline.keepOnly(queue.stream().map(this::programOf).toList());
      if (willProbablyReachAllParts()) {
        queue.forEach(later -> pipeline.lookAhead(later, programOf(later), assignment.passes()));
      }
    }
  }

  /**
   * A learner who edits the first unsolved part need not wait for the parts that share its code.
   */
  private List<Part> withWorkInProgressFirst(List<Part> parts) {
    Stream<Part> inProgress =
        parts.stream()
            .filter(part -> assignment.findLastPass(part).isEmpty())
            .limit(1)
            .filter(assignment::isBeingWorkedOn);
    return Stream.concat(inProgress, parts.stream()).distinct().toList();
  }

  private boolean mayGoOn() {
    return request.goesOnAfterFailure() || built.values().stream().allMatch(PartStatus::isSolved);
  }

  /** A learner solves one part at a time, so only several new passes suggest a finished project. */
  private boolean willProbablyReachAllParts() {
    long newResults =
        built.values().stream().filter(status -> status.origin() == Origin.THIS_CHECK).count();
    return request.goesOnAfterFailure() || (mayGoOn() && newResults > 1);
  }

  private Optional<PartStatus> statusOf(Part part) {
    if (!hasProgram(part)) {
      return Optional.of(
          new PartStatus(
              part,
              "",
              /* isBean= */ false,
              new NoProgram(assignment.adviceOnMissingProgram(part)),
              Origin.THIS_CHECK,
              assignment.describeOtherPrograms(part)));
    }
    return Optional.ofNullable(built.get(part.name()))
        .or(() -> assignment.findLastPass(part).map(pass -> toStatus(part, pass)));
  }

  private PartStatus toStatus(Part part, ResultOfBuild tested) {
    ProgramSettings settings = programOf(part);
    String name =
        settings
            .source()
            .map(Path::toString)
            .orElseGet(() -> WhoseNodes.nameOf(part, settings.program()));
    return new PartStatus(
        part,
        name,
        settings.program().isEmpty(),
        tested.result(),
        tested.origin(),
        tested.result().verdict().allowsProgress()
            ? List.of()
            : assignment.describeOtherPrograms(part));
  }

  private boolean hasProgram(Part part) {
    return assignment.programOf(part).isPresent();
  }

  private ProgramSettings programOf(Part part) {
    return assignment.programOf(part).orElseThrow();
  }
}
