package dev.glomers.gossip.logs;

import dev.glomers.protocol.Json;

/**
 * The unit of replication: either one item of a log, or a notice that a prefix of a log is stable.
 * Each node keeps its arrivals in one list, in the order in which they reached that node. Nodes
 * forward, acknowledge and persist both kinds alike.
 */
public sealed interface Arrival {
  /**
   * A message takes no further arrival once its arrivals have this size. The bound is far below the
   * longest line that a node reads, so no backlog can make a message unreadable.
   */
  int FULL_PAYLOAD_BYTES = 1024 * 1024;

  /** Returns the name of the log that this arrival concerns, such as {@code n3.k2f}. */
  String log();

  /**
   * Returns the position in the log, counted from 1, of the last item that this arrival concerns.
   */
  int end();

  /** Returns roughly how many bytes this arrival can add to a message. */
  default int encodedSize() {
    int extentOverhead = log().length() + 20;
    return extentOverhead + (this instanceof Item item ? item.value().length() : 0);
  }

  /**
   * One item of a log.
   *
   * @param end the item's position in the log, counted from 1
   * @param value the application's payload; {@link Json#NULL} if the item was dropped
   */
  record Item(String log, int end, Json value) implements Arrival {}

  /** A notice that every node of the cluster holds the first {@code end} items of a log. */
  record StabilityNotice(String log, int end) implements Arrival {}
}
