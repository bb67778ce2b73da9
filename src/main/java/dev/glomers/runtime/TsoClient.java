package dev.glomers.runtime;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * A client for {@code lin-tso}, Maelstrom's linearizable timestamp oracle.
 *
 * @deprecated Send the {@code ts} request with {@link MessageBus#request(String, Record, Class)}.
 */
@Deprecated
public final class TsoClient {
  private final MessageBus bus;
  private final Duration timeout;

  public TsoClient(MessageBus bus, Duration timeout) {
    this.bus = bus;
    this.timeout = timeout;
  }

  record Ts() {}

  record TsOk(long ts) {}

  /** Requests a timestamp that is greater than every timestamp that the oracle issued before. */
  public CompletionStage<Long> next() {
    return bus.request("lin-tso", new Ts(), TsOk.class, timeout).thenApply(TsOk::ts);
  }
}
