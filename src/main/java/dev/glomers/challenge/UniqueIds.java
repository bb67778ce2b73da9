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
 * Part 2: ids that are unique in the whole cluster, without a message between nodes.
 *
 * <p>An id is a time, a life (a run from start to kill) and the node's number, of fixed width:
 *
 * <pre>{@code
 * 199a2c41d80  00000  5f3a90c1e2d4b687  0003
 * ms since 1970  |          life        node
 *        count within it
 * }</pre>
 *
 * <ul>
 *   <li>Two ids of one life differ in time and count, which together only grow. While the clock
 *       stands still or is behind, only the count grows. A full count moves the time on.
 *   <li>Two lives of one node differ in 64 random bits that each draws when it starts, so nothing
 *       has to be remembered across a kill. Among a million lives the chance that two draw the same
 *       is 3 in 10<sup>8</sup>, and they would have to issue an id in one millisecond.
 *   <li>Two nodes differ in their number.
 * </ul>
 *
 * <p>Nobody is asked, so every request is answered whatever the network does. As text the ids sort
 * by time, between nodes as closely as their clocks agree. The layout is that of Snowflake
 * (Twitter, 2010) with the random part of a version 7 UUID (<a
 * href="https://www.rfc-editor.org/rfc/rfc9562">RFC 9562</a>).
 */
@Singleton
@Named("unique-ids")
public final class UniqueIds implements Challenge, Observed {
  private static final HexFormat HEX = HexFormat.of();
  private static final int COUNT_BITS = 20;

  private final Scheduler scheduler;

  /** Milliseconds since 1970 and, in the low bits, a count within one. */
  private long last;

  public UniqueIds(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  record Generate() {}

  record GenerateOk(String id) {}

  @Override
  public boolean mayReplyLate() {
    return true;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    String life = HEX.toHexDigits(scheduler.random().nextLong());
    String node = HEX.toHexDigits((short) cluster.index());
    on.request(Generate.class, request -> new GenerateOk(next() + life + node));
  }

  private String next() {
    // Adding one carries from a full count into the next millisecond.
    last = Math.max(last + 1, scheduler.wallClock().toEpochMilli() << COUNT_BITS);
    return HEX.toHexDigits(last);
  }

  @Override
  public void invariants(Invariants always) {
    always.grows("the time in the last id", last);
  }

  @Override
  public Map<String, ?> shows() {
    return Map.of("last id", HEX.toHexDigits(last));
  }
}
