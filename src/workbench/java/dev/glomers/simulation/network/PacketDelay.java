package dev.glomers.simulation.network;

/**
 * A time for which a packet is held up, in addition to its latency.
 *
 * @param reason a clause for people, such as {@code its sender stalled}
 */
public record PacketDelay(long nanos, String reason) {
  public static final PacketDelay NONE = new PacketDelay(0, "");

  private static final long MAX_ORDINARY_NANOS = 500_000_000;

  /** Returns whether the delay is long, or has let a later packet arrive first. */
  public boolean isNotable(boolean wasOvertaken) {
    return nanos > (wasOvertaken ? 0 : MAX_ORDINARY_NANOS);
  }
}
