package dev.glomers.support.text;

import java.util.regex.Pattern;

/**
 * Removes the escape sequences of ECMA-48 from the output of another program. Some programs write
 * colors and hyperlinks even to a pipe, which hide their errors from people and from our parsers.
 *
 * <p>The result is easier to read, but is not safe for a terminal: it still needs {@link
 * ControlCharacters#escape}, like any other foreign text.
 */
public final class EscapeSequences {
  /** Matches a control sequence (CSI), which sets a color, moves the cursor or erases text. */
  private static final String CONTROL_SEQUENCE = "(?:\\e\\[|\\x9b)[0-?]*+[ -/]*+[@-~]";

  /** Matches a complete control string, such as an OSC with a hyperlink or a window's title. */
  private static final String CONTROL_STRING =
      "(?:\\e[\\]PX^_]|[\\x90\\x98\\x9d-\\x9f])[^\\a\\e\\n\\x80-\\x9f]*+(?:\\a|\\e\\\\|\\x9c)";

  /** Matches any other sequence, such as the choice of a character set in {@code tput sgr0}. */
  private static final String SHORT_SEQUENCE = "\\e[ -/]*+[0-~]";

  private static final Pattern ANY_SEQUENCE =
      Pattern.compile(String.join("|", CONTROL_SEQUENCE, CONTROL_STRING, SHORT_SEQUENCE));

  private EscapeSequences() {}

  public static String removeFrom(String text) {
    // Nodes may log every message, and this test is much faster than the pattern.
    for (int i = 0; i < text.length(); i++) {
      if (Character.isISOControl(text.charAt(i))) {
        return ANY_SEQUENCE.matcher(text).replaceAll("");
      }
    }
    return text;
  }
}
