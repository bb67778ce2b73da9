package dev.glomers.consensus;

import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the clients of one node, in order to detect when waiting can no longer enlarge a batch.
 *
 * <p>A client sends its next request only after the reply to its previous request. Once every
 * client of a node is waiting for a reply, no further request can join the batch, and any delay
 * only reduces the throughput.
 */
final class ActiveClients {
  /** A client that has sent no request for this long is not expected to join the current batch. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(2);

  private final Scheduler scheduler;

  /** For each client that is not waiting for a reply, the time of its latest request. */
  private final Map<String, Duration> freeClients = new HashMap<>();

  private boolean hasSeenClient;

  ActiveClients(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * Records that a client has sent a request. Returns a callback that the caller must run when it
   * replies to that request.
   */
  Runnable beginRequest(String client) {
    Duration now = scheduler.now();
    hasSeenClient = true;
    freeClients.remove(client);
    freeClients.values().removeIf(this::isIdle);
    return () -> freeClients.put(client, now);
  }

  /**
   * Returns whether every client is either waiting for a reply or idle, so that no new request is
   * expected. Returns false until the first client has sent a request.
   */
  boolean allWaiting() {
    return hasSeenClient && freeClients.values().stream().allMatch(this::isIdle);
  }

  private boolean isIdle(Duration lastRequestAt) {
    return lastRequestAt.plus(IDLE_TIMEOUT).compareTo(scheduler.now()) < 0;
  }
}
