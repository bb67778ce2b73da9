package dev.glomers.gossip.exchange;

import java.time.Duration;

/** Gathers the leaves' items and sends them to all leaves, once an interval. */
final class Hub extends Role {
  private Duration last;

  Hub(String self, ExchangeConfig config, Duration now) {
    super(self, config);
    last = now.minus(config.interval());
  }

  @Override
  Duration due(Duration deadline, Duration now) {
    Duration next = last.plus(config.interval());
    // An item that is late by a little can wait for the interval's batch.
    return deadline.plusNanos(4 * config.guard().toNanos()).compareTo(next) < 0 ? deadline : next;
  }

  @Override
  Duration next(Duration now) {
    return last.plus(config.interval()).minus(now);
  }

  /** What came too late for the last batch is sent between, which must not shift the next. */
  @Override
  void flushed(Duration now) {
    if (next(now).compareTo(Duration.ZERO) <= 0) {
      last = now;
    }
  }
}
