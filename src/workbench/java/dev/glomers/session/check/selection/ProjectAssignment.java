package dev.glomers.session.check.selection;

import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.session.project.Project;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The programs that a project's {@code glomers.properties} names, or that a search finds. */
final class ProjectAssignment extends RememberingAssignment {
  private final Path root;
  private final BuildPipeline pipeline;
  private final CheckRequest request;
  private final Consumer<String> notices;

  /** The nodes that could not be built or started for their probe. */
  private final List<UserProgram> brokenNodes = new ArrayList<>();

  private final List<UserProgram> probedNodes = new ArrayList<>();
  private Project project;

  ProjectAssignment(
      Path root,
      RememberedPasses passes,
      BuildPipeline pipeline,
      CheckRequest request,
      Consumer<String> notices)
      throws IOException {
    super(passes, request.course());
    this.root = root;
    this.pipeline = pipeline;
    this.request = request;
    Set<String> printed = new HashSet<>();
    this.notices =
        text -> {
          if (printed.add(text)) {
            notices.accept(text);
          }
        };
    project =
        new Project(
            root, request.namedProgram(), /* mustProbe= */ false, this::probe, this.notices);
  }

  @Override
  public void searchMissing() throws IOException {
    if (project.isConfigured()) {
      project =
          new Project(root, request.namedProgram(), /* mustProbe= */ true, this::probe, notices);
    }
  }

  private Set<String> probe(UserProgram program, List<String> challenges) throws IOException {
    List<Part> parts =
        request.course().stream().filter(part -> challenges.contains(challengeOf(part))).toList();
    probedNodes.add(program);
    try {
      return pipeline.probe(program, parts).stream()
          .map(ProjectAssignment::challengeOf)
          .collect(Collectors.toSet());
    } catch (UserError e) {
      // One broken program must not hide the others.
      notices.accept("cannot tell what %s answers: %s".formatted(program.name(), e.getMessage()));
      brokenNodes.add(program);
      return Set.of();
    }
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
        .stream().findFirst().map(node -> ProgramSettings.of(root, node));
  }

  @Override
  public List<String> describeOtherPrograms(Part part) {
    Optional<ProgramSettings> tested = programOf(part);
    if (tested.isEmpty()) {
      return describeCandidates(part);
    }
    String number = Course.numberOf(part);
    List<UserProgram> others =
        Course.lessonOf(part)
            .map(lesson -> project.alternativesTo(tested.get(), lesson))
            .orElse(List.of());
    if (others.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add("If another of your programs solves %s, try it:".formatted(number));
    others.forEach(other -> lines.addAll(commandThatTries(other, part)));
    lines.add("To keep it, add its line to the end of %s:".formatted(ProjectFile.NAME));
    others.forEach(other -> lines.add("  " + project.lineThatSelects(number, other)));
    return lines;
  }

  /** A program for several challenges loses a part whose probe fails, perhaps because of a bug. */
  private List<String> describeCandidates(Part openPart) {
    List<String> lines = new ArrayList<>(project.describeUnusedPrograms());
    if (probedNodes.size() == 1) {
      lines.add("If your program should answer this part's requests, see why it does not:");
      lines.addAll(commandThatTries(probedNodes.get(0), openPart));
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

  @Override
  String sourcesHash(ProgramSettings program) {
    return project.sourcesHash(program);
  }

  @Override
  boolean hasChanged(ProgramSettings program) throws IOException {
    return project.hasChanged(program);
  }
}
