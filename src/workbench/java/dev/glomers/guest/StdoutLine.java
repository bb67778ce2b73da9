package dev.glomers.guest;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.glomers.protocol.text.JsonLimits;
import dev.glomers.protocol.wire.Codec;
import dev.glomers.workload.evidence.LineDefect;
import dev.glomers.workload.evidence.LineDefect.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A line from a node's stdout, parsed by Maelstrom's rules. A message is a JSON object with {@code
 * src}, {@code dest}, {@code body}, optionally an integer {@code id}, and no other field. If a
 * field occurs twice, its last value counts. The contents of the body are not checked here.
 *
 * @param text the whole line
 * @param body the JSON text of the body
 * @param trailingText the text after the object, which Maelstrom ignores
 * @param defect the first rule that the line breaks; null if the line is a message
 */
public record StdoutLine(
    String text,
    String src,
    String dest,
    String body,
    String trailingText,
    @Nullable LineDefect defect) {
  private static final JsonFactory JSON = new JsonFactory();

  private static final LineDefect TOO_LONG =
      new LineDefect(
          Kind.TOO_LONG, "longer than our limit of " + (Codec.MAX_LINE_BYTES >> 20) + " MiB");

  public static StdoutLine of(LineSplitter.Line line) {
    return line.isTruncated() ? defective(line.text(), TOO_LONG) : parse(line.text());
  }

  private static StdoutLine parse(String text) {
    // Maelstrom also parses decoded text, so it accepts invalid UTF-8 but no byte-order mark.
    try (JsonParser parser = JSON.createParser(text)) {
      return parser.nextToken() == JsonToken.START_OBJECT
          ? readEnvelope(parser, text)
          : defective(
              text,
              parser.currentToken() == null
                  ? new LineDefect(Kind.EMPTY, "an empty line")
                  : new LineDefect(Kind.NOT_AN_OBJECT, "not a JSON object"));
    } catch (JsonProcessingException e) {
      return defective(text, syntaxDefect(text, e));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static LineDefect syntaxDefect(String text, JsonProcessingException e) {
    Optional<String> limit = JsonLimits.describe(e.getOriginalMessage());
    if (limit.isPresent()) {
      return new LineDefect(Kind.TOO_COMPLEX, "it is beyond our limit: " + limit.get());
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

  private static StdoutLine defective(String text, LineDefect defect) {
    return new StdoutLine(text, "", "", "", "", defect);
  }

  private static StdoutLine readEnvelope(JsonParser parser, String text) throws IOException {
    String src = null;
    String dest = null;
    String body = "{}";
    String firstProblem = null;
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      JsonToken token = parser.nextToken();
      String string = token == JsonToken.VALUE_STRING ? parser.getText() : null;
      int start = (int) parser.currentTokenLocation().getCharOffset();
      parser.skipChildren();
      String value = text.substring(start, endOfToken(parser));
      String problem = null;
      switch (name) {
        case "src" -> src = string;
        case "dest" -> dest = string;
        case "id" -> problem = token == JsonToken.VALUE_NUMBER_INT ? null : "id: not an integer";
        case "body" -> {
          body = token == JsonToken.VALUE_NULL ? "{}" : value;
          problem = body.startsWith("{") ? null : "body: not an object";
        }
        default ->
            problem = name + ": not a field of a message, which has only src, dest, body and id";
      }
      firstProblem = firstProblem == null ? problem : firstProblem;
    }
    String trailingText = text.substring(endOfToken(parser)).strip();
    if (firstProblem != null) {
      return defective(text, new LineDefect(Kind.BAD_ENVELOPE, firstProblem));
    } else if (src == null) {
      return defective(text, new LineDefect(Kind.BAD_SOURCE, "src: not a string"));
    } else if (dest == null) {
      return defective(text, new LineDefect(Kind.BAD_ENVELOPE, "dest: not a string"));
    }
    return new StdoutLine(text, src, dest, body, trailingText, null);
  }

  private static int endOfToken(JsonParser parser) throws IOException {
    parser.finishToken();
    return (int) parser.currentLocation().getCharOffset();
  }
}
