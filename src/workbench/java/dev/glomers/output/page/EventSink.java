package dev.glomers.output.page;

import dev.glomers.output.diagram.SequenceDiagram;
import dev.glomers.protocol.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The destination of a run's event stream, such as the connection to a visualizer in a browser. */
@FunctionalInterface
public interface EventSink {
  /**
   * Sends one event to the visualizer.
   *
   * @param line the event as a line of JSON, or an empty string, which the visualizer ignores
   * @return false if the visualizer has disconnected
   */
  boolean send(String line);

  /**
   * Sends an empty line, which flushes buffered events and probes the connection.
   *
   * @return false if the visualizer has disconnected
   */
  default boolean keepAlive() {
    return send("");
  }

  /**
   * Sends the diagram of the run's failure, in all sizes. It replaces any earlier diagram.
   *
   * @param isOfAnotherRun whether the diagram shows another run that fails in the same way, such as
   *     the shrunk run
   */
  default void sendDiagram(SequenceDiagram diagram, boolean isOfAnotherRun) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("sentence", diagram.explanation().headline().sentence());
    fields.put("isOfAnotherRun", isOfAnotherRun);
    fields.put("svgs", Stream.of(SequenceDiagram.Size.values()).map(diagram::toSvg).toList());
    send(Json.of(List.of("explained", 0, fields)).toString());
  }

  /** Announces that the run is complete, and that a better diagram of its failure follows. */
  default void announceDiagram() {
    send(Json.of(List.of("explaining", 0)).toString());
  }

  /**
   * Sends an event that makes the visualizer display the exception that prevented or ended a run.
   */
  default void sendFailure(RuntimeException failure) {
    String message = Objects.toString(failure.getMessage(), failure.toString());
    send(Json.of(List.of("failed", 0, message)).toString());
  }
}
