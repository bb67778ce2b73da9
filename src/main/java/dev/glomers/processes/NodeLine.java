package dev.glomers.processes;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import dev.glomers.protocol.AnyJson;
import dev.glomers.simulation.evidence.LineDefect;
import dev.glomers.simulation.evidence.LineDefect.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * A line that a program has written, as Maelstrom's network reads it: an object with a src, a dest,
 * a body, perhaps an integer id, and no other field; the last of several with one name counts. What
 * the body must have is for its receiver.
 *
 * @param rest what follows the object; Maelstrom ignores it
 * @param problem the first rule that the line breaks; null if it is a message
 */
public record NodeLine(
    String text, String src, String dest, String body, String rest, @Nullable LineDefect problem) {
  /** The longest line that we read from a node, in bytes and without its line end. */
  static final int MAX_BYTES = 64 << 20;

  private static final String TOO_LONG = "longer than our limit of " + (MAX_BYTES >> 20) + " MiB";

  /** Stands for a line of more than {@link #MAX_BYTES}, of which only the beginning was kept. */
  static NodeLine tooLong(String beginning) {
    return broken(beginning, new LineDefect(Kind.TOO_LONG, TOO_LONG));
  }

  static NodeLine of(String text) {
    // Not from the bytes: Maelstrom replaces what is not UTF-8, and a byte-order mark is no JSON.
    try (JsonParser in = AnyJson.MAPPER.createParser(text)) {
      return in.nextToken() == JsonToken.START_OBJECT
          ? read(in, text)
          : broken(
              text,
              in.currentToken() == null
                  ? new LineDefect(Kind.EMPTY, "an empty line")
                  : new LineDefect(Kind.NOT_AN_OBJECT, "not a JSON object"));
    } catch (JsonProcessingException e) {
      return broken(text, whyNoJson(text, e));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static LineDefect whyNoJson(String text, JsonProcessingException e) {
    if (e instanceof StreamConstraintsException) {
      // Such as "Document nesting depth (1001) exceeds the maximum allowed (1000, from `...`)"
      return new LineDefect(
          Kind.TOO_COMPLEX,
          "it is beyond our limit: " + e.getOriginalMessage().replaceFirst(", from `.*`", ""));
    } else if (text.startsWith("\ufeff")) {
      return new LineDefect(Kind.BYTE_ORDER_MARK, "it begins with a byte-order mark");
    } else if (!text.stripLeading().startsWith("{") || e.getLocation() == null) {
      return new LineDefect(Kind.NOT_AN_OBJECT, "not JSON");
    }
    return e.getOriginalMessage().startsWith("Unexpected end-of-input")
        ? new LineDefect(Kind.TRUNCATED, "only a part of a JSON object")
        : new LineDefect(
            Kind.BAD_SYNTAX, "not JSON from column " + e.getLocation().getColumnNr() + " on");
  }

  private static NodeLine broken(String text, LineDefect rule) {
    return new NodeLine(text, "", "", "", "", rule);
  }

  private static NodeLine read(JsonParser in, String text) throws IOException {
    String src = null;
    String dest = null;
    String body = "{}";
    String problem = null;
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      JsonToken kind = in.nextToken();
      String string = kind == JsonToken.VALUE_STRING ? in.getText() : null;
      int start = (int) in.currentTokenLocation().getCharOffset();
      in.skipChildren();
      String value = text.substring(start, end(in));
      String rule = null;
      switch (name) {
        case "src" -> src = string;
        case "dest" -> dest = string;
        case "id" -> rule = kind == JsonToken.VALUE_NUMBER_INT ? null : "id: not an integer";
        case "body" -> {
          body = kind == JsonToken.VALUE_NULL ? "{}" : value;
          rule = body.startsWith("{") ? null : "body: not an object";
        }
        default -> rule = name + ": no field of a message: these are src, dest, body and id";
      }
      problem = problem == null ? rule : problem;
    }
    String rest = text.substring(end(in)).strip();
    if (problem != null) {
      return broken(text, new LineDefect(Kind.BAD_ENVELOPE, problem));
    } else if (src == null) {
      return broken(text, new LineDefect(Kind.BAD_SOURCE, "src: not a string"));
    } else if (dest == null) {
      return broken(text, new LineDefect(Kind.BAD_ENVELOPE, "dest: not a string"));
    }
    return new NodeLine(text, src, dest, body, rest, null);
  }

  private static int end(JsonParser in) throws IOException {
    in.finishToken();
    return (int) in.currentLocation().getCharOffset();
  }

  /** The beginning of a text, short enough to quote. */
  static String shown(String text) {
    return text.length() > 300 ? text.substring(0, 300) + "..." : text;
  }
}
