package dev.glomers.check.selection;

import dev.glomers.check.ladder.PartResult.NoProgram;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.sweep.Verdict;
import java.util.List;
import java.util.Optional;

/**
 * Everything that one check knows at its end.
 *
 * @param spec holds the program and the properties of the command line, which every suggested
 *     command repeats
 * @param shownParts the parts of the course, and a further part if the user has named one
 * @param askedParts the parts that the user has asked about
 * @param statuses the shown parts that have a result or a remembered pass, in the same order
 */
public record CheckResult(
    TestSpec spec, List<Part> shownParts, List<Part> askedParts, List<PartStatus> statuses)
    implements CheckOutcome {
  public Optional<PartStatus> statusOf(Part part) {
    return statuses.stream().filter(status -> status.part().name().equals(part.name())).findFirst();
  }

  /**
   * Returns the command that checks one part again, with the settings that it had in this check.
   */
  public String commandFor(Part part, List<String> options) {
    return ReplayCommand.formatCheck(
        spec.withOutsideSettings(part), Course.numberOf(part), options.toArray(String[]::new));
  }

  /** Returns this result without the parts that the user has not asked about. */
  public CheckResult ofAskedParts() {
    return new CheckResult(spec, askedParts, askedParts, answers());
  }

  /** Returns the statuses of the parts that the user has asked about. */
  public List<PartStatus> answers() {
    return askedParts.stream().flatMap(part -> statusOf(part).stream()).toList();
  }

  /**
   * Returns the parts that need the user's work. A part without a program counts only once all
   * programs pass, and only the first such part does.
   */
  public List<PartStatus> unsolved() {
    List<PartStatus> all = answers().stream().filter(status -> !status.isSolved()).toList();
    List<PartStatus> withProgram =
        all.stream().filter(status -> !(status.result() instanceof NoProgram)).toList();
    return withProgram.isEmpty() ? all.stream().limit(1).toList() : withProgram;
  }

  /** Returns the part to show in detail: the first unsolved part, or the only part asked about. */
  public Optional<PartStatus> focus() {
    return (askedParts.size() == 1 ? answers() : unsolved()).stream().findFirst();
  }

  /** A program that does not build gives status 2, even if another part has failed. */
  @Override
  public ExitStatus exitStatus() {
    List<Verdict> verdicts = answers().stream().map(status -> status.result().verdict()).toList();
    return verdicts.contains(Verdict.NO_VERDICT)
        ? ExitStatus.ERROR
        : Verdict.worstOf(verdicts.stream()).exitStatus();
  }
}
