package dev.glomers.session.nodes;

/**
 * How much work a check can afford with some nodes.
 *
 * @param totalCost the cost, in messages, up to which further official seeds fill a check
 * @param networkWork the number of messages for the trials that vary the network
 * @param raceWork the number of messages for the trials that look for a race inside a node
 * @param workPerNode the number of messages that cost as much as starting a node
 * @param maxIds the number of IDs that the nodes can issue within a few seconds
 * @param stormLimit the number of events in one second at which a simulated run counts as a storm
 */
public record Budget(
    long totalCost, long networkWork, long raceWork, int workPerNode, int maxIds, int stormLimit) {
  /**
   * With this budget, checking a textbook solution takes up to 17 CPU seconds on an EPYC. Sending
   * each value over all links between 25 nodes needs a third of the storm limit.
   */
  public static final Budget OF_BEANS = new Budget(2_250_000, 30_000, 0, 20, 200_000, 200_000);

  /**
   * A module needs many times as long for a message. The storm limit is just below the simulator's
   * own limit for a module, which names no line.
   */
  public static final Budget OF_MODULES = new Budget(105_000, 22_000, 12_000, 60, 30_000, 90_000);

  /**
   * Real processes get only the official runs that fit side by side. Each later round of a search
   * lasts half a minute, so the user has to ask for those.
   */
  static final Budget OF_PROCESSES = new Budget(Integer.MAX_VALUE, 0, 0, 0, 150_000, 0);
}
