package dev.glomers.challenge.textbook;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Store;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletionStage;

/**
 * A first attempt at challenge 4: the sum is one key in {@code seq-kv}. To add, a node reads the
 * sum and writes the new sum.
 *
 * <p><b>This attempt loses updates.</b> If two nodes read the same sum, the second write replaces
 * the first, and the first node's add is gone. {@link CasCounter} is the next step.
 */
@Singleton
@Named("textbook-read-write-counter")
public final class ReadWriteCounter implements Challenge {
  record Add(long delta) {}

  record AddOk() {}

  record Read() {}

  record ReadOk(long value) {}

  private static final String SUM_KEY = "sum";

  private final KvClient kv;

  ReadWriteCounter(@Store("seq-kv") KvClient kv) {
    this.kv = kv;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Add.class, request -> add(request.delta()).thenApply(unused -> new AddOk()));
    on.request(Read.class, request -> readSum().thenApply(ReadOk::new));
  }

  private CompletionStage<Void> add(long delta) {
    return readSum().thenCompose(sum -> kv.write(SUM_KEY, sum + delta));
  }

  /** Reads the sum from the store. The key does not exist before the first add. */
  private CompletionStage<Long> readSum() {
    return kv.read(SUM_KEY, Long.class).thenApply(sum -> sum.orElse(0L));
  }
}
