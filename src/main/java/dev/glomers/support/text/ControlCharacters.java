package dev.glomers.support.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes the characters that a terminal would obey or hide as JSON escapes: a backslash, {@code u}
 * and four digits for each UTF-16 code unit.
 */
public final class ControlCharacters {
  /**
   * Unicode's control characters, format characters such as the bidirectional overrides, unpaired
   * surrogates, and separators, of which the spaces look like the ordinary space.
   */
  private static final String CATEGORIES = "\\p{Cc}\\p{Cf}\\p{Cs}\\p{Z}";

  /**
   * The other code points that have no glyph: those that Unicode calls default ignorable, such as
   * fillers and variation selectors, and the blank Braille pattern.
   */
  private static final String BLANKS =
      "\\x{34f}\\x{115f}\\x{1160}\\x{17b4}\\x{17b5}\\x{180b}-\\x{180f}\\x{2065}\\x{2800}\\x{3164}"
          + "\\x{fe00}-\\x{fe0f}\\x{ffa0}\\x{fff0}-\\x{fff8}\\x{e0000}-\\x{e0fff}";

  /** Matches one such character, unless it is printable ASCII, a tab or a line end. */
  private static final Pattern HIDDEN =
      Pattern.compile("(?![ -~\\t]|\\r?\\n)[" + CATEGORIES + BLANKS + "]");

  private ControlCharacters() {}

  /** Replaces the control and invisible characters in a text, except tabs and line ends. */
  public static String escape(String text) {
    return HIDDEN
        .matcher(text)
        .replaceAll(match -> Matcher.quoteReplacement(toJsonEscapes(match.group())));
  }

  private static String toJsonEscapes(String character) {
    return character.chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining());
  }
}
