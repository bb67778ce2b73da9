package dev.glomers.check.selection;

import dev.glomers.check.guess.Rivalry;
import dev.glomers.check.ladder.PartResult;
import dev.glomers.part.Part;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.spec.WhoseNodes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A part's result, and how much that result says about the project as it is now.
 *
 * @param programName the name by which the user knows the part's program
 * @param isBean whether the program is a Java challenge, for which the runtime speaks the protocol
 * @param otherPrograms lines that show how to give an unsolved part another program of the project
 */
public record PartStatus(
    Part part,
    String programName,
    boolean isBean,
    PartResult result,
    Origin origin,
    List<String> otherPrograms) {
  /** Where a result comes from. Only a pass is ever taken from an earlier check. */
  public enum Origin {
    THIS_CHECK,

    /** An earlier check has tested the program, and nothing that it depends on has changed. */
    UNCHANGED,

    /** An earlier check has tested the program, which may have changed since. */
    EARLIER_VERSION
  }

  static PartStatus of(Part part, Assignment assignment, PartResult result, Origin origin) {
    Optional<ProgramSettings> settings = assignment.programOf(part);
    if (settings.isEmpty()) {
      return new PartStatus(part, "", false, result, origin, assignment.describeCandidates(part));
    }
    boolean isBean = settings.get().program().isEmpty();
    return new PartStatus(part, nameOf(part, settings.get()), isBean, result, origin, List.of());
  }

  static PartStatus of(Part part, Rivalry rivalry) {
    String name = nameOf(part, rivalry.unsolved());
    return new PartStatus(
        part, name, false, rivalry.result(), Origin.THIS_CHECK, rivalry.choices());
  }

  static String nameOf(Part part, ProgramSettings program) {
    return program
        .source()
        .map(Path::toString)
        .orElseGet(() -> WhoseNodes.nameOf(part, program.program()));
  }

  /** Returns whether this check has run the part's tests. */
  public boolean isCurrent() {
    return origin == Origin.THIS_CHECK;
  }

  boolean isSolved() {
    return result.verdict().allowsProgress();
  }
}
