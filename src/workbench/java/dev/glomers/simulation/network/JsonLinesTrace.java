package dev.glomers.simulation.network;

import dev.glomers.history.Operation;
import dev.glomers.protocol.Json;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A trace that writes each event as one line of JSON. Every line has a {@code time} in nanoseconds
 * and one of these values in the field {@code event}:
 *
 * <ul>
 *   <li>for messages: {@code sent}, {@code delivered}, {@code dropped};
 *   <li>for client operations: {@code invoked}, {@code completed};
 *   <li>for faults: {@code fault-started}, {@code fault-ended};
 *   <li>for nodes: {@code started}, {@code killed}, {@code paused}, {@code resumed}, {@code
 *       logged}.
 * </ul>
 *
 * <p>Only the {@code sent} event contains the whole message. Later events refer to the message by
 * its {@code id}. Users store these lines, so the names of events and fields must not change.
 */
public final class JsonLinesTrace implements Trace {
  private final Consumer<String> output;
  private final boolean includesLog;

  /** Creates a trace that passes each line to {@code output}, without a line terminator. */
  public JsonLinesTrace(Consumer<String> output) {
    this(output, /* includesLog= */ true);
  }

  private JsonLinesTrace(Consumer<String> output, boolean includesLog) {
    this.output = output;
    this.includesLog = includesLog;
  }

  /** Creates a trace that omits the lines that the nodes log. */
  public static JsonLinesTrace withoutLog(Consumer<String> output) {
    return new JsonLinesTrace(output, /* includesLog= */ false);
  }

  @Override
  public void sent(long timeNanos, Packet packet) {
    write(
        new Line(timeNanos, "sent")
            .with("id", packet.id())
            .with("due", packet.dueNanos())
            .with("message", Json.ofTrustedText(packet.line())));
  }

  @Override
  public void delivered(long timeNanos, Packet packet) {
    write(
        new Line(timeNanos, "delivered")
            .with("id", packet.id())
            .with("src", packet.src())
            .with("dest", packet.dest()));
  }

  @Override
  public void dropped(long timeNanos, Packet packet, String reason) {
    write(
        new Line(timeNanos, "dropped")
            .with("id", packet.id())
            .with("why", reason)
            .with("src", packet.src())
            .with("dest", packet.dest()));
  }

  @Override
  public void invoked(long timeNanos, Operation operation) {
    write(
        operationLine(timeNanos, "invoked", operation)
            .with("operation", operation.request())
            .with("error", operation.error()));
  }

  @Override
  public void completed(long timeNanos, Operation operation) {
    write(
        operationLine(timeNanos, "completed", operation)
            .with("outcome", operation.outcome().name().toLowerCase(Locale.ROOT))
            .with("error", operation.error()));
  }

  private static Line operationLine(long timeNanos, String event, Operation operation) {
    return new Line(timeNanos, event)
        .with("process", operation.process())
        .with("node", operation.node())
        .with("name", operation.name())
        .with("index", operation.invocation());
  }

  @Override
  public void faultStarted(long timeNanos, String fault, String description) {
    write(new Line(timeNanos, "fault-started").with("fault", fault).with("what", description));
  }

  @Override
  public void faultEnded(long timeNanos, String fault) {
    write(new Line(timeNanos, "fault-ended").with("fault", fault));
  }

  @Override
  public void changed(long timeNanos, String node, String transition) {
    write(new Line(timeNanos, transition).with("node", node));
  }

  @Override
  public void logged(long timeNanos, String node, String line) {
    if (includesLog) {
      write(new Line(timeNanos, "logged").with("node", node).with("line", line));
    }
  }

  private void write(Line line) {
    output.accept(Json.of(line.fields).toString());
  }

  /** The JSON fields of one trace event, in the order in which they are written. */
  private static final class Line {
    private final Map<String, Object> fields = new LinkedHashMap<>();

    Line(long timeNanos, String event) {
      fields.put("time", timeNanos);
      fields.put("event", event);
    }

    /** Adds a field, unless its value is null. */
    Line with(String name, @Nullable Object value) {
      if (value != null) {
        fields.put(name, value);
      }
      return this;
    }
  }
}
