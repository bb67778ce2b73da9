package dev.glomers.simulation;

/**
 * A trace that receives messages as the deprecated {@link Packet}. It inherits all other events.
 *
 * @deprecated Implement {@link dev.glomers.simulation.network.Trace}.
 */
@Deprecated
public interface Trace extends dev.glomers.simulation.network.Trace {
  /** Ignores all events. */
  Trace NONE = new Trace() {};

  /** A trace that passes each event to all of these, in this order. */
  static Trace all(Trace... traces) {
    return dev.glomers.simulation.network.Trace.all(Trace.class, traces);
  }

  default void sent(long timeNanos, Packet packet) {}

  @Override
  default void sent(long timeNanos, dev.glomers.simulation.network.Packet packet) {
    sent(timeNanos, Packet.of(packet));
  }

  default void delivered(long timeNanos, Packet packet) {}

  @Override
  default void delivered(long timeNanos, dev.glomers.simulation.network.Packet packet) {
    delivered(timeNanos, Packet.of(packet));
  }

  default void dropped(long timeNanos, Packet packet, String why) {}

  @Override
  default void dropped(long timeNanos, dev.glomers.simulation.network.Packet packet, String why) {
    dropped(timeNanos, Packet.of(packet), why);
  }
}
