package dev.glomers.session.nodes;

import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Layout;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.util.List;

/**
 * A program cannot be started as the user has named it, and the right way to name it is known. The
 * message spells the correction as options of the command line.
 */
public final class MisnamedProgram extends UserError {
  private static final long serialVersionUID = 1L;

  private static final String ADVICE = ". Name the program like this, at the end of the command:";

  private final String problem;
  private final transient UserProgram corrected;

  MisnamedProgram(String problem, UserProgram corrected) {
    super(problem + ADVICE + " " + ReplayCommand.formatProgram(corrected));
    this.problem = problem;
    this.corrected = corrected;
  }

  /** Returns the message without the correction, and without a final period. */
  public String problem() {
    return problem;
  }

  /** Returns the message up to its options. */
  public String introduction() {
    return problem + ADVICE;
  }

  /** Returns the corrected options, as lines that can be pasted into a shell. */
  public List<String> optionLines() {
    return CommandLayout.wrap("  ", ReplayCommand.formatProgram(corrected), Layout.current());
  }

  public UserProgram corrected() {
    return corrected;
  }
}
