package dev.glomers.protocol;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * How a line begins: sender, receiver and type. That is most of a short message, and the same again
 * and again, so recent headings are copied instead of written, and compared instead of read.
 *
 * <p>Threads share them without a lock: a heading is immutable, and a lost one is made again.
 */
final class Heading {
  static final byte[] SRC = Shape.label("src");
  static final byte[] DEST = Shape.label("dest");
  static final byte[] BODY = Shape.label("body");
  static final byte[] TYPE = Shape.label("type");

  private static final int BITS = 13;
  private static final int MOST_TYPES = 8;

  /** By sender and receiver, the latest of their headings. */
  private static final @Nullable Heading[] RECENT = new Heading[1 << BITS];

  final String src;
  final String dest;
  final String type;
  final Shape shape;

  /** The line up to the end of the type. */
  final byte[] text;

  final int bodyOffset;

  /** Another of the same sender and receiver, and how many there are with this one. */
  private final @Nullable Heading earlier;

  private final int types;

  Heading(String src, String dest, String type, Class<?> body, @Nullable Heading earlier) {
    this.src = src;
    this.dest = dest;
    this.type = type;
    this.earlier = earlier;
    types = earlier == null ? 1 : earlier.types + 1;
    shape = Shape.of(body);
    JsonWriter out = new JsonWriter();
    bodyOffset = out.startObject(SRC).string(src).write(DEST).string(dest).write(BODY).length();
    out.startObject(TYPE).string(type);
    text = Arrays.copyOf(out.bytes(), out.length());
  }

  static Heading of(String src, String dest, Class<?> body) {
    Heading latest = latest(src, dest);
    for (Heading each = latest; each != null; each = each.earlier) {
      if (each.shape.type == body) {
        return each;
      }
    }
    Heading kept = latest != null && latest.types < MOST_TYPES ? latest : null;
    Heading made = new Heading(src, dest, Body.type(body), body, kept);
    RECENT[slot(src, dest)] = made;
    return made;
  }

  /** The recent one of this sender and receiver with which a line begins; null if there is none. */
  static @Nullable Heading of(String src, String dest, byte[] line) {
    Heading each = latest(src, dest);
    while (each != null && Arrays.mismatch(each.text, line) != each.text.length) {
      each = each.earlier;
    }
    return each;
  }

  private static @Nullable Heading latest(String src, String dest) {
    Heading latest = RECENT[slot(src, dest)];
    return latest != null && latest.src.equals(src) && latest.dest.equals(dest) ? latest : null;
  }

  private static int slot(String src, String dest) {
    int hash = (src.hashCode() * 0x9e3779b9 + dest.hashCode()) * 0x85ebca6b;
    return hash >>> (Integer.SIZE - BITS);
  }
}
