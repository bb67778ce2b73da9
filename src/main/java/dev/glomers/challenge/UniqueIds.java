package dev.glomers.challenge;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.Observed;
import dev.glomers.runtime.Scheduler;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.HexFormat;
import java.util.Map;

/**
 * The solution to challenge 2: nodes generate IDs that are unique in the whole cluster, without
 * coordination.
 *
 * <h2>Problem</h2>
 *
 * <p>No two {@code generate} requests may get the same ID, and every node must keep replying while
 * the network is partitioned.
 *
 * <h2>Algorithm</h2>
 *
 * <p>An ID consists of four hexadecimal fields of fixed width, written without separators:
 *
 * <pre>{@code
 * 199a2c41d80    00000     5f3a90c1e2d4b687  0003
 * ms since 1970  sequence  incarnation       node index
 * }</pre>
 *
 * <p>The sequence number counts the IDs within one millisecond. The incarnation field consists of
 * 64 random bits that a node draws each time its process starts. The layout is that of Snowflake
 * (Twitter, 2010), with the random part of a version 7 UUID (<a
 * href="https://www.rfc-editor.org/rfc/rfc9562">RFC 9562</a>).
 *
 * <h2>Guarantees</h2>
 *
 * <ol>
 *   <li>IDs from different nodes differ in the node index.
 *   <li>IDs from different incarnations of one node differ in the random bits, so a node has to
 *       remember nothing across a crash. Among a million incarnations, the probability that two
 *       draw the same bits is 3 in 10<sup>8</sup>. Even then, their IDs collide only if both use
 *       the same millisecond.
 *   <li>IDs from one incarnation differ in the time or the sequence number, which together increase
 *       strictly. While the wall clock stands still or is behind, only the sequence number
 *       increases. When the sequence number overflows, it carries into the time.
 * </ol>
 *
 * <p>IDs sort by time when they are compared as text. Across nodes, that order is as accurate as
 * their clocks are.
 *
 * <h2>Cost</h2>
 *
 * <p>Nodes send no messages to each other, so they reply at once whatever the network does.
 */
@Singleton
@Named("unique-ids")
public final class UniqueIds implements Challenge, Observed {
  private static final HexFormat HEX = HexFormat.of();
  private static final int SEQUENCE_BITS = 20;

  private final Scheduler scheduler;

  /**
   * The first two fields of the latest ID: the milliseconds since 1970 in the high bits, and the
   * sequence number in the low {@value #SEQUENCE_BITS} bits.
   */
  private long lastTimestamp;

  public UniqueIds(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  record Generate() {}

  record GenerateOk(String id) {}

  /** Maelstrom keeps this workload's clients open after a timeout, so a late reply is harmless. */
  @Override
  public boolean mayReplyLate() {
    return true;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    String incarnation = HEX.toHexDigits(scheduler.random().nextLong());
    String nodeIndex = HEX.toHexDigits((short) cluster.index());
    on.request(
        Generate.class,
        request -> new GenerateOk(HEX.toHexDigits(advanceTimestamp()) + incarnation + nodeIndex));
  }

  private long advanceTimestamp() {
    long clockTimestamp = scheduler.wallClock().toEpochMilli() << SEQUENCE_BITS;
    // If the sequence number overflows, the increment carries into the next millisecond.
    lastTimestamp = Math.max(lastTimestamp + 1, clockTimestamp);
    return lastTimestamp;
  }

  @Override
  public void invariants(Invariants always) {
    always.grows("the timestamp of the latest ID", lastTimestamp);
  }

  @Override
  public Map<String, ?> shows() {
    return Map.of("last id", HEX.toHexDigits(lastTimestamp));
  }
}
