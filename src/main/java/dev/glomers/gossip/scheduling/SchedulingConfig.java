package dev.glomers.gossip.scheduling;

import io.smallrye.config.WithDefault;
import java.time.Duration;

/** The {@code glomers.gossip.*} properties that determine when a node sends its messages. */
public interface SchedulingConfig {
  /**
   * The batching interval: how long a new item waits so that later items can share its batch. A
   * longer interval saves messages and adds latency, and zero turns batching off.
   *
   * <p>In a mesh, an item reaches all nodes within this interval plus one network latency. In a
   * star, it normally takes at most this interval plus the {@link #guard} plus two latencies. An
   * item that has just missed a round may wait up to four guards longer, if that saves an extra
   * batch.
   */
  @WithDefault("0s")
  Duration interval();

  /**
   * The safety margin for jitter in a star. Each leaf sends its batch so that the batch reaches the
   * hub this long before the hub sends its next round of batches.
   */
  @WithDefault("20ms")
  Duration guard();

  /**
   * How long a node delays its acknowledgement of a peer's batches, counted from the last batch
   * received, in the hope of piggybacking it on a batch of its own.
   *
   * <p>The delay should exceed the {@link #interval}, so that a cluster under load sends no
   * separate acknowledgements.
   */
  @WithDefault("600ms")
  Duration ackDelay();

  /** The time between the probes that check whether an unresponsive peer responds again. */
  @WithDefault("700ms")
  Duration retryInterval();

  /**
   * How long after its start a node that still has no items begins to ask its peers for theirs. The
   * delay should exceed the time that a whole cluster needs to start.
   *
   * <p>In a cluster without any items, each node asks each peer once. After this delay, a leaf also
   * keeps asking the first node until it has applied a batch from that node, even if the leaf has
   * items.
   */
  @WithDefault("5s")
  Duration catchUpDelay();
}
