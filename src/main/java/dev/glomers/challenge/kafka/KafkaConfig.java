package dev.glomers.challenge.kafka;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** The settings of the Kafka-style log of challenge 5. */
@ConfigMapping(prefix = "glomers.kafka")
public interface KafkaConfig {
  /** The maximum number of entries that one poll returns for each key. */
  @WithDefault("1000")
  int maxPollEntries();

  /**
   * The number of offsets that a node reserves in lin-kv at a time, from 1 to 2^52. A restart skips
   * the reserved offsets, so with blocks of millions, Maelstrom rejects the run.
   *
   * <p>A node reserves no offsets if it has no peers, or if a key-value store holds each entry
   * before the reply. Each send that has to wait for lin-kv adds a block. The reserved offsets
   * normally are at most two blocks.
   */
  @WithDefault("512")
  long offsetBlock();
}
