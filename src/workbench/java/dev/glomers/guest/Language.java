package dev.glomers.guest;

import dev.glomers.workload.evidence.SourceLine;
import java.util.List;

/**
 * The knowledge about one programming language that both platforms need. Each platform extends this
 * interface with its own needs, and a package such as {@code guest.go} implements the extensions.
 */
public interface Language {
  /**
   * A call on a stack.
   *
   * @param function the name to show to the user, such as {@code store.(*Store).add}
   */
  record Frame(String function, SourceLine line) {}

  /**
   * Returns the calls of the node's own code in the stack trace of a panic, innermost first. The
   * list is empty if the text has no stack trace in this language's format.
   *
   * @param stderr the text that follows the first line of the panic
   */
  default List<Frame> ownFramesOfPanic(String stderr) {
    return List.of();
  }
}
