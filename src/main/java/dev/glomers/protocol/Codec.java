package dev.glomers.protocol;

import static dev.glomers.protocol.Heading.BODY;
import static dev.glomers.protocol.Heading.DEST;
import static dev.glomers.protocol.Heading.SRC;
import static dev.glomers.protocol.Heading.TYPE;
import static dev.glomers.protocol.Message.IN_REPLY_TO;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.protocol.Binding.OfRecord;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Encodes messages as lines, and decodes them. */
public final class Codec {
  private static final byte[] END = "}}\n".getBytes(UTF_8);

  private static final byte[] MSG_ID = Shape.label("msg_id");

  private Codec() {}

  public interface Bodies {
    Bodies UNKNOWN = type -> null;

    /** The record for a type; null if none is known. */
    @Nullable Class<?> of(String type);
  }

  /** Reads one line without its line end. Never fails: an error becomes the message's problem. */
  public static Message decode(byte[] line, int offset, int length) {
    return decode(line, offset, length, Bodies.UNKNOWN);
  }

  /** The same; but a body whose type comes first is read at once, not when it is requested. */
  public static Message decode(byte[] line, int offset, int length, Bodies bodies) {
    return decode(line, offset, length, bodies, null);
  }

  /** The same for a whole array, and quicker if the line names this sender and this receiver. */
  public static Message decode(byte[] line, String src, String dest, Bodies bodies) {
    return decode(line, 0, line.length, bodies, Heading.of(src, dest, line));
  }

  private static Message decode(
      byte[] line, int offset, int length, Bodies bodies, @Nullable Heading heading) {
    Envelope envelope = new Envelope(bodies);
    try {
      envelope.read(new JsonReader(line, offset, length), heading);
    } catch (JsonTypeException e) {
      // Read the envelope alone; a request for the body will fail with this misfit.
      return decode(line, offset, length);
    } catch (IOException e) {
      envelope.problem = "not JSON: " + e.getMessage();
    }
    return envelope.message(line);
  }

  /**
   * Appends the line of a message, with its line end. The body's record names its type.
   *
   * @param msgId the number of a request; null if no reply is wanted
   * @param inReplyTo what the request had as its number; null if this is not a reply
   */
  public static void encode(
      JsonWriter out,
      String src,
      String dest,
      @Nullable Long msgId,
      @Nullable Object inReplyTo,
      Object body) {
    encode(out, Heading.of(src, dest, body.getClass()), msgId, inReplyTo, body);
  }

  /** The same, with any type, and slower; returns where the body begins. */
  public static int encode(
      JsonWriter out,
      String src,
      String dest,
      String type,
      @Nullable Long msgId,
      @Nullable Object inReplyTo,
      Object body) {
    Heading heading = new Heading(src, dest, type, body.getClass(), null);
    int start = out.length() + heading.bodyOffset;
    encode(out, heading, msgId, inReplyTo, body);
    return start;
  }

  private static void encode(
      JsonWriter out,
      Heading heading,
      @Nullable Long msgId,
      @Nullable Object inReplyTo,
      Object body) {
    out.write(heading.text);
    if (msgId != null) {
      out.write(MSG_ID).number(msgId);
    }
    if (inReplyTo != null) {
      out.write(IN_REPLY_TO).value(inReplyTo);
    }
    out.components(heading.shape, body, true).write(END);
  }

  private static final class Envelope {
    private final Bodies bodies;
    private @Nullable String src;
    private @Nullable String dest;
    private @Nullable String type;
    private @Nullable Long msgId;
    private @Nullable Long inReplyTo;
    private int bodyOffset;
    private int bodyLength;
    private @Nullable Object body;
    private @Nullable String problem;
    private boolean skippedOwn;

    /** The body's own fields; null if they are not read, because the type or record is unknown. */
    private @Nullable OfRecord own;

    private @Nullable Object[] components = {};

    Envelope(Bodies bodies) {
      this.bodies = bodies;
    }

    void read(JsonReader in, @Nullable Heading heading) throws IOException {
      if (in.first() != '{') {
        problem = in.first() == JsonScanner.END ? "an empty line" : "not a JSON object";
        in.finish();
        return;
      }
      if (heading == null) {
        in.startObject();
        src = in.nextFieldIs(SRC) ? string("src", in) : null;
        dest = in.nextFieldIs(DEST) ? string("dest", in) : null;
        if (in.nextFieldIs(BODY)) {
          readBody(in);
        }
      } else {
        src = heading.src;
        dest = heading.dest;
        setType(heading.type);
        in.continueAfter(heading.text.length);
        readFields(in);
        endBody(in, heading.bodyOffset);
      }
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        switch (field) {
          case "src" -> src = string("src", in);
          case "dest" -> dest = string("dest", in);
          case "body" -> readBody(in);
          default -> {}
        }
      }
      require(in.atEnd(), "more than one JSON value on a line");
      require(src != null, "src: missing");
      require(dest != null, "dest: missing");
      require(bodyLength > 0, "body: missing");
      require(type != null, "body.type: missing");
    }

    private void readBody(JsonReader in) throws IOException {
      int start = in.at;
      // The last of several bodies counts.
      type = null;
      msgId = null;
      inReplyTo = null;
      own = null;
      skippedOwn = false;
      if (in.first() == '{') {
        in.startObject();
        if (in.nextFieldIs(TYPE)) {
          setType(string("body.type", in));
        }
        readFields(in);
      } else {
        require(false, "body: not an object");
      }
      endBody(in, start);
    }

    private void endBody(JsonReader in, int start) throws IOException {
      body = own == null ? null : own.toRecord(components);
      bodyLength = in.finish() - start;
      bodyOffset = start;
    }

    /** Reads the rest of the body: first those fields that come in their usual order. */
    private void readFields(JsonReader in) throws IOException {
      if (in.nextFieldIs(MSG_ID)) {
        msgId = number("body.msg_id", in);
      }
      if (own != null) {
        own.readUsualFields(in, components);
      }
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        readBody(field, in);
      }
    }

    private void setType(@Nullable String name) {
      type = name;
      Class<?> record = type == null || skippedOwn ? null : bodies.of(type);
      own = record == null ? null : Binding.ofRecord(record);
      if (own != null) {
        components = own.components();
      }
    }

    private void readBody(String field, JsonReader in) throws IOException {
      switch (field) {
        case "type" -> setType(string("body.type", in));
        case "msg_id" -> msgId = number("body.msg_id", in);
        case "in_reply_to" -> inReplyTo = number("body.in_reply_to", in);
        default -> {
          if (own == null) {
            skippedOwn = true;
          } else {
            own.readField(field, in, components);
          }
        }
      }
    }

    private @Nullable String string(String field, JsonReader in) throws IOException {
      try {
        return in.string();
      } catch (JsonTypeException misfit) {
        require(false, misfit.in(field).getMessage());
        return null;
      }
    }

    /** Reads an optional id. Many JSON libraries write null for a field that is absent. */
    private @Nullable Long number(String field, JsonReader in) throws IOException {
      try {
        return in.isNull() ? null : in.int64();
      } catch (JsonTypeException misfit) {
        require(false, misfit.in(field).getMessage());
        return null;
      }
    }

    /** Only the first problem is reported. */
    private void require(boolean holds, String otherwise) {
      if (!holds && problem == null) {
        problem = otherwise;
      }
    }

    Message message(byte[] line) {
      return new Message(
          src, dest, type, msgId, inReplyTo, line, bodyOffset, bodyLength, body, problem);
    }
  }
}
