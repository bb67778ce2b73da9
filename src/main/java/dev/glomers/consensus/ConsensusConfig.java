package dev.glomers.consensus;

import dev.glomers.runtime.Durability;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/** The trade-off between messages and latency, and where the log is kept. */
@ConfigMapping(prefix = "glomers.consensus")
public interface ConsensusConfig {
  /**
   * How long the leader collects entries for a follower before it sends them, unless all clients
   * are already waiting. With n nodes an interval costs 2(n - 1) messages. Most operations take
   * less than one interval, and few more than two. Zero turns batching off.
   */
  @WithDefault("200ms")
  Duration interval();

  /**
   * A shorter interval, for clients that time out soon. It applies where an operation may take more
   * than two intervals: with more than three nodes, or when a round trip takes more than a third of
   * the interval. If it is below {@link #interval}, batching also stops altogether while a round
   * trip takes longer than that interval.
   */
  @WithDefault("${glomers.consensus.interval}")
  Duration shortInterval();

  /** The least total size, in bytes, of the commands that a snapshot replaces. */
  @WithDefault("16384")
  long snapshotBytes();

  /** Where a node keeps its persistent state (figure 2): in memory, or on its own disk. */
  @WithDefault("${glomers.durability:memory}")
  Durability durability();
}
