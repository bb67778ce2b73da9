package dev.glomers.session.check;

import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.session.project.Project;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The programs that a project's {@code glomers.properties} names, or that a search finds. */
final class ProjectAssignment extends RememberingAssignment {
  private final Project project;
  private final ProgramTester tester;
  private final List<Part> course;

  /** The part for which the project's only node is tried if no part has a program. */
  private final Part firstAskedPart;

  ProjectAssignment(
      Project project, RememberedPasses passes, ProgramTester tester, CheckRequest request) {
    super(passes, request.course());
    this.project = project;
    this.tester = tester;
    course = request.course();
    firstAskedPart = request.parts().get(0);
  }

  @Override
  public Optional<ProgramSettings> programOf(Part part) {
    boolean isFirst = part.name().equals(firstAskedPart.name());
    return project.programOf(part).or(() -> isFirst ? project.unassignedNode() : Optional.empty());
  }

  @Override
  public void searchMissing() throws IOException {
    project.probe(this::probe);
  }

  private Set<String> probe(UserProgram program, List<String> challenges) throws IOException {
    List<Part> parts =
        course.stream().filter(part -> challenges.contains(challengeOf(part))).toList();
    return tester.probe(program, parts).stream()
        .map(ProjectAssignment::challengeOf)
        .collect(Collectors.toSet());
  }

  @Override
  public List<String> adviceOnMissingProgram(Part part) {
    List<String> sentences = new ArrayList<>(project.describeSkippedPrograms());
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
