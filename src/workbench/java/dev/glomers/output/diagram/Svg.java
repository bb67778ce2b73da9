package dev.glomers.output.diagram;

/**
 * A list of SVG elements under construction. Coordinates are pixels. An element's appearance comes
 * from its CSS classes, which the style sheet of {@link SequenceDiagram} defines.
 */
final class Svg {
  private final StringBuilder elements = new StringBuilder();

  void line(String classes, int x1, int y1, int x2, int y2) {
    path(classes, "M%d %dL%d %d".formatted(x1, y1, x2, y2));
  }

  void path(String classes, String commands) {
    elements.append("<path class=\"%s\" d=\"%s\"/>\n".formatted(classes, commands));
  }

  void box(String classes, int x, int y, int width, int height, int cornerRadius) {
    elements.append(
        "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"%d\"/>\n"
            .formatted(classes, x, y, width, height, cornerRadius));
  }

  /**
   * Adds one line of text.
   *
   * @param top the upper edge of the line, whose height is {@link Font#lineHeight}
   */
  void text(Font font, String classes, int x, int top, String text) {
    elements.append(
        "<text class=\"%s\" x=\"%d\" y=\"%d\">%s</text>\n"
            .formatted(
                (font.cssClass() + " " + classes).strip(),
                x,
                top + font.baseline(),
                XmlText.escape(text)));
  }

  /** Adds the elements of another list, which cover the elements that this list already has. */
  void add(Svg other) {
    elements.append(other.elements);
  }

  @Override
  public String toString() {
    return elements.toString();
  }
}
