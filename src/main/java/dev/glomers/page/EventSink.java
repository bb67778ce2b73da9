package dev.glomers.page;

import dev.glomers.protocol.Json;
import java.util.List;
import java.util.Objects;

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
   * Sends an event that makes the visualizer display the exception that prevented or ended a run.
   */
  default void sendFailure(RuntimeException failure) {
    String message = Objects.toString(failure.getMessage(), failure.toString());
    send(Json.of(List.of("failed", 0, message)).toString());
  }
}
