package dev.glomers.output.page;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Operation;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Solution;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.KvAccess;
import dev.glomers.simulation.network.LibraryLog;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.RegisterVersion;
import dev.glomers.simulation.network.Trace;
import dev.glomers.workload.catalog.Workloads;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts the events of a run into the stream that the visualizer reads. Each event is one line of
 * JSON: an array with the event's name, its time in nanoseconds, and further arguments, such as
 * {@code ["delivered",1500000000,42]}. The table {@code EVENTS} in {@code run.js} is the receiving
 * side, and must agree with the names and arguments used here.
 *
 * <p>A stream consists of one {@code setting} event, the events of the run, one {@code end} event,
 * and for a failure some {@code found} events and {@linkplain EventSink#sendDiagram diagrams}. A
 * {@link Recording} adds {@code again} events, which replace the setting's command. Only messages
 * between servers are sent as messages; a client's request and reply are attached to the client's
 * operation. Later events refer to a message or a request by the ID of its packet, because one
 * client can have several requests at a node that is down. A node's state is sent as the difference
 * from its previous state.
 *
 * <p>{@link PictureEvents} adds the events that serve only the pictures of the data.
 */
final class VisualizerTrace implements Trace {
  /** The length at which log lines and descriptions of operations are truncated. */
  private static final int MAX_TEXT_LENGTH = 300;

  /** The default of {@link #maxStreamLength}. */
  private static final long MAX_STREAM_LENGTH = 100_000_000;

  /** The size in bytes up to which a reply to a client is sent along with its operation. */
  private static final int MAX_REPLY_SIZE = 2000;

  /** The beginning of a message body whose first field is the message type. */
  private static final String TYPE_FIELD_PREFIX = "{\"type\":\"";

  /** The number and the total size of a group of messages. */
  private static final class Traffic {
    long messages;
    long bytes;
  }

  private final long fromNanos;
  private final EventSink sink;

  private final PictureEvents pictures = new PictureEvents(this::sendUnlessFull);

  /** The most recently displayed state of each node, by node ID. */
  private final Map<String, Map<String, Object>> stateByNode = new HashMap<>();

  // The fields of the user's beans, as they were last sent, and the functions that read them.
  private final Map<String, Map<String, String>> fieldsByNode = new HashMap<>();
  private final Map<String, Supplier<Map<String, String>>> fieldReaders = new HashMap<>();

  /**
   * The traffic of each message type. A key is {@code clients <type>} for messages to or from a
   * client, and {@code servers <type>} for all other messages.
   */
  private final Map<String, Traffic> trafficByType = new TreeMap<>();

  /** The ID of the operation for which each client sent its latest request, by client ID. */
  private final Map<String, String> operationIdByClient = new HashMap<>();

  /** The latest reply to each unfinished operation, or "" if it was long, by operation ID. */
  private final Map<String, String> replyByOperationId = new HashMap<>();

  /**
   * The ID of the operation that was just invoked and has not sent its request yet, or null. The
   * next message from a client to a node is the request of this operation.
   */
  private @Nullable String operationAwaitingRequest;

  /**
   * The reason that the currently running node gave for its next messages, or "" if it gave none.
   */
  private String sendReason = "";

  /**
   * The size of the stream, in characters, after which messages and log lines are omitted, so that
   * a node that sends without end cannot exhaust the memory. Omitted messages are still counted.
   */
  private long maxStreamLength = MAX_STREAM_LENGTH;

  /** The number of characters sent so far. */
  private long streamLength;

  private long latestEventNanos;

  /**
   * Creates a trace that writes to a sink.
   *
   * @param fromNanos the time of the first event to send; the visualizer already has earlier events
   */
  VisualizerTrace(long fromNanos, EventSink sink) {
    this.fromNanos = fromNanos;
    this.sink = sink;
  }

  void setMaxStreamLength(long characters) {
    maxStreamLength = characters;
  }

  /**
   * Sends the first event of the stream, which describes the part, the test and the seed.
   *
   * @param replayCommand the command line that repeats the run, or "" if the run's address suffices
   * @param address the address of a simulated run's test in the current format, or "". The
   *     visualizer's settings start from this address, because an older address implies options
   *     that it does not name.
   */
  void sendSetting(
      Part part,
      OfficialTest test,
      long seed,
      String replayCommand,
      String address,
      @Nullable ModuleView module) {
    pictures.setWorkload(Workloads.of(test));
    Map<String, Object> setting = new LinkedHashMap<>();
    setting.put("part", part.name());
    setting.put("workload", test.workload());
    // The seed is a string because a JavaScript number cannot represent every long.
    setting.put("seed", Long.toString(seed));
    setting.put("options", test.options());
    setting.put("solution", part.solution().name());
    Map<String, String> properties = new TreeMap<>(part.overridden());
    properties.remove(Solution.PROPERTY);
    setting.put("properties", properties);
    setting.put("again", replayCommand);
    setting.put("address", address);
    if (module != null) {
      properties.putAll(module.properties());
      setting.put("module", module.name());
      setting.put("module_hash", module.sha256());
      setting.put("module_options", module.commandLine());
      setting.put("faults", module.faults());
    }
    sendEvent("setting", fromNanos, setting);
  }

  /** Sends the event that ends the run, with the verdict and the statistics. */
  void sendResult(RunSummary summary) {
    Map<String, List<Long>> traffic = new TreeMap<>();
    trafficByType.forEach((type, total) -> traffic.put(type, List.of(total.messages, total.bytes)));
    Map<String, Object> result = summary.toJsonFields();
    result.put("traffic", traffic);
    result.put("whole", isBelowSizeLimit());
    Run run = summary.run();
    sendEvent("end", Math.max(fromNanos, latestEventNanos), run.valid(), run.unchecked(), result);
  }

  /**
   * Sends the moment at which the checker first detects an anomaly. Unlike other events, this event
   * is out of chronological order, and is sent even if its time is before {@link #fromNanos}.
   */
  void sendDetection(FirstDetection detection) {
    Anomaly anomaly = detection.anomaly();
    List<Object> event = List.of("found", detection.timeNanos(), anomaly.kind(), anomaly.words());
    sink.send(Json.of(event).toString());
  }

  @Override
  public void because(String reason) {
    sendReason = reason;
  }

  @Override
  public void sent(long timeNanos, Packet packet) {
    String body = packet.body();
    String type = messageType(packet, body);
    countTraffic(packet, type);
    long id = packet.id();
    long dueNanos = packet.dueNanos();
    if (packet.involvesClient()) {
      if (operationAwaitingRequest != null && Packet.isNode(packet.dest())) {
        operationIdByClient.put(packet.src(), operationAwaitingRequest);
        sendEvent("request", timeNanos, operationAwaitingRequest, body, id, dueNanos);
        operationAwaitingRequest = null;
        pictures.requested(timeNanos, packet, type);
      } else if (operationIdByClient.containsKey(packet.src())) {
        // A poll commits its offsets with a further request.
        sendEvent("followUp", timeNanos, operationIdByClient.get(packet.src()), body, id, dueNanos);
      }
    } else if (isBelowSizeLimit()) {
      sendEvent(
          "sent", timeNanos, id, packet.src(), packet.dest(), type, body, sendReason, dueNanos);
    }
  }

  /**
   * Returns the type of a message, without parsing the body if the type is its first field. Parsing
   * the long replies to reads would double the duration of a run.
   */
  private static String messageType(Packet packet, String body) {
    if (body.startsWith(TYPE_FIELD_PREFIX)) {
      int start = TYPE_FIELD_PREFIX.length();
      return body.substring(start, body.indexOf('"', start));
    }
    return String.valueOf(packet.message().type());
  }

  private void countTraffic(Packet packet, String type) {
    String key = (packet.involvesClient() ? "clients " : "servers ") + type;
    Traffic traffic = trafficByType.computeIfAbsent(key, unused -> new Traffic());
    traffic.messages++;
    traffic.bytes += packet.line().length;
  }

  @Override
  public void delivered(long timeNanos, Packet packet) {
    if (isTracked(packet)) {
      sendEvent("delivered", timeNanos, packet.id());
    }
    String operationId = operationIdByClient.get(packet.dest());
    if (operationId == null || !isBelowSizeLimit()) {
      return;
    }
    rememberReply(operationId, packet);
    if (displayedState(packet.src()).isEmpty()) {
      // This node does not expose its state, so the visualizer infers the state from its replies.
      sendEvent("answer", timeNanos, operationId, packet.body());
    } else {
      pictures.replied(timeNanos, operationId, packet, messageType(packet, packet.body()));
    }
  }

  @Override
  public void metOutage(long timeNanos, Packet packet, String consequence) {
    if (isTracked(packet)) {
      sendEvent(consequence, timeNanos, packet.id());
    }
  }

  /** Returns whether the visualizer has been sent a packet, and so needs to know its fate. */
  private boolean isTracked(Packet packet) {
    return packet.involvesClient()
        ? operationIdByClient.containsKey(packet.src())
        : isBelowSizeLimit();
  }

  @Override
  public void accessed(long timeNanos, Supplier<KvAccess> access) {
    pictures.accessed(timeNanos, access.get());
  }

  @Override
  public void exposedRegisters(
      long timeNanos, String node, Function<Json, @Nullable RegisterVersion> registers) {
    pictures.exposedRegisters(timeNanos, node, registers);
  }

  @Override
  public void dropped(long timeNanos, Packet packet, String reason) {
    if (isTracked(packet)) {
      sendEvent("dropped", timeNanos, packet.id(), reason);
    }
  }

  @Override
  public void invoked(long timeNanos, Operation operation) {
    String id = operationId(operation);
    operationAwaitingRequest = id;
    sendEvent("invoked", timeNanos, id, operation.node(), truncate(describeRequest(operation)));
  }

  @Override
  public void completed(long timeNanos, Operation operation) {
    // Some operations complete without sending any request.
    operationAwaitingRequest = null;
    String outcome = operation.outcome().name().toLowerCase(Locale.ROOT);
    String id = operationId(operation);
    String reply = Objects.requireNonNullElse(replyByOperationId.remove(id), "");
    sendEvent("completed", timeNanos, id, outcome, truncate(operation.end()), reply);
  }

  private void rememberReply(String operationId, Packet reply) {
    String body = reply.line().length <= MAX_REPLY_SIZE ? reply.body() : "";
    if (body.contains("commit_offsets_ok")) {
      // A poll operation ends with a commit, but its result is the reply to the poll.
      replyByOperationId.putIfAbsent(operationId, body);
    } else {
      replyByOperationId.put(operationId, body);
    }
  }

  /**
   * Describes an operation's request by its name and fields, such as {@code broadcast message=7}.
   */
  private static String describeRequest(Operation operation) {
    String request = operation.request().toString();
    if (isManual(operation)) {
      return request;
    }
    // A request is a record, whose toString() has the form Broadcast[message=7].
    String fields = request.substring(request.indexOf('[') + 1, request.length() - 1);
    return (operation.name() + " " + fields).strip();
  }

  /** Returns whether the user injected this request, as opposed to a client of the workload. */
  private static boolean isManual(Operation operation) {
    return operation.process() < 0;
  }

  /**
   * Returns the ID by which events refer to an operation. Requests that the user injected are
   * numbered separately from the workload's operations, so their IDs have a prefix.
   */
  private static String operationId(Operation operation) {
    return (isManual(operation) ? "hand " : "") + operation.invocation();
  }

  @Override
  public void cut(long timeNanos, String fault, Map<String, Set<String>> blockedSendersByReceiver) {
    Map<String, Set<String>> sorted = new TreeMap<>();
    blockedSendersByReceiver.forEach(
        (receiver, senders) -> sorted.put(receiver, new TreeSet<>(senders)));
    sendEvent("cut", timeNanos, fault, sorted);
  }

  @Override
  public void faultStarted(long timeNanos, String fault, String description) {
    sendEvent("fault", timeNanos, fault, description);
  }

  @Override
  public void faultEnded(long timeNanos, String fault) {
    sendEvent("ended", timeNanos, fault);
  }

  @Override
  public void changed(long timeNanos, String node, String transition) {
    if (transition.equals("started")) {
      // A new incarnation starts without state, so its first state is sent in full.
      stateByNode.remove(node);
    } else if (transition.equals("killed")) {
      pictures.killed(node);
    }
    sendEvent(transition, timeNanos, node);
  }

  @Override
  public void logged(long timeNanos, String node, String line) {
    if (isBelowSizeLimit() && !LibraryLog.repeatsMessage(line)) {
      sendEvent("logged", timeNanos, node, truncate(line));
    }
  }

  @Override
  public void intervened(long timeNanos, String action) {
    sendEvent("hand", timeNanos, action);
  }

  @Override
  public void phase(long timeNanos, String name) {
    sendEvent("phase", timeNanos, name);
  }

  @Override
  public void handled(long timeNanos, String node, Supplier<Map<String, Object>> stateSupplier) {
    sendReason = "";
    Map<String, Object> state = stateSupplier.get();
    Map<Object, Object> changes = StateDiff.between(displayedState(node), state);
    stateByNode.put(node, state);
    if (!changes.isEmpty()) {
      sendEvent("holds", timeNanos, node, changes);
    }
    pictures.sendRegisterChanges(timeNanos, node);
    sendFieldChanges(timeNanos, node);
  }

  @Override
  public void exposedFields(long timeNanos, String node, Supplier<Map<String, String>> reader) {
    fieldReaders.put(node, reader);
    fieldsByNode.remove(node);
  }

  private void sendFieldChanges(long timeNanos, String node) {
    Supplier<Map<String, String>> reader = fieldReaders.get(node);
    if (reader != null && isBelowSizeLimit()) {
      Map<String, String> fields = reader.get();
      Map<Object, Object> changes =
          StateDiff.between(fieldsByNode.getOrDefault(node, Map.of()), fields);
      fieldsByNode.put(node, fields);
      if (!changes.isEmpty()) {
        sendEvent("fields", timeNanos, node, changes);
      }
    }
  }

  private Map<String, Object> displayedState(String node) {
    return stateByNode.getOrDefault(node, Map.of());
  }

  /** Sends one event as a line of JSON, unless the event is earlier than {@link #fromNanos}. */
  private void sendEvent(String name, long timeNanos, Object... arguments) {
    latestEventNanos = Math.max(latestEventNanos, timeNanos);
    if (timeNanos >= fromNanos) {
      List<Object> event = new ArrayList<>();
      event.add(name);
      event.add(timeNanos);
      event.addAll(Arrays.asList(arguments));
      String line = Json.of(event).toString();
      streamLength += line.length();
      sink.send(line);
    }
  }

  private void sendUnlessFull(String name, long timeNanos, Object... arguments) {
    if (isBelowSizeLimit()) {
      sendEvent(name, timeNanos, arguments);
    }
  }

  private boolean isBelowSizeLimit() {
    return streamLength < maxStreamLength;
  }

  private static String truncate(String text) {
    return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH) + "\u2026";
  }
}
