package dev.glomers.consensus;

import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the clients of one node, to tell when waiting can no longer enlarge a batch.
 *
 * <p>A client sends its next request only after the reply to its previous one. Once every client of
 * a node is waiting for a reply, no further request can join the batch, and any delay only holds
 * back the load that the clients want to offer.
 */
final class ActiveClients {
  /** A client that has sent no request for this long is not expected to join the current batch. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(2);

  private final Scheduler scheduler;

  /** The clients that have their reply, each with the time of its latest request. */
  private final Map<String, Duration> answered = new HashMap<>();

  private boolean anyKnown;

  ActiveClients(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Records that a client has sent a request. Run the result when the request is answered. */
  Runnable beginRequest(String client) {
    Duration now = scheduler.now();
    anyKnown = true;
    answered.remove(client);
    answered.values().removeIf(this::isLongAgo);
    return () -> answered.put(client, now);
  }

  /** Whether no active client is free to send a request. False while no client is known. */
  boolean allWaiting() {
    return anyKnown && answered.values().stream().allMatch(this::isLongAgo);
  }

  private boolean isLongAgo(Duration requestedAt) {
    return requestedAt.plus(IDLE_TIMEOUT).compareTo(scheduler.now()) < 0;
  }
}
