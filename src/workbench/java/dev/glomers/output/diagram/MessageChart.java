package dev.glomers.output.diagram;

import dev.glomers.explanation.Row;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.support.text.Phrases;
import dev.glomers.workload.evidence.SourceLine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Draws the rows of an explanation from top to bottom: a labelled arrow for a message, a band for a
 * fault of the network, and a bar on the lane of a node that is killed or paused. The distance
 * between two rows does not depend on the time between them.
 */
final class MessageChart {
  private static final Font FONT = Font.CODE;
  private static final int GAP = 6;

  /** The distance from an arrow to the label of the next row. */
  private static final int ROW_GAP = 9;

  /** A narrower chart has no room for a column of source lines. */
  private static final int MIN_WIDTH_WITH_SOURCE_COLUMN = 600;

  private final Svg background = new Svg();
  private final Svg foreground = new Svg();
  private final Lanes lanes;
  private final int left;
  private final int lanesLeft;

  /** The width of the column of source lines, or 0 if each stands above its message's label. */
  private final int sourceWidth;

  /** The upper edge of the band of each fault that has not ended, by the fault's name. */
  private final Map<String, Integer> bandTops = new LinkedHashMap<>();

  /** The upper edge of the bar of each node that is not running, by the node's name. */
  private final Map<String, Integer> outageTops = new LinkedHashMap<>();

  /** The upper edge of the next row. */
  private int y;

  private String previousTime = "";

  /** Lays out rows, of which there must be at least one. */
  MessageChart(List<Row> rows, int left, int top, int width) {
    this.left = left;
    lanesLeft = left + FONT.widthOf(timeOf(rows.get(rows.size() - 1))) + GAP;
    int widestStack = widestStack(rows);
    boolean fitsColumn = width >= MIN_WIDTH_WITH_SOURCE_COLUMN && widestStack <= width / 3;
    sourceWidth = fitsColumn ? widestStack : 0;
    lanes = new Lanes(rows, lanesLeft, left + width - sourceWidth - lanesLeft);
    y = top + Lanes.HEADING_HEIGHT + GAP;
    for (Row row : rows) {
      if (row instanceof Row.Message message) {
        drawMessage(message);
      } else if (row instanceof Row.FaultEdge edge) {
        drawFaultEdge(edge);
      } else if (row instanceof Row.NodeEvent event) {
        drawNodeEvent(event);
      } else if (row instanceof Row.Note note) {
        drawNote(note);
      }
    }
    List.copyOf(bandTops.keySet()).forEach(this::endBand);
    lanes.draw(background, top, y);
    List.copyOf(outageTops.keySet()).forEach(this::endOutage);
  }

  int bottom() {
    return y;
  }

  /** Returns the right edge, which lies beyond the requested width if there are many lanes. */
  int right() {
    return lanes.right() + sourceWidth;
  }

  void drawOn(Svg svg) {
    svg.add(background);
    svg.add(foreground);
  }

  private static String timeOf(Row row) {
    return Phrases.time(row.timeNanos());
  }

  private static int widestStack(List<Row> rows) {
    int widest = 0;
    for (Row row : rows) {
      if (!row.stack().isEmpty()) {
        widest = Math.max(widest, FONT.widthOf(SourceLine.describe(row.stack())) + GAP);
      }
    }
    return widest;
  }

  /** Writes a row's time beside the next line, unless the row above has the same time. */
  private void drawTime(Row row) {
    String time = timeOf(row);
    if (!time.equals(previousTime)) {
      foreground.text(FONT, "dim right", lanesLeft - GAP, y, time);
    }
    previousTime = time;
  }

  private void drawMessage(Row.Message message) {
    int from = lanes.positionOf(message.src());
    int to = lanes.positionOf(message.dest());
    int labelLeft = Math.min(from, to) + GAP;
    drawTime(message);
    if (!message.stack().isEmpty()) {
      drawSourceLines(SourceLine.describe(message.stack()), labelLeft);
    }
    drawLabel(message, labelLeft);
    y += 3;
    drawArrow(message, from, to);
    y += message.changedFields().isEmpty() ? 0 : GAP;
    for (String change : message.changedFields()) {
      drawBetweenLanes(message.dest() + ": " + change, "dim", to + GAP, 0);
    }
    y += ROW_GAP;
  }

  private void drawSourceLines(String place, int labelLeft) {
    if (sourceWidth > 0) {
      foreground.text(FONT, "source", lanes.right() + GAP, y, place);
    } else {
      drawBetweenLanes(place, "source", labelLeft, 0);
    }
  }

