package dev.glomers.simulation.network;

/** Numbers the packets of a run, counts their fates, and reports both to the trace. */
final class Packets {
  private static final long MIN_TRACED_DELAY_NANOS = 1_000_000;

  private final Clock clock;
  private final ActiveFaults faults;
  private final Trace trace;

  /** The number of packets created so far. A duplicated message becomes two packets. */
  private long createdCount;

  /** The number of packets that were delivered or dropped. */
  private long finishedCount;

  Packets(Clock clock, ActiveFaults faults, Trace trace) {
    this.clock = clock;
    this.faults = faults;
    this.trace = trace;
  }

  /** Creates the next packet and reports it to the trace as sent. */
  Packet create(String src, String dest, byte[] line, long dueNanos) {
    Packet packet = new Packet(createdCount++, src, dest, line, dueNanos);
    trace.sent(clock.nowNanos(), packet);
    return packet;
  }

  void traceDelay(Packet packet, long delayNanos, String reason) {
    if (delayNanos >= MIN_TRACED_DELAY_NANOS) {
      trace.delayed(clock.nowNanos(), packet, new PacketDelay(delayNanos, reason));
    }
  }

  void traceOutage(Packet packet, String consequence) {
    trace.metOutage(clock.nowNanos(), packet, consequence);
  }

  void countDelivery() {
    finishedCount++;
  }

  void drop(Packet packet, String reason) {
    finishedCount++;
    if (!packet.involvesClient()) {
      faults.countEffect(reason + ": dropped");
    }
    trace.dropped(clock.nowNanos(), packet, reason);
  }

  long inFlightCount() {
    return createdCount - finishedCount;
  }
}
