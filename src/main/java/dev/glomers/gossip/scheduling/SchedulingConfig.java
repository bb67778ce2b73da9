package dev.glomers.gossip.scheduling;

import io.smallrye.config.WithDefault;
import java.time.Duration;

/** The properties of gossip that say when to send. */
public interface SchedulingConfig {
  /**
   * How long an item waits for others that share its batches, at most. In a star an item reaches
   * all nodes within this, a guard and two latencies, in a mesh within this and one latency.
   */
  @WithDefault("0s")
  Duration interval();

  /** How long before the hub's next batch the leaves' batches should arrive, at the least. */
  @WithDefault("20ms")
  Duration guard();

  /**
   * How long an acknowledgement waits for a batch to ride on, counted from the last batch received.
   * More than an interval, so that a cluster under load sends no separate acknowledgements.
   */
  @WithDefault("600ms")
  Duration ackDelay();

  /** How often to ask a suspected node whether it answers again. */
  @WithDefault("700ms")
  Duration retryInterval();

  /**
   * How long a node that has started waits to hear from a peer before it asks for what there is.
   * More than a whole cluster takes to start. Where nobody has anything, all ask in vain, once.
   */
  @WithDefault("5s")
  Duration catchUpDelay();
}
