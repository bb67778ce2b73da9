package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.support.text.ShellWords;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how the built application finds the width of its output. */
@Requires(Tool.PYTHON)
class TerminalWidthIT {
  /** A Python program that runs a shell command in a pseudo-terminal, and copies its output. */
  private static final String IN_TERMINAL =
      """
      import os, subprocess, sys
      reader, terminal = os.openpty()
      subprocess.run(sys.argv[1], shell=True, stdin=terminal, stdout=terminal, stderr=terminal)
      print(os.read(reader, 4096).decode())
      """;

  /** A command whose error message lists all parts, and so fills lines of any usual width. */
  private static final String COMMAND = ShellWords.quote(Shell.GLOMERS) + " simulate 9";

  @TempDir Path directory;

  private int widestLineInTerminalOf120Columns(String command) throws Exception {
    Shell shell = new Shell(directory, Map.of());
    String output =
        shell.output("python3", "-c", IN_TERMINAL, "unset COLUMNS; stty cols 120; " + command);
    return output.lines().mapToInt(String::length).max().orElseThrow();
  }

  @Test
  void outputUsesTheWidthOfTheTerminal() throws Exception {
    assertThat(widestLineInTerminalOf120Columns(COMMAND)).isBetween(101, 120);
  }

  @Test
  @Tag("long")
  void variableOverridesTheTerminal() throws Exception {
    assertThat(widestLineInTerminalOf120Columns("COLUMNS=100 " + COMMAND)).isBetween(81, 100);
  }

  @Test
  @Tag("long")
  void outputToAPipeHas80Columns() throws Exception {
    assertThat(widestLineInTerminalOf120Columns(COMMAND + " 2>&1 | cat")).isBetween(61, 80);
  }
}
