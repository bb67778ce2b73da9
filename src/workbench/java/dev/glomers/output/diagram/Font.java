package dev.glomers.output.diagram;

import java.util.ArrayList;
import java.util.List;

/**
 * The fonts of a diagram. The viewer chooses the actual typeface, so widths are estimates. They fit
 * DejaVu, which is the widest of the common typefaces.
 */
enum Font {
  HEADLINE("headline", 16, /* isMonospaced= */ false),
  PROSE("prose", 13, /* isMonospaced= */ false),
  CODE("code", 12, /* isMonospaced= */ true);

  /** The first code point of the scripts and symbols whose glyphs are as wide as two letters. */
  private static final int FIRST_WIDE_CODE_POINT = 0x2e80;

  private final String cssClass;
  private final int size;
  private final boolean isMonospaced;

  Font(String cssClass, int size, boolean isMonospaced) {
    this.cssClass = cssClass;
    this.size = size;
    this.isMonospaced = isMonospaced;
  }

  String cssClass() {
    return cssClass;
  }

  /** Returns the CSS rule of this font's class. */
  String cssRule() {
    String family =
        isMonospaced ? "ui-monospace, Menlo, Consolas, monospace" : "Inter, system-ui, sans-serif";
    return ".sequence .%s { font: %dpx %s; }\n".formatted(cssClass, size, family);
  }

  int lineHeight() {
    return size * 7 / 5;
  }

  /** Returns the distance from the upper edge of a line to its baseline. */
  int baseline() {
    return size;
  }

  int widthOf(String text) {
    return (XmlText.printable(text).codePoints().map(this::advanceOf).sum() + 99) / 100;
  }

  /** Returns the width of a character in hundredths of a pixel. */
  private int advanceOf(int codePoint) {
    int percentOfSize;
    if (codePoint >= FIRST_WIDE_CODE_POINT) {
      percentOfSize = 125;
    } else if (isMonospaced) {
      percentOfSize = 61;
    } else if (" fijlrt.,:;'()[]".indexOf(codePoint) >= 0) {
      percentOfSize = 35;
    } else if ("mwMW@%".indexOf(codePoint) >= 0 || codePoint > '~') {
      percentOfSize = 98;
    } else {
      percentOfSize = codePoint >= 'a' ? 61 : 70;
    }
    return size * percentOfSize;
  }

  /**
   * Breaks a text into lines of at most the given width: at its line ends, at spaces, and within a
   * word only if that word is wider than a line. Returns at least one line.
   */
  List<String> wrap(String text, int width) {
    List<String> lines = new ArrayList<>();
    for (String paragraph : text.split("\r?\n", -1)) {
      String rest = XmlText.printable(paragraph);
      do {
        int end = endOfLine(rest, width);
        lines.add(rest.substring(0, end));
        rest = rest.substring(end).stripLeading();
      } while (!rest.isEmpty());
    }
    return lines;
  }

  /** Returns the index at which the first line of a printable text ends. */
  private int endOfLine(String text, int width) {
    int end = 0;
    int used = 0;
    while (end < text.length()) {
      int codePoint = text.codePointAt(end);
      used += advanceOf(codePoint);
      if (used > width * 100 && end > 0) {
        int space = text.lastIndexOf(' ', end);
        return space > 0 && !text.substring(0, space).isBlank() ? space : end;
      }
      end += Character.charCount(codePoint);
    }
    return end;
  }
}
