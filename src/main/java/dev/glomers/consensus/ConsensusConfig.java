package dev.glomers.consensus;

import dev.glomers.runtime.Durability;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/** The settings of Raft: how long nodes batch commands, and how they store their logs. */
@ConfigMapping(prefix = "glomers.consensus")
public interface ConsensusConfig {
  /**
   * The batching interval: how long the leader collects entries for a follower before it sends
   * them, unless all clients are already waiting for replies. Zero turns batching off.
   *
   * <p>An interval costs at most two messages for each follower. Most operations take less than one
   * interval, and few take more than two.
   */
  @WithDefault("200ms")
  Duration interval();

  /**
   * A shorter batching interval, for clients that have short timeouts. It replaces {@link
   * #interval} wherever an operation may take more than two intervals: with more than three nodes,
   * or when a round trip takes more than a third of the regular interval.
   *
   * <p>If this interval is below the regular interval, batching also stops altogether while a round
   * trip takes longer than the regular interval.
   */
  @WithDefault("${glomers.consensus.interval}")
  Duration shortInterval();

  /**
   * The total size of log entries, in bytes, that a node must have applied since its last snapshot
   * before it takes another snapshot.
   *
   * <p>If twice the size of the last snapshot is more, that size applies instead.
   */
  @WithDefault("16384")
  long snapshotBytes();

  /**
   * Where a node keeps its current term, its vote and its log. Raft accepts only {@code temporary},
   * {@code disk} and {@code memory}. With {@code memory}, it is not safe against kills.
   */
  @WithDefault("${glomers.durability:temporary}")
  Durability durability();
}
