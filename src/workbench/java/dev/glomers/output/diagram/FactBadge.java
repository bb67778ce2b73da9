package dev.glomers.output.diagram;

/** The circled number that ties a fact to the messages that it is about. */
final class FactBadge {
  private static final int DIAMETER = 16;

  /** The width of a badge, including the gap that follows it. */
  static final int WIDTH = DIAMETER + 4;

  private FactBadge() {}

  static void draw(Svg svg, int number, int left, int top) {
    svg.box("badge", left, top, DIAMETER, DIAMETER, DIAMETER / 2);
    svg.text(Font.CODE, "on-badge bold centered", left + DIAMETER / 2, top, String.valueOf(number));
  }
}