  /** Writes a message's type and fields, followed by its mishap and the numbers of its facts. */
  private void drawLabel(Row.Message message, int labelLeft) {
    int mishapWidth = message.mishap().isEmpty() ? 0 : FONT.widthOf(message.mishap()) + GAP;
    int marksWidth = mishapWidth + message.factNumbers().size() * FactBadge.WIDTH;
    String classes = message.factNumbers().isEmpty() ? "" : "bold";
    int x = drawBetweenLanes(message.label(), classes, labelLeft, GAP + marksWidth) + GAP;
    int lastLineTop = y - FONT.lineHeight();
    if (mishapWidth > 0) {
      foreground.text(FONT, "bad bold", x, lastLineTop, message.mishap());
      x += mishapWidth;
    }
    for (int number : message.factNumbers()) {
      FactBadge.draw(foreground, number, x, lastLineTop);
      x += FactBadge.WIDTH;
    }
  }

  /**
   * Writes a text over the lanes, and returns the position at which its last line ends. The text
   * moves to the left, and then wraps, as far as necessary to stay within the lanes.
   *
   * @param reservedWidth the room to leave free after the text
   */
  private int drawBetweenLanes(String text, String classes, int preferredLeft, int reservedWidth) {
    List<String> lines = FONT.wrap(text, lanes.right() - lanesLeft - reservedWidth);
    int width = lines.stream().mapToInt(FONT::widthOf).max().orElse(0) + reservedWidth;
    int x = Math.max(lanesLeft, Math.min(preferredLeft, lanes.right() - width));
    for (String line : lines) {
      foreground.text(FONT, "haloed " + classes, x, y, line);
      y += FONT.lineHeight();
    }
    return x + FONT.widthOf(lines.get(lines.size() - 1));
  }

  /** Draws an arrow. If the message never arrived, the arrow ends in a cross before its lane. */
  private void drawArrow(Row.Message message, int from, int to) {
    String classes = "arrow " + colourOf(message);
    int start = from;
    if (from == to) {
      // A message to the sender itself turns back in a loop.
      start = from + 24;
      foreground.path(classes, "M%d %dH%dv8".formatted(from, y, start));
      y += 8;
    }
    int direction = Integer.signum(to - start);
    if (message.hasArrived()) {
      foreground.line(classes, start, y, to, y);
      foreground.path(
          classes, "M%d %dL%d %dl%d 4".formatted(to - 8 * direction, y - 4, to, y, -8 * direction));
    } else {
      int end = to - 12 * direction;
      foreground.line(classes + " dashed", start, y, end, y);
      foreground.path(classes, "M%d %dl8 8m0 -8l-8 8".formatted(end - 4, y - 4));
    }
  }

  private static String colourOf(Row.Message message) {
    if (!message.mishap().isEmpty()) {
      return "failed";
    }
    boolean involvesClient = Lanes.isClient(message.src()) || Lanes.isClient(message.dest());
    return involvesClient ? "with-client" : "between-servers";
  }

  private void drawFaultEdge(Row.FaultEdge row) {
    Transcript.FaultEvent edge = row.event();
    if (edge.isStart()) {
      bandTops.putIfAbsent(edge.fault(), y);
    }
    y += 3;
    drawTime(row);
    drawBetweenLanes(edge.text(), "bad", lanesLeft + GAP, 0);
    y += 3;
    if (!edge.isStart()) {
      endBand(edge.fault());
    }
    y += GAP;
  }

  private void endBand(String fault) {
    Integer top = bandTops.remove(fault);
    if (top != null) {
      background.box("band", left - 4, top, right() - left + 8, y - top, 4);
    }
  }

  private void drawNote(Row.Note note) {
    int labelLeft = lanes.positionOf(note.node()) + GAP;
    drawTime(note);
    if (!note.stack().isEmpty()) {
      drawSourceLines(SourceLine.describe(note.stack()), labelLeft);
    }
    drawBetweenLanes(note.text(), "bad", labelLeft, 0);
    y += ROW_GAP;
  }

  private void drawNodeEvent(Row.NodeEvent event) {
    int labelLeft = event.nodes().stream().mapToInt(lanes::positionOf).min().orElseThrow() + GAP;
    drawTime(event);
    drawBetweenLanes(event.text(), event.isRunning() ? "bold" : "bad bold", labelLeft, 0);
    y += 3;
    for (String node : event.nodes()) {
      int x = lanes.positionOf(node);
      foreground.line(event.isRunning() ? "event with-client" : "event failed", x - 8, y, x + 8, y);
      if (event.isRunning()) {
        endOutage(node);
      } else {
        outageTops.putIfAbsent(node, y);
      }
    }
    y += ROW_GAP;
  }

  private void endOutage(String node) {
    Integer top = outageTops.remove(node);
    if (top != null) {
      background.box("outage", lanes.positionOf(node) - 4, top, 8, y - top, 0);
    }
  }
}
