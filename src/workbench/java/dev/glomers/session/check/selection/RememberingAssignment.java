package dev.glomers.session.check.selection;

import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.session.project.ProgramSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The programs of a learner's project, with the passes that the project remembers. */
abstract class RememberingAssignment implements Assignment {
  private final RememberedPasses passes;
  private final List<Part> course;

  RememberingAssignment(RememberedPasses passes, List<Part> course) {
    this.passes = passes;
    this.course = course;
  }

  /** Returns a hash of the files on which a program probably depends. */
  abstract String sourcesHash(ProgramSettings program);

  /** Returns whether such a file has been saved since the check began. */
  abstract boolean hasChanged(ProgramSettings program) throws IOException;

  @Override
  public Optional<ResultOfBuild> findLastPass(Part part) {
    return programOf(part)
        .filter(program -> !passes.isOfAnotherProgram(part, program.identity()))
        .flatMap(program -> passes.findLastPass(part, sourcesHash(program)));
  }

  @Override
  public boolean maySkip(Part part) {
    return findLastPass(part)
        .filter(pass -> passes.acceptsWithoutBuild(pass, isSuperseded(part)))
        .isPresent();
  }

  /**
   * Returns whether the next part of the challenge has the same program. The learner then changes
   * that program for the next part, which may give up a property: 3e is slower than 3d allows.
   */
  private boolean isSuperseded(Part part) {
    int next = course.stream().map(Part::name).toList().indexOf(part.name()) + 1;
    if (next == 0
        || next == course.size()
        || !challengeOf(course.get(next)).equals(challengeOf(part))) {
      return false;
    }
    ProgramSettings program = programOf(part).orElseThrow();
    return programOf(course.get(next)).filter(program::selectsSameAs).isPresent();
  }

  @Override
  public boolean isBeingWorkedOn(Part part) {
    return sourcesHashOf(part).filter(hash -> passes.isBeingWorkedOn(part, hash)).isPresent();
  }

  @Override
  public BuildPipeline.PassFinder passes() {
    return passes;
  }

  @Override
  public void record(Part part, ResultOfBuild tested) throws IOException {
    ProgramSettings program = programOf(part).orElseThrow();
    // After a save during the check, it is unknown which version of the source was tested.
    passes.record(
        part, program.identity(), hasChanged(program) ? "" : sourcesHash(program), tested);
  }

  private Optional<String> sourcesHashOf(Part part) {
    return programOf(part).map(this::sourcesHash);
  }

  /** Returns the number of a part's challenge. A part beyond the course is its own challenge. */
  static String challengeOf(Part part) {
    return Course.lessonOf(part).map(Lesson::challenge).orElse(part.name());
  }
}
