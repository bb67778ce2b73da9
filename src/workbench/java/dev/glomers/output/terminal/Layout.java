package dev.glomers.output.terminal;

import dev.glomers.support.text.ControlCharacters;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jline.utils.WCWidth;

/**
 * Wraps text to the width of the output. {@link #current} returns the layout to use.
 *
 * <p>A line breaks at a space, or after a comma in JSON, so that the user can search for any token
 * that the text quotes. Only a token that is longer than a line is broken. No text is omitted.
 *
 * @param width the number of columns that a line may fill
 */
public record Layout(int width) {
  /** Longer lines of prose are hard to read, even if the terminal has room for them. */
  private static final int MAX_PROSE_WIDTH = 100;

  private static final int HANGING_INDENT = 2;

  /** Matches a line's indentation and, as group 1, a time such as {@code 5.759 s} after it. */
  private static final Pattern INDENT_AND_TIME = Pattern.compile(" *(\\d+\\.\\d+ s {2,})?");

  /** Matches the space between a number and its unit of time, or before the number of a line. */
  private static final Pattern BINDING_SPACE = Pattern.compile("(?<=\\d) m?s\\b|(?<=: line) \\d");

  /** Returns the layout for the output of this process. */
  public static Layout current() {
    return new Layout(TerminalWidth.current());
  }

  /** Returns the number of columns that a text fills. A wide character fills two. */
  public static int columns(String text) {
    return text.codePoints().map(codePoint -> Math.max(0, WCWidth.wcwidth(codePoint))).sum();
  }

  /** Returns the longest start of a text that fills at most this number of columns. */
  public static String longestPrefix(String text, int maxColumns) {
    int end = 0;
    while (end < text.length()
        && columns(text.substring(0, text.offsetByCodePoints(end, 1))) <= maxColumns) {
      end = text.offsetByCodePoints(end, 1);
    }
    return text.substring(0, end);
  }

  /** Returns the text as it must be printed: on one line, and without any control character. */
  public static String printable(String text) {
    return ControlCharacters.escape(text)
        .replace("\t", "  ")
        .replace("\r", "\\r")
        .replace("\n", "\\n");
  }

  /** Returns the layout for sentences, which do not use the whole of a very wide terminal. */
  public Layout forProse() {
    return new Layout(Math.min(width, MAX_PROSE_WIDTH));
  }

  /** Wraps a sentence or a paragraph after a label, and aligns all its lines with the first. */
  public List<String> paragraph(String label, String text) {
    return forProse().wrap(label, columns(label), text);
  }

  /**
   * Wraps one item of a list, such as an event or a stack frame, and keeps the item's indentation.
   * If the item begins with a time, its further lines align with the text after the time. Otherwise
   * they have a hanging indent.
   */
  public List<String> item(String text) {
    String line = printable(text);
    Matcher start = INDENT_AND_TIME.matcher(line);
    int textStart = start.lookingAt() ? Math.min(start.end(), width / 2) : 0;
    int indent = start.group(1) == null ? textStart + HANGING_INDENT : textStart;
    return wrap(line.substring(0, textStart), indent, line.substring(textStart));
  }

  /**
   * Wraps a text to the full width.
   *
   * @param prefix the start of the first line, which must be much shorter than the width
   * @param indent the number of spaces at the start of each further line
   */
  public List<String> wrap(String prefix, int indent, String text) {
    List<String> lines = new ArrayList<>();
    String line = prefix;
    int room = width - Math.max(indent, columns(prefix));
    for (String piece : pieces(printable(text), room)) {
      if (columns(line) + columns(piece.stripTrailing()) > width) {
        lines.add(line.stripTrailing());
        line = " ".repeat(indent);
      }
      line += piece;
    }
    lines.add(line.stripTrailing());
    return lines;
  }

  /** Splits a text at the best places for line breaks that leave no piece wider than the room. */
  private static List<String> pieces(String text, int room) {
    List<String> pieces = new ArrayList<>();
    for (String token : tokens(text)) {
      if (columns(token.stripTrailing()) <= room) {
        pieces.add(token);
        continue;
      }
      for (String part : token.split("(?<=[ ,/])(?! )", -1)) {
        if (columns(part.stripTrailing()) <= room) {
          pieces.add(part);
        } else {
          part.codePoints().mapToObj(Character::toString).forEach(pieces::add);
        }
      }
    }
    return pieces;
  }

  /** Splits a text after spaces and after the commas of JSON, but not within a JSON string. */
  private static List<String> tokens(String text) {
    List<String> tokens = new ArrayList<>();
    Matcher binding = BINDING_SPACE.matcher(text).useTransparentBounds(true);
    int tokenStart = 0;
    int jsonDepth = 0;
    boolean inString = false;
    boolean afterBackslash = false;
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (inString) {
        inString = character != '"' || afterBackslash;
        afterBackslash = character == '\\' && !afterBackslash;
      } else if (character == '"') {
        inString = jsonDepth > 0;
      } else if (character == '{' || character == '[') {
        jsonDepth++;
      } else if (character == '}' || character == ']') {
        jsonDepth = Math.max(0, jsonDepth - 1);
      } else if (character == ' ' || (character == ',' && jsonDepth > 0)) {
        if (!text.startsWith(" ", i + 1) && !binding.region(i, text.length()).lookingAt()) {
          tokens.add(text.substring(tokenStart, i + 1));
          tokenStart = i + 1;
        }
      }
    }
    tokens.add(text.substring(tokenStart));
    return tokens;
  }
}
