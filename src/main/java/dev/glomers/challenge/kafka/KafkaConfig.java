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
   * The number of offsets that a node reserves in lin-kv at a time, from 1 to 2^52. A node reserves
   * none if it has no peers, or if a key-value store holds each entry before the reply. Each send
   * that has to wait for lin-kv adds a block. A restart skips the reserved offsets, which normally
   * are at most two blocks. With blocks of millions, Maelstrom then rejects the run.
   */
  @WithDefault("512")
  long offsetBlock();
}
