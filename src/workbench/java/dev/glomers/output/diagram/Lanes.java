package dev.glomers.output.diagram;

import dev.glomers.explanation.Row;
import dev.glomers.simulation.network.Packet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The vertical lines of a sequence diagram. From left to right, they stand for the clients, the
 * nodes and the stores that appear in the rows.
 */
final class Lanes {
  static final int HEADING_HEIGHT = 22;

  /** The width that a heading needs in addition to its text. */
  private static final int HEADING_PADDING = 8;

  /** A longer name is cut, because a node can address a message to any text. */
  private static final int MAX_NAME_LENGTH = 12;

  private enum Role {
    CLIENT("client"),
    NODE("server"),
    STORE("store");

    private final String cssClass;

    Role(String cssClass) {
      this.cssClass = cssClass;
    }

    static Role of(String name) {
      if (Packet.isNode(name)) {
        return NODE;
      }
      return name.startsWith("c") ? CLIENT : STORE;
    }
  }

  private final List<String> names;

  /** The horizontal position of each lane, in the order of {@link #names}. */
  private final List<Integer> positions = new ArrayList<>();

  private final int right;

  /** Spreads the lanes over a width. If their headings need more room, the lanes exceed it. */
  Lanes(List<Row> rows, int left, int width) {
    names = namesIn(rows);
    int spare = Math.max(0, width - names.stream().mapToInt(Lanes::headingWidth).sum());
    int edge = left;
    for (String name : names) {
      int laneWidth = headingWidth(name) + spare / names.size();
      positions.add(edge + laneWidth / 2);
      edge += laneWidth;
    }
    right = Math.max(edge, left + width);
  }

  private static List<String> namesIn(List<Row> rows) {
    List<String> names = new ArrayList<>();
    for (Row row : rows) {
      if (row instanceof Row.Message message) {
        names.add(message.src());
        names.add(message.dest());
      } else if (row instanceof Row.NodeEvent event) {
        names.addAll(event.nodes());
      } else if (row instanceof Row.Note note) {
        names.add(note.node());
      }
    }
    // Comparing the lengths puts n9 before n10.
    return names.stream()
        .distinct()
        .sorted(
            Comparator.comparing(Role::of)
                .thenComparingInt(String::length)
                .thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  private static String heading(String name) {
    return name.length() <= MAX_NAME_LENGTH ? name : name.substring(0, MAX_NAME_LENGTH - 1) + "…";
  }

  private static int headingWidth(String name) {
    return Font.CODE.widthOf(heading(name)) + HEADING_PADDING;
  }

  static boolean isClient(String name) {
    return Role.of(name) == Role.CLIENT;
  }

  int positionOf(String name) {
    return positions.get(names.indexOf(name));
  }

  /** Returns the right edge of the area that the lanes occupy. */
  int right() {
    return right;
  }

  /** Draws each lane's heading, and its line from there down to the bottom. */
  void draw(Svg svg, int top, int bottom) {
    for (String name : names) {
      int x = positionOf(name);
      int width = headingWidth(name) - 2;
      svg.line("lane", x, top + HEADING_HEIGHT, x, bottom);
      svg.box(Role.of(name).cssClass, x - width / 2, top, width, HEADING_HEIGHT, 5);
      svg.text(Font.CODE, "bold centered", x, top + 3, heading(name));
    }
  }
}
