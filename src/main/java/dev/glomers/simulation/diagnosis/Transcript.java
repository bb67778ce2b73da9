package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.network.KvAccess;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.workload.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A record of the messages, kills, pauses and logged errors of one run, from which {@link
 * Diagnosis} explains a failure. Recording is cheap, because no message is parsed until a diagnosis
 * needs it.
 */
public final class Transcript implements Trace {
  /** Recording stops at this size, so that nodes that flood the network cannot fill the heap. */
  private static final long MAX_BYTES = 128 << 20;

  /** An estimate of the memory that a recorded message needs in addition to its JSON. */
  private static final int OVERHEAD_BYTES = 250;

  /** The recorded messages. The index of each is its {@linkplain TracedMessage#id id}. */
  private final List<TracedMessage> messages = new ArrayList<>();

  private final List<Event.Kill> kills = new ArrayList<>();
  private final List<Event.LoggedError> errors = new ArrayList<>();
  private final Map<String, ThreadDump> threadDumps = new HashMap<>();
  private final Set<String> killedOrPausedNodes = new HashSet<>();

  /** The operation on whose behalf each client sends requests at present. */
  private final Map<String, Operation> operationsByClient = new HashMap<>();

  /** The operation that was just invoked and has not sent its first request yet. */
  private @Nullable Operation newOperation;

  /** The access that a store has just executed and has not replied to yet. */
  private @Nullable KvAccess newAccess;

  private long bytes;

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
  public void sent(long timeNanos, Packet packet) {
    bytes += packet.line().length + OVERHEAD_BYTES;
    if (newOperation != null) {
      operationsByClient.put(packet.src(), newOperation);
    }
    if (isComplete()) {
      Operation operation = operationsByClient.get(packet.src());
      boolean isPending = operation != null && !operation.hasEnded();
      messages.add(new TracedMessage(packet, timeNanos, isPending ? operation : null, newAccess));
    }
    newOperation = null;
    newAccess = null;
  }

  @Override
  public void delivered(long timeNanos, Packet packet) {
    if (packet.id() < messages.size()) {
      messages.get((int) packet.id()).markArrived(timeNanos);
    }
  }

  @Override
  public void dropped(long timeNanos, Packet packet, String reason) {
    if (packet.id() < messages.size()) {
      messages.get((int) packet.id()).markDropped(reason);
    }
  }

  @Override
  public void changed(long timeNanos, String node, String change) {
    if (change.equals("killed")) {
      kills.add(new Event.Kill(timeNanos, node));
    }
    if (change.equals("killed") || change.equals("paused")) {
      killedOrPausedNodes.add(node);
    }
  }

  @Override
  public void raised(long timeNanos, String node, String error, List<String> frames) {
    errors.add(new Event.LoggedError(timeNanos, node, error, frames));
  }

  @Override
  public void dumpedThreads(long timeNanos, String node, ThreadDump dump) {
    threadDumps.put(node, dump);
  }

  /**
   * Returns whether every message was recorded. An incomplete transcript cannot prove that a
   * message was never sent.
   */
  public boolean isComplete() {
    return bytes <= MAX_BYTES;
  }

  /** Returns the messages in the order in which they were sent. */
  List<TracedMessage> messages() {
    return messages;
  }

  public List<Event.Kill> kills() {
    return kills;
  }

  public List<Event.LoggedError> errors() {
    return errors;
  }

  public Optional<ThreadDump> threadDumpOf(String node) {
    return Optional.ofNullable(threadDumps.get(node));
  }

  public boolean wasKilledOrPaused(String node) {
    return killedOrPausedNodes.contains(node);
  }
}
