package dev.glomers.check.selection;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.Solution;
import dev.glomers.session.course.Course;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the command line asks of a check.
 *
 * @param spec holds the properties, and the program or solution if the command line names one
 * @param course the 14 parts, with the properties of the command line
 * @param parts the parts to check, in the order of the course
 * @param namesParts false for a plain {@code glomers check}, which looks for the first unsolved
 *     part
 * @param rerun whether to use no result of an earlier check
 */
public record CheckRequest(
    TestSpec spec, List<Part> course, List<Part> parts, boolean namesParts, boolean rerun) {
  /**
   * Looks up the parts that a spec selects.
   *
   * @throws dev.glomers.support.error.UserError if the part or the solution does not exist
   */
  public static CheckRequest of(TestSpec spec, boolean namesParts, boolean rerun) {
    List<Part> course = selectCourse(spec);
    List<Part> parts = spec.selectsAllParts() ? course : PartSelector.selectPartsOrChallenge(spec);
    return new CheckRequest(spec, course, parts, namesParts, rerun);
  }

  /**
   * Looks up the parts that a spec selects in a Quarkus project. Such a project may define only
   * some parts of the course, and further parts of its own.
   */
  static CheckRequest ofBeans(TestSpec spec, boolean namesParts, boolean rerun) {
    boolean namesSolution = spec.properties().containsKey(Solution.PROPERTY);
    List<String> defined = new ArrayList<>(Parts.find().names());
    List<Part> course = new ArrayList<>(selectCourse(spec));
    course.removeIf(part -> !namesSolution && !defined.remove(part.name()));
    List<Part> parts = new ArrayList<>();
    if (!spec.selectsAllParts()) {
      parts.addAll(PartSelector.selectPartsOrChallenge(spec));
    } else {
      parts.addAll(course);
      if (!namesSolution) {
        defined.forEach(name -> parts.addAll(PartSelector.select(spec.but().part(name).build())));
      }
    }
    UserError.throwUnless(
        !parts.isEmpty(),
        "the project has no part: select a bean in application.properties, as in"
            + " %1-echo.glomers.challenge=my-echo");
    return new CheckRequest(
        spec, course, PartSelector.skipPartsWithoutWorkload(parts), namesParts, rerun);
  }

  private static List<Part> selectCourse(TestSpec spec) {
    return Course.lessons().stream()
        .flatMap(lesson -> PartSelector.select(spec.but().part(lesson.number()).build()).stream())
        .toList();
  }

  public CheckRequest withRerun(boolean value) {
    return new CheckRequest(spec, course, parts, namesParts, value);
  }

  /** Returns whether to check a project, instead of the nodes that the command line names. */
  public boolean usesProject() {
    return spec.program() == null && !spec.properties().containsKey(Solution.PROPERTY);
  }

  /** Only a plain check takes a pass from an earlier check instead of running the tests. */
  boolean reusesPasses() {
    return !namesParts && !rerun;
  }

  boolean coversCourse() {
    return spec.selectsAllParts();
  }

  boolean goesOnAfterFailure() {
    return namesParts && coversCourse();
  }

  public Optional<UserProgram> namedProgram() {
    return Optional.ofNullable(spec.program());
  }

  /** Returns the settings of the program or solution that the command line names. */
  ProgramSettings namedSettings(Path directory) {
    return namedProgram()
        .map(program -> ProgramSettings.of(directory, program))
        .orElse(ProgramSettings.ofJavaSolution(directory));
  }
}
