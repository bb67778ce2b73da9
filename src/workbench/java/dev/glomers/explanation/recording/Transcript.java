package dev.glomers.explanation.recording;

import dev.glomers.history.Operation;
import dev.glomers.simulation.network.KvAccess;
import dev.glomers.simulation.network.LibraryLog;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.PacketDelay;
import dev.glomers.simulation.network.Preemption;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.simulation.network.Trace;
import dev.glomers.workload.evidence.SourceLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A record of the messages, faults and log lines of one run, from which {@code Explainer} explains
 * a failure. Recording is cheap, because no message is parsed until an explanation needs it.
 */
public final class Transcript implements Trace {
  /** Recording stops at this size, so that nodes that flood the network cannot fill the heap. */
  private static final long MAX_BYTES = 128 << 20;

  /** An estimate of the memory that a recorded message or line needs in addition to its text. */
  private static final int OVERHEAD_BYTES = 250;

  /** A kill, start, pause or resumption of a node, as {@link Trace#changed} reports it. */
  public record Transition(long timeNanos, String node, String name) {}

  /**
   * The start or the end of a fault.
   *
   * @param blockedSenders maps each receiver to the senders that a partition keeps from reaching
   *     it; empty for other faults
   */
  public record FaultEvent(
      long timeNanos,
      String fault,
      boolean isStart,
      String text,
      Map<String, Set<String>> blockedSenders) {}

  /**
   * A line that a node logged, or an exception that it wrote to stderr.
   *
   * @param frames the stack trace of an exception
   */
  public record LogEntry(long timeNanos, String node, String text, List<String> frames) {
    /** Identifies the mistake behind an exception, whatever data the exception's text quotes. */
    public String place() {
      return frames.isEmpty() ? text : text.split(":", 2)[0] + frames.get(0);
    }
  }

  /**
   * The first exception of one place, and the number of all exceptions of that place.
   *
   * @param source is "handler", "timer" or "callback"
   */
  public record Tally(String source, LogEntry first, long count) {
    public Tally plus(Tally later) {
      return new Tally(source, first, count + later.count);
    }
  }

  /** The recorded messages. The index of each is its {@linkplain RecordedMessage#id ID}. */
  private final List<RecordedMessage> messages = new ArrayList<>();

  private final List<FaultEvent> faultEvents = new ArrayList<>();
  private final List<Transition> transitions = new ArrayList<>();
  private final List<Preemption> preemptions = new ArrayList<>();
  private final List<LogEntry> log = new ArrayList<>();
  private final List<LogEntry> errors = new ArrayList<>();
  private final Map<String, Tally> exceptions = new LinkedHashMap<>();
  private final Map<String, ThreadDump> threadDumps = new TreeMap<>();

  /** For each node, the origin of its first output that did not become a message. */
  private final Map<String, Origin> rejectedOutputs = new HashMap<>();

  /** For each node, the first message that Maelstrom would have refused for its address. */
  private final Map<String, RecordedMessage> rejectedMessages = new HashMap<>();

  /** For each node, the origin of its latest output, until that output becomes a message. */
  private final Map<String, Origin> pendingOutputs = new HashMap<>();

  /** The links that the latest partition of each name has blocked. */
  private final Map<String, Map<String, Set<String>>> blockedSendersByFault = new HashMap<>();

  /** The operation on whose behalf each client sends requests at present. */
  private final Map<String, Operation> operationsByClient = new HashMap<>();

  /** The operation that was just invoked and has not sent its first request yet. */
  private @Nullable Operation newOperation;

  /** The access that a store has just executed and has not replied to yet. */
  private @Nullable KvAccess newAccess;

  private long sentCount;
  private long bytes;

  /** Is null unless the transcript records the fields of the user's beans. */
  private @Nullable FieldChanges fields;

  /** The message that a node is handling at present. */
  private @Nullable RecordedMessage delivered;

  /** Returns a transcript that also records which fields each message changes. That is slow. */
  public static Transcript withFields() {
    Transcript transcript = new Transcript();
    transcript.fields = new FieldChanges();
    return transcript;
  }

  @Override
  public void exposedFields(long timeNanos, String node, Supplier<Map<String, String>> reader) {
    if (fields != null) {
      fields.follow(node, reader);
    }
  }

  @Override
  public void handled(long timeNanos, String node, Supplier<Map<String, Object>> state) {
    if (fields != null && isComplete()) {
      // The changes of a timer are taken too, so that the next message is not blamed for them.
      List<FieldChange> changes = fields.takeChanges(node);
      if (delivered != null && delivered.dest().equals(node)) {
        delivered.markHandled(changes);
      }
    }
    delivered = null;
  }

  @Override
  public void invoked(long timeNanos, Operation operation) {
    newOperation = operation;
  }

  @Override
  public void completed(long timeNanos, Operation operation) {
    newOperation = null;
  }

  @Override
  public void accessed(long timeNanos, Supplier<KvAccess> access) {
    newAccess = isComplete() ? access.get() : null;
  }

  @Override
  public void writes(long timeNanos, String node, Origin origin) {
    Origin rejected = pendingOutputs.put(node, origin);
    if (rejected != null) {
      rejectedOutputs.putIfAbsent(node, rejected);
    }
  }

