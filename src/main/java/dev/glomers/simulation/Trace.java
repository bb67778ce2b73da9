package dev.glomers.simulation;

/**
 * A listener for the events of a run, which receives messages as the deprecated {@link Packet}
 * type. All other events are inherited unchanged from the interface that replaces this one.
 *
 * @deprecated Implement {@link dev.glomers.simulation.network.Trace}.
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
