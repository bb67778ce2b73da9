package dev.glomers.simulation.world;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.JsonWriter;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.network.ActiveFaults.Delay;
import dev.glomers.simulation.network.KvAccess;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.service.KvRequest;
import dev.glomers.simulation.service.Service;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Connects a {@link Service} to the simulated network: decodes its requests, delays them while the
 * {@code slow-services} fault is active, and sends its replies.
 */
final class SimulatedService {
  private final String id;
  private final Service service;
  private final World world;
  private final JsonWriter writer = new JsonWriter();
  private final RandomGenerator delayRandom;

  /** The body of an error reply. The record's name determines the message type, {@code error}. */
  @SuppressWarnings("JavaLangClash") // The protocol dictates the name.
  record Error(int code, String text) {}

  /** The {@code msg_id} field of a request as arbitrary JSON, for IDs that are not integers. */
  private record RawMsgId(Optional<Json> msgId) {}

  SimulatedService(String id, Service service, World world) {
    this.id = id;
    this.service = service;
    this.world = world;
    delayRandom = world.random().of(id);
  }

  void receive(Packet packet) {
    world.delivered(packet);
    Message request = packet.message();
    long maxDelayNanos = world.faults().maxDelayNanos(Delay.SERVICE);
    if (maxDelayNanos == 0) {
      handle(request);
    } else {
      world.faults().countEffect("slow-services: delayed");
      world.clock().after(delayRandom.nextLong(maxDelayNanos), () -> handle(request));
    }
  }

  private void handle(Message request) {
    Record body;
    try {
      body = service.handle(request);
    } catch (RpcException failure) {
      body = new Error(failure.code(), String.valueOf(failure.getMessage()));
    } catch (IllegalArgumentException unsupported) {
      world.log(id, id + " does not reply: " + unsupported.getMessage());
      return;
    }
    traceAccess(request, body);
    reply(request, body);
  }

  private void traceAccess(Message request, Record reply) {
    if (!(reply instanceof Service.TsOk)) {
      world.trace().accessed(world.nowNanos(), () -> describeAccess(request, reply));
    }
  }

  private KvAccess describeAccess(Message message, Record reply) {
    KvRequest request = KvRequest.parse(message);
    Json result = null;
    if (reply instanceof KvRequest.ReadOk read) {
      result = read.value();
    } else if (request instanceof KvRequest.Write write) {
      result = write.value();
    } else if (request instanceof KvRequest.Cas cas && reply instanceof KvRequest.CasOk) {
      result = cas.to();
    }
    return new KvAccess(
        id,
        String.valueOf(message.src()),
        String.valueOf(message.type()),
        request.key(),
        request instanceof KvRequest.Cas cas ? cas.from() : null,
        result,
        service.newestValue(request.key()));
  }

  private void reply(Message request, Record body) {
    String dest = request.src();
    if (dest == null) {
      return;
    }
    // The reply echoes the request's msg_id whatever its JSON type, and has null if it is missing.
    Object inReplyTo =
        request.msgId() != null
            ? request.msgId()
            : request.body(RawMsgId.class).msgId().orElse(Json.NULL);
    world.network().send(id, dest, Packet.encodeLine(writer, id, dest, null, inReplyTo, body));
  }
}
