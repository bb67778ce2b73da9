package dev.glomers.output.page;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.network.KvAccess;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.RegisterVersion;
import dev.glomers.workload.catalog.Trait;
import dev.glomers.workload.catalog.WorkloadType;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Produces the events from which the visualizer draws stores, logs and registers: {@code accessed},
 * {@code inspectable}, {@code registers} and {@code replied}. The script {@code
 * modules/pictures.js} receives them.
 */
final class PictureEvents {
  /** The types of the replies to clients from which the visualizer reconstructs Kafka's logs. */
  private static final Set<String> LOG_REPLY_TYPES =
      Set.of("send_ok", "poll_ok", "commit_offsets_ok");

  /** Sends one event in the format of {@link VisualizerTrace}. */
  interface Sender {
    void send(String name, long timeNanos, Object... arguments);
  }

  private final Sender sender;
  private final RegisterWatcher registerWatcher = new RegisterWatcher();
  private boolean drawsRegisters;

  PictureEvents(Sender sender) {
    this.sender = sender;
  }

  void setWorkload(WorkloadType workload) {
    drawsRegisters = workload.has(Trait.VERSIONED_REGISTERS);
  }

  /** Handles the request with which a client begins an operation. */
  void requested(long timeNanos, Packet request, String type) {
    if (drawsRegisters
        && type.equals("txn")
        && registerWatcher.watchWrittenKeys(request.message())) {
      // A node may have changed its register while the key was not watched.
      registerWatcher.nodes().forEach(node -> sendRegisterChanges(timeNanos, node));
    }
  }

  /** Sends a reply to a client if it reveals data that the visualizer has no other way to see. */
  void replied(long timeNanos, String operationId, Packet reply, String type) {
    boolean revealsData =
        drawsRegisters
            ? !registerWatcher.nodes().contains(reply.src())
            : LOG_REPLY_TYPES.contains(type);
    if (revealsData) {
      sender.send("replied", timeNanos, operationId, reply.body());
    }
  }

  void accessed(long timeNanos, KvAccess access) {
    boolean isStale = access.isStale();
    Json value = access.result() != null ? access.result() : access.expected();
    // A fresh read returns a value that the visualizer already has from the event of its write.
    boolean omitsValue = value == null || (access.type().equals("read") && !isStale);
    sender.send(
        "accessed",
        timeNanos,
        access.service(),
        access.sender(),
        access.type(),
        access.key().toString(),
        access.result() != null,
        isStale,
        omitsValue ? "" : String.valueOf(value));
  }

  void exposedRegisters(
      long timeNanos, String node, Function<Json, @Nullable RegisterVersion> registers) {
    registerWatcher.addNode(node, registers);
    sender.send("inspectable", timeNanos, node);
  }

  void killed(String node) {
    registerWatcher.removeNode(node);
  }

  /** Sends the watched registers that have changed at a node since the last call. */
  void sendRegisterChanges(long timeNanos, String node) {
    List<List<Object>> changes = registerWatcher.takeChanges(node);
    if (!changes.isEmpty()) {
      sender.send("registers", timeNanos, node, changes);
    }
  }
}
