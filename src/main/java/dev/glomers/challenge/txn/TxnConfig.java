package dev.glomers.challenge.txn;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/** The settings of the totally available transactions of challenge 6. */
@ConfigMapping(prefix = "glomers.txn")
public interface TxnConfig {
  /**
   * The maximum time for which a node that has just started delays transactions while it catches up
   * with its peers. It should be longer than a few round trips, and shorter than the clients'
   * timeout.
   *
   * <p>A node that persists its writes before it acknowledges them does not wait, unless its
   * journal is empty.
   */
  @WithDefault("2s")
  Duration catchUpTimeout();
}
