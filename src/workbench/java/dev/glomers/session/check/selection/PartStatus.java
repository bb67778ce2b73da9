package dev.glomers.session.check.selection;

import dev.glomers.part.Part;
import dev.glomers.session.check.ladder.PartResult;
import java.util.List;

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

    /** An earlier check has simulated the very same module, so a new run would be identical. */
    SAME_MODULE,

    /** An earlier check has tested a program that seems to be unchanged. */
    SIMILAR_PROGRAM,

    /** An earlier check has tested an earlier version of the program, or used another Glomers. */
    EARLIER_VERSION
  }

  /** Returns whether the result certainly belongs to today's program. */
  public boolean isCurrent() {
    return origin == Origin.THIS_CHECK || origin == Origin.SAME_MODULE;
  }

  boolean isSolved() {
    return result.verdict().allowsProgress();
  }
}
