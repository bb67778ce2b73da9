package dev.glomers.output.terminal;

import java.io.PrintStream;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A destination of text for people, such as stdout. Only stdout on a terminal shows styles. */
public final class Console {
  /** A color or weight of text, with its code in an ANSI escape sequence. */
  public enum Style {
    BOLD(1),
    FAINT(2),
    RED(31),
    GREEN(32);

    private final int code;

    Style(int code) {
      this.code = code;
    }
  }

  private static final String RESET = "\033[0m";

  private static volatile boolean usesEscapeSequences;

  private final PrintStream stream;
  private final boolean showsStyles;

  /** Creates a console that shows no styles. */
  public Console(PrintStream stream) {
    this(stream, /* showsStyles= */ false);
  }

  private Console(PrintStream stream, boolean showsStyles) {
    this.stream = stream;
    this.showsStyles = showsStyles;
  }

  public static Console stdout() {
    return new Console(System.out, usesEscapeSequences);
  }

  public static Console stderr() {
    return new Console(System.err);
  }

  /** Turns styles and the status line of a {@link Progress} on or off for this process. */
  public static void useEscapeSequences(boolean enabled) {
    usesEscapeSequences = enabled;
  }

  static boolean usesEscapeSequences() {
    return usesEscapeSequences;
  }

  public void println(String line) {
    stream.println(line);
  }

  /** Prints an empty line and then the given lines. Prints nothing if there are no lines. */
  public void printSection(List<String> lines) {
    if (!lines.isEmpty()) {
      stream.println();
      lines.forEach(stream::println);
    }
  }

  /** Prints an empty line and then a text, which is wrapped to the width of the terminal. */
  public void printParagraph(String text) {
    printSection(Layout.current().paragraph("", text));
  }

  /** Prints a label and a shell command, which can be pasted even if it fills several lines. */
  public void printCommand(String label, String command) {
    CommandLayout.labeled(label, command, Layout.current()).forEach(stream::println);
  }

  /** Prints lines in bold, so that the eye finds them first. */
  public void printBold(List<String> lines) {
    lines.forEach(line -> printStyled(style(Layout.printable(line), Style.BOLD)));
  }

  /** Returns the text with the escape sequences of the styles around it, if styles are shown. */
  public String style(String text, Style... styles) {
    if (!showsStyles || text.isEmpty()) {
      return text;
    }
    return Stream.of(styles).map(style -> "\033[" + style.code + "m").collect(Collectors.joining())
        + text
        + RESET;
  }

  /**
   * Prints a line that may contain {@linkplain #style styles}. The line bypasses the {@link
   * Terminal}'s filter, so any text from nodes or files must have passed through a {@link Layout}.
   */
  public void printStyled(String line) {
    if (showsStyles) {
      Terminal.printStyledLine(line);
    } else {
      stream.println(line);
    }
  }
}
