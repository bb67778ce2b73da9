package dev.glomers.output.terminal;

import dev.glomers.support.text.ControlCharacters;
import dev.glomers.support.text.ShellWords;
import java.util.ArrayList;
import java.util.List;

/**
 * Wraps a shell command so that it keeps its meaning when the user pastes it into a POSIX shell.
 * Each line but the last ends with a backslash, and an option stays beside its value if it can.
 */
public final class CommandLayout {
  private static final String INDENT = "  ";
  private static final String CONTINUATION = " \\";

  private final int maxLineWidth;
  private final String indent;
  private final List<String> lines = new ArrayList<>();
  private String line;

  private CommandLayout(String firstIndent, Layout layout) {
    maxLineWidth = layout.width() - CONTINUATION.length();
    indent = firstIndent + INDENT;
    line = firstIndent;
  }

  /**
   * Returns an indented label and a command. Both share one line if they fit. Otherwise the command
   * gets lines of its own, which the user can select without the label.
   */
  public static List<String> labeled(String label, String command, Layout layout) {
    String oneLine = ControlCharacters.escape(INDENT + label + " " + command);
    if (Layout.columns(oneLine) <= layout.width()) {
      return List.of(oneLine);
    }
    List<String> lines = new ArrayList<>(List.of(INDENT + label));
    lines.addAll(wrap(INDENT + INDENT, command, layout));
    return List.copyOf(lines);
  }

  /** Returns the lines of a command. The lines after the first are indented further. */
  public static List<String> wrap(String indent, String command, Layout layout) {
    String escaped = ControlCharacters.escape(command);
    if (Layout.columns(indent + escaped) <= layout.width()) {
      return List.of(indent + escaped);
    }
    CommandLayout wrapped = new CommandLayout(indent, layout);
    wrapped.groupOptionsWithValues(escaped).forEach(wrapped::append);
    wrapped.lines.add(wrapped.line);
    return wrapped.lines;
  }

  /** Splits a command into words, and joins each option with its value if both fit on a line. */
  private List<String> groupOptionsWithValues(String command) {
    List<String> groups = new ArrayList<>();
    String previous = "";
    for (String word : ShellWords.splitKeepingQuotes(command)) {
      String pair = previous + " " + word;
      if (previous.startsWith("-") && !word.startsWith("-") && fits(indent + pair)) {
        groups.set(groups.size() - 1, pair);
      } else {
        groups.add(word);
      }
      previous = word;
    }
    return groups;
  }

  private void append(String words) {
    if (!line.isBlank()) {
      if (fits(line + " " + words)) {
        line += " ";
      } else {
        lines.add(line + CONTINUATION);
        line = indent;
      }
    }
    appendAndBreak(words);
  }

  /**
   * Appends a word, and breaks it wherever a line is full. The rest of a broken word has no indent,
   * because the shell would take the indent for the end of the word.
   */
  private void appendAndBreak(String word) {
    boolean inSingleQuotes = false;
    boolean inDoubleQuotes = false;
    boolean afterBackslash = false;
    for (int codePoint : word.codePoints().toArray()) {
      String character = Character.toString(codePoint);
      // A backslash must stay on one line with the character that it escapes.
      String unbreakable = codePoint == '\\' ? "\\'" : character;
      if (!afterBackslash && !fits(line + unbreakable)) {
        // A backslash has no special meaning within single quotes, so leave them for the break.
        String quote = inSingleQuotes ? "'" : "";
        lines.add(line + quote + "\\");
        line = quote;
      }
      line += character;
      if (!afterBackslash) {
        inSingleQuotes ^= codePoint == '\'' && !inDoubleQuotes;
        inDoubleQuotes ^= codePoint == '"' && !inSingleQuotes;
      }
      afterBackslash = codePoint == '\\' && !afterBackslash && !inSingleQuotes;
    }
  }

  private boolean fits(String text) {
    return Layout.columns(text) <= maxLineWidth;
  }
}
