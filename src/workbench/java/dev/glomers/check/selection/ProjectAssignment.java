package dev.glomers.check.selection;

import dev.glomers.check.guess.Discovery;
import dev.glomers.check.guess.Discovery.Probe;
import dev.glomers.check.guess.Guess;
import dev.glomers.check.guess.TrialResult;
import dev.glomers.guest.jvm.JvmProgram;
import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.session.WorkloadDetector.Reactions;
import dev.glomers.session.course.Course;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import dev.glomers.support.files.FileSnapshot;
import dev.glomers.support.installation.CommandPath;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The programs that a project's {@code glomers.properties} names, or that a search finds. */
final class ProjectAssignment implements Assignment, Discovery.Prober {
  private final Path root;
  private final Builder builder;
  private final BuildPipeline pipeline;
  private final CheckRequest request;
  private final Consumer<String> notices;

  /** The nodes that could not be built or started for their probe. */
  private final Set<UserProgram> brokenNodes = new LinkedHashSet<>();

  private final Set<UserProgram> probedNodes = new LinkedHashSet<>();
  private final Guess project;

  ProjectAssignment(
      Path root,
      Builder builder,
      BuildPipeline pipeline,
      CheckRequest request,
      Consumer<String> notices)
      throws IOException {
    this.root = root;
    this.builder = builder;
    this.pipeline = pipeline;
    this.request = request;
    this.notices = notices;
    project = new Guess(root, Course.numberOf(request.parts().get(0)), this, notices);
  }

  @Override
  public void searchMissing() throws IOException {
    project.searchMissing();
  }

  @Override
  public void verifyGuess(Part part) throws IOException {
    if (project.programOf(part).isPresent()) {
      project.verifyGuess(part, Course.challengeOf(part));
    }
  }

  @Override
  public Optional<Guess> project() {
    return Optional.of(project);
  }

  @Override
  public TrialResult tryInCopy(UserProgram script) throws IOException {
    return builder.tryInCopy(root, script);
  }

  void saveGuesses() throws IOException {
    project.saveGuesses();
  }

  @Override
  public Optional<Probe> probe(UserProgram program, List<String> challenges) throws IOException {
    List<Part> parts = new ArrayList<>(request.course());
    parts.removeIf(part -> !challenges.contains(Course.challengeOf(part)));
    probedNodes.add(program);
    try {
      Reactions reactions = pipeline.probe(program, parts);
      return Optional.of(
          new Probe(challengesOf(reactions.answered()), challengesOf(reactions.broken())));
    } catch (EOFException endedBeforeInit) {
      return Optional.empty();
    } catch (UserError e) {
      // One broken program must not hide the others.
      notices.accept("cannot tell what %s answers: %s".formatted(program.name(), e.getMessage()));
      brokenNodes.add(program);
      return Optional.of(Probe.NOTHING);
    }
  }

  private static Set<String> challengesOf(List<Part> parts) {
    return parts.stream().map(Course::challengeOf).collect(Collectors.toSet());
  }

  @Override
  public Optional<ProgramSettings> programOf(Part part) {
    return project.programOf(part).or(() -> findStandIn(part));
  }

  /**
   * Gives the first part without a program to a node that has failed its probe. The test of that
   * part then shows the user the reason, such as the compiler's messages.
   */
  private Optional<ProgramSettings> findStandIn(Part part) {
    Optional<String> firstOpenPart =
        request.parts().stream()
            .filter(each -> project.programOf(each).isEmpty())
            .map(Part::name)
            .findFirst();
    if (project.isConfigured() || !firstOpenPart.equals(Optional.of(part.name()))) {
      return Optional.empty();
    }
    boolean hasNoProgram =
        request.course().stream().map(project::programOf).allMatch(Optional::isEmpty);
    return (hasNoProgram ? probedNodes : brokenNodes)
        .stream()
            .filter(node -> !project.isInUse(node))
            .findFirst()
            .map(node -> ProgramSettings.of(root, node));
  }

  /** A program for several challenges loses a part whose probe fails, perhaps because of a bug. */
  @Override
  public List<String> describeCandidates(Part openPart) {
    List<String> lines = new ArrayList<>(project.describeUnusedPrograms(Course.numberOf(openPart)));
    if (probedNodes.size() == 1) {
      lines.add("If your program should answer this part's requests, see why it does not:");
      lines.addAll(commandThatTries(probedNodes.iterator().next(), openPart));
    }
    return lines;
  }

  private List<String> commandThatTries(UserProgram program, Part part) {
    TestSpec spec = request.spec().but().program(program).build();
    return CommandLayout.wrap(
        "  ", ReplayCommand.formatCheck(spec, Course.numberOf(part)), Layout.current());
  }

  @Override
  public List<String> adviceOnMissingProgram(Part part) {
    List<String> sentences = new ArrayList<>(project.problems());
    sentences.add(
        "Write one, or name it in %s, as in %s.go=<directory> or %2$s.bin=<file>."
            .formatted(ProjectFile.NAME, Course.numberOf(part)));
    return sentences;
  }

  /** A simulated module sees no file of this machine. See also {@link PartJudge}. */
  @Override
  public Optional<Inputs> inputsOf(Part part, ProgramSettings settings, NodesUnderTest nodes)
      throws IOException {
    Map<String, String> build = Map.of("its compiled program", nodes.buildHash().orElse(""));
    if (nodes instanceof NodesUnderTest.Simulated) {
      Map<String, String> values = Inputs.withVariables(build, nodes.relevantVariables());
      return Optional.of(new Inputs(values, FileSnapshot.EMPTY));
    }
    return Optional.of(
        nodes.buildHash().isPresent()
            ? Inputs.withEnvironment(build, settings.pathsInArguments())
            : inputsOfExecutable(settings));
  }

  @Override
  public Optional<Inputs> inputsWithoutBuild(ProgramSettings settings) throws IOException {
    UserProgram program = settings.program().orElseThrow();
    boolean isCompiled = program.isSource() || JvmProgram.at(program.path()).isPresent();
    return isCompiled ? Optional.empty() : Optional.of(inputsOfExecutable(settings));
  }

  /**
   * Of a program that Glomers has not compiled, nothing says which files it reads, so all files of
   * the project count.
   */
  private Inputs inputsOfExecutable(ProgramSettings settings) throws IOException {
    List<Path> paths = new ArrayList<>(settings.pathsInArguments());
    Path program = settings.program().orElseThrow().path();
    paths.add(CommandPath.find(program).orElse(program).toAbsolutePath().normalize());
    paths.add(root);
    return Inputs.withEnvironment(Map.of(), paths);
  }
}
