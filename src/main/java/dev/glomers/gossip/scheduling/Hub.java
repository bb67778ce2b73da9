package dev.glomers.gossip.scheduling;

import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Peer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Gathers the leaves' items and sends them to all leaves, once an interval. */
final class Hub extends Role {
  private Duration last;

  /** The leaves that have answered a batch, and whether one has done so first in this interval. */
  private final Set<Peer> answering = new HashSet<>();

  private boolean guessed;

  Hub(String self, SchedulingConfig config, Duration now) {
    super(self, config);
    last = now.minus(config.interval());
  }

  @Override
  Duration sendTime(Duration deadline, Duration now) {
    return unlessLate(last.plus(config.interval()), deadline);
  }

  @Override
  public void onBatch(Peer from, Batch batch, Duration now) {
    guessed |= shortensAfterGuess() && batch.echo() > 0 && answering.add(from);
  }

  @Override
  Duration timeToNextRound(Duration now) {
    return last.plus(config.interval()).minus(now);
  }

  /** What came too late for the last batch is sent between, which must not shift the next. */
  @Override
  void onFlush(Duration now) {
    if (timeToNextRound(now).compareTo(Duration.ZERO) <= 0) {
      last = guessed ? now.minus(UNKNOWN_TRIP) : now;
      guessed = false;
    }
  }
}
