package dev.glomers.output.page;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.glomers.part.Parts;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A simulated run, as the visualizer receives it from {@link VisualizerTrace}. */
final class WatchedRun {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** One event, with the arguments that follow its name and its time. */
  record Event(String name, double seconds, JsonNode line) {
    JsonNode argument(int index) {
      return line.path(index + 2);
    }

    String text(int index) {
      return argument(index).asText();
    }
  }

  /**
   * A client's operation that sent a request and has ended.
   *
   * @param reply the node's reply; a missing node if there was none or it was very long
   */
  record Call(
      String node, JsonNode request, double start, double end, boolean isOk, JsonNode reply) {
    boolean hasType(String type) {
      return request.path("type").asText().equals(type);
    }

    boolean isWithin(double fromSeconds, double toSeconds) {
      return start > fromSeconds && end < toSeconds;
    }
  }

  private final List<Event> events = new ArrayList<>();

  WatchedRun(RunAddress address, Parts parts) {
    SimulatedRun.of(address, parts::get).streamTo(this::receive);
  }

  private boolean receive(String text) {
    if (!text.isEmpty()) {
      JsonNode line = parse(text);
      events.add(new Event(line.get(0).asText(), line.get(1).asLong() / 1e9, line));
    }
    return true;
  }

  static JsonNode parse(String json) {
    try {
      return MAPPER.readTree(json);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<Event> events(String name) {
    return events.stream().filter(event -> event.name().equals(name)).toList();
  }

  /** Returns the distinct kinds of the anomalies. The list is empty if the run is valid. */
  List<String> anomalyKinds() {
    JsonNode result = events("end").get(0).argument(2);
    return result.get("anomalies").findValuesAsText("kind").stream().distinct().toList();
  }

  /** Returns a field of the state that a node displays at a time, such as its "role". */
  JsonNode state(String node, String field, double seconds) {
    JsonNode value = MissingNode.getInstance();
    for (Event event : events("holds")) {
      if (event.seconds() <= seconds
          && event.text(0).equals(node)
          && event.argument(1).has(field)) {
        value = event.argument(1).get(field);
      }
    }
    return value;
  }

  /** Returns the calls in the order in which they ended. */
  List<Call> calls() {
    Map<String, Event> invocations = new HashMap<>();
    events("invoked").forEach(event -> invocations.put(event.text(0), event));
    Map<String, JsonNode> requests = new HashMap<>();
    events("request").forEach(event -> requests.put(event.text(0), parse(event.text(1))));
    List<Call> calls = new ArrayList<>();
    for (Event completion : events("completed")) {
      Event invocation = requireNonNull(invocations.get(completion.text(0)));
      JsonNode request = requests.get(completion.text(0));
      if (request != null) {
        calls.add(
            new Call(
                invocation.text(1),
                request,
                invocation.seconds(),
                completion.seconds(),
                completion.text(1).equals("ok"),
                parse(completion.text(3))));
      }
    }
    return calls;
  }

  /** Returns the successful calls of one type, such as "read". */
  List<Call> okCalls(String type) {
    return calls().stream().filter(call -> call.isOk() && call.hasType(type)).toList();
  }
}
