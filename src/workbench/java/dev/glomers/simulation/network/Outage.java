package dev.glomers.simulation.network;

/**
 * What happens to the messages for a node that is down. The network moves messages from the node's
 * queue into its stdin until that pipe is full. It drops the messages that find the queue full.
 */
public enum Outage {
  /** Maelstrom's kill. The queued messages are redelivered after the restart. */
  KILL(10, 0, "dead"),

  /** Maelstrom's pause. The pipe has the size that Linux gives it. */
  PAUSE(10, 64 * 1024, "pause"),

  /** A crash of the whole machine, for which nothing is queued. */
  DISCONNECTION(0, 0, "dead");

  final int queueCapacity;
  final int pipeBytes;

  /** The reason that the trace gives for a dropped message. */
  final String dropReason;

  Outage(int queueCapacity, int pipeBytes, String dropReason) {
    this.queueCapacity = queueCapacity;
    this.pipeBytes = pipeBytes;
    this.dropReason = dropReason;
  }
}
