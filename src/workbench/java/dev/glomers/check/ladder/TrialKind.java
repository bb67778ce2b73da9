package dev.glomers.check.ladder;

/** Identifies the test to which a {@link Trial} belongs, whatever its seed or its length. */
enum TrialKind {
  SMALL,
  SMALL_WITH_FAULTS,
  SLOW_START,
  OFFICIAL,
  OFFICIAL_WITH_REQUIRED_FAULTS,
  MORE_IDS,

  /** One partition, whose shape the seed chooses, for as long as Maelstrom can keep one. */
  LONG_PARTITION,

  /** The official load, in which messages take a moment, so that requests overlap. */
  OVERLAP,

  /** Requests that reach a node together, and whose handlers take turns. */
  RACING_HANDLERS,

  /** Nodes that start slowly, and wait for a processor now and then. */
  BUSY_MACHINE,

  /** Partitions that come and go while messages are in flight. */
  CHANGING_PARTITIONS,

  ADVISED_FAULTS,
  MORE_CLIENTS,
  SLOW_STORES,
  STORE_MESSAGE_LOSS,
  MESSAGE_LOSS,
  REORDERING,
  JUMPING_CLOCKS;

  /** Returns whether this is one of the {@link HarderTests}, whose failure is only a weakness. */
  boolean isHarder() {
    return switch (this) {
      case ADVISED_FAULTS,
          MORE_CLIENTS,
          SLOW_STORES,
          STORE_MESSAGE_LOSS,
          MESSAGE_LOSS,
          REORDERING,
          JUMPING_CLOCKS ->
          true;
      default -> false;
    };
  }
}