  @Override
  public void sent(long timeNanos, Packet packet) {
    sentCount++;
    bytes += packet.line().length + OVERHEAD_BYTES;
    if (newOperation != null) {
      operationsByClient.put(packet.src(), newOperation);
    }
    Origin origin = pendingOutputs.remove(packet.src());
    if (isComplete()) {
      Operation operation = operationsByClient.get(packet.src());
      messages.add(
          new RecordedMessage(
              packet,
              timeNanos,
              origin == null ? Origin.UNKNOWN : origin,
              operation != null && !operation.hasEnded() ? operation : null,
              newAccess));
    }
    newOperation = null;
    newAccess = null;
  }

  @Override
  public void rejected(long timeNanos, String node, Packet packet) {
    Origin origin = pendingOutputs.getOrDefault(node, Origin.UNKNOWN);
    rejectedMessages.putIfAbsent(node, new RecordedMessage(packet, timeNanos, origin, null, null));
  }

  @Override
  public void delivered(long timeNanos, Packet packet) {
    delivered = packet.id() < messages.size() ? messages.get((int) packet.id()) : null;
    if (delivered != null) {
      delivered.markArrived(timeNanos, sentCount);
    }
  }

  @Override
  public void delayed(long timeNanos, Packet packet, PacketDelay delay) {
    if (packet.id() < messages.size()) {
      messages.get((int) packet.id()).markDelayed(delay);
    }
  }

  @Override
  public void preempted(Preemption preemption) {
    if (isComplete()) {
      preemptions.add(preemption);
    }
  }

  @Override
  public void dropped(long timeNanos, Packet packet, String reason) {
    if (packet.id() < messages.size()) {
      messages.get((int) packet.id()).markDropped(timeNanos, reason);
    }
  }

  @Override
  public void cut(long timeNanos, String fault, Map<String, Set<String>> blockedSenders) {
    blockedSendersByFault.put(fault, blockedSenders);
  }

  @Override
  public void faultStarted(long timeNanos, String fault, String description) {
    addFaultEvent(timeNanos, fault, /* isStart= */ true, fault + ": " + description);
  }

  @Override
  public void faultEnded(long timeNanos, String fault) {
    addFaultEvent(timeNanos, fault, /* isStart= */ false, fault + " ends");
  }

  private void addFaultEvent(long timeNanos, String fault, boolean isStart, String text) {
    Map<String, Set<String>> blockedSenders = blockedSendersByFault.getOrDefault(fault, Map.of());
    faultEvents.add(new FaultEvent(timeNanos, fault, isStart, text, blockedSenders));
  }

  @Override
  public void changed(long timeNanos, String node, String transition) {
    transitions.add(new Transition(timeNanos, node, transition));
  }

  @Override
  public void logged(long timeNanos, String node, String line) {
    if (isComplete() && !LibraryLog.repeatsMessage(line)) {
      bytes += line.length() + OVERHEAD_BYTES;
      log.add(new LogEntry(timeNanos, node, line, List.of()));
    }
  }

  @Override
  public void keptStderr(long timeNanos, String node, String line) {
    log.add(new LogEntry(timeNanos, node, line, List.of()));
  }

  @Override
  public void raised(long timeNanos, String node, String error, List<String> frames) {
    errors.add(new LogEntry(timeNanos, node, error, frames));
  }

  @Override
  public void threw(long timeNanos, String node, String source, String error, List<String> frames) {
    LogEntry exception = new LogEntry(timeNanos, node, error, frames);
    // Without a frame, only the exception's type is the same for all data.
    String place = frames.isEmpty() ? error.split(":", 2)[0] : exception.place();
    exceptions.merge(place, new Tally(source, exception, 1), Tally::plus);
  }

  @Override
  public void dumpedThreads(long timeNanos, String node, ThreadDump dump) {
    threadDumps.put(node, dump);
  }

  /** Returns whether every message was recorded. Otherwise only the start of the run was. */
  public boolean isComplete() {
    return bytes <= MAX_BYTES;
  }

  /** Returns the size that a complete transcript of the run has. */
  public long sizeInBytes() {
    return bytes;
  }

  /** Returns whether any node sent a message to another node. */
  public boolean hasMessageBetweenNodes() {
    return messages.stream()
        .anyMatch(message -> Packet.isNode(message.src()) && Packet.isNode(message.dest()));
  }

  /** Returns the messages in the order in which they were sent. */
  public List<RecordedMessage> messages() {
    return messages;
  }

  public List<FaultEvent> faultEvents() {
    return faultEvents;
  }

  public List<Transition> transitions() {
    return transitions;
  }

  public List<Preemption> preemptions() {
    return preemptions;
  }

  public List<LogEntry> log() {
    return log;
  }

  public List<LogEntry> errors() {
    return errors;
  }

  /** Returns the exceptions that {@link Trace#threw} has reported, by their place. */
  public Map<String, Tally> exceptions() {
    return exceptions;
  }

  public Map<String, ThreadDump> threadDumps() {
    return threadDumps;
  }

  public Optional<RecordedMessage> rejectedMessageOf(String node) {
    return Optional.ofNullable(rejectedMessages.get(node));
  }

  /** Returns the lines that wrote a node's first output that was no valid message, if known. */
  public List<SourceLine> stackOfRejectedOutput(String node) {
    return rejectedOutputs
        .getOrDefault(node, pendingOutputs.getOrDefault(node, Origin.UNKNOWN))
        .stack();
  }
}
