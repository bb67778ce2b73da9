package dev.glomers.simulation.world;

import dev.glomers.protocol.Codec;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.JsonWriter;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.service.Service;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** One of Maelstrom's services as a receiver of messages. */
final class SimulatedService {
  private final String id;
  private final Service service;
  private final World world;
  private final RandomGenerator random;
  private final JsonWriter line = new JsonWriter();

  SimulatedService(String id, Service service, World world) {
    this.id = id;
    this.service = service;
    this.world = world;
    random = world.random.of(id);
  }

  void receive(Packet packet) {
    world.delivered(packet);
    Message request = packet.message();
    long mostNanos = world.faults.serviceDelayNanos;
    if (mostNanos == 0) {
      answer(request);
    } else {
      world.faults.count("slow-services: delayed");
      world.clock.after(random.nextLong(mostNanos), () -> answer(request));
    }
  }

  record Error(int code, String text) {}

  /** A request whose number is no number, or missing. */
  private record Numbered(Optional<Json> msgId) {}

  private void answer(Message request) {
    try {
      reply(request, service.handle(request));
    } catch (RpcException failure) {
      reply(request, new Error(failure.code(), String.valueOf(failure.getMessage())));
    } catch (IllegalArgumentException unknown) {
      world.log(id, id + " does not answer: " + unknown.getMessage());
    }
  }

  private void reply(Message request, Record body) {
    String dest = request.src();
    if (dest != null) {
      Object number =
          request.msgId() != null
              ? request.msgId()
              : request.body(Numbered.class).msgId().orElse(Json.NULL);
      line.clear();
      Codec.encode(line, id, dest, null, number, body);
      world.network.send(id, dest, line.bytes(), line.length());
    }
  }
}
