package dev.glomers.simulation;

/**
 * Kept only for programs written against release bb1b943. A listener that receives messages as the
 * deprecated {@link Packet}, and inherits all other events.
 *
 * @deprecated Implement {@link dev.glomers.simulation.network.Trace}, which has and documents the
 *     same methods.
 */
@Deprecated
public interface Trace extends dev.glomers.simulation.network.Trace {
  /** A trace that ignores all events. */
  Trace NONE = new Trace() {};

  /** Returns a trace that forwards each event to all given traces, in the given order. */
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

  default void dropped(long timeNanos, Packet packet, String reason) {}

  @Override
  default void dropped(
      long timeNanos, dev.glomers.simulation.network.Packet packet, String reason) {
    dropped(timeNanos, Packet.of(packet), reason);
  }
}
