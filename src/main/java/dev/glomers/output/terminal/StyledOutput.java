package dev.glomers.output.terminal;

import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi.Style;

/** Prints lines with colors on a command's stdout. The colors appear only on a terminal. */
public record StyledOutput(CommandLine command) {
  /** Returns the text with the escape sequences of the styles around it, if colors are enabled. */
  public String style(String text, Style... styles) {
    return hasColors() && styles.length > 0 && !text.isEmpty()
        ? Style.on(styles) + text + Style.reset.on()
        : text;
  }

  /**
   * Prints a line that may contain styles. The line bypasses the {@link Terminal}'s filter, so any
   * text from nodes or files must have passed through a {@link Layout}.
   */
  public void println(String line) {
    if (hasColors()) {
      command.getOut().flush();
      Terminal.printStyledLine(line);
    } else {
      command.getOut().println(line);
    }
  }

  private boolean hasColors() {
    return command.getColorScheme().ansi().enabled();
  }
}
