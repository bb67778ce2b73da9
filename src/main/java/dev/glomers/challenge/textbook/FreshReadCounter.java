package dev.glomers.challenge.textbook;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Store;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Challenge 4: the sum is one key in {@code seq-kv}. A node adds with a compare-and-set (cas) loop,
 * and writes to the store before it reads, so that the read is fresh.
 *
 * <p>Invariant: the stored sum includes every acknowledged add exactly once. A cas succeeds only if
 * the sum is still the one that the node has read, and a node retries only a cas that was refused.
 *
 * <p>A sequentially consistent store may answer a read from an old state, but never from a state
 * before the reader's own last write. If a write changes a value, Maelstrom's store executes it on
 * its newest state. A read after such a write therefore includes every add that had been
 * acknowledged before.
 *
 * <p>The weakness is the cost: all adds compete for one key, and every read needs a write.
 */
@Singleton
@Named("textbook-fresh-read-counter")
public final class FreshReadCounter implements Challenge {
  record Add(long delta) {}

  record AddOk() {}

  record Read() {}

  record ReadOk(long value) {}

  private static final String SUM_KEY = "sum";
  private static final String BARRIER_KEY = "barrier";

  private final KvClient kv;
  private final Scheduler scheduler;

  FreshReadCounter(@Store("seq-kv") KvClient kv, Scheduler scheduler) {
    this.kv = kv;
    this.scheduler = scheduler;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Add.class, request -> add(request.delta()).thenApply(unused -> new AddOk()));
    on.request(Read.class, request -> readFreshSum().thenApply(ReadOk::new));
  }

  /** Reads the sum and replaces it, and starts again if the sum has changed in between. */
  private CompletionStage<Void> add(long delta) {
    return readSum()
        .thenCompose(sum -> kv.casOrCreate(SUM_KEY, sum, sum + delta))
        .exceptionallyCompose(
            failure -> {
              // After any other failure, such as a timeout, the cas may have taken effect. A retry
              // could then count the add twice, so the client receives the error instead.
              boolean wasRefused = RpcException.from(failure).is(ErrorCode.PRECONDITION_FAILED);
              return wasRefused ? add(delta) : CompletableFuture.failedStage(failure);
            });
  }

  private CompletionStage<Long> readFreshSum() {
    // Nobody reads the barrier. Its value must be new: if a write changes nothing, the store may
    // execute it on an older state.
    long newValue = scheduler.random().nextLong();
    return kv.write(BARRIER_KEY, newValue).thenCompose(unused -> readSum());
  }

  /** Reads the sum from the store. The key does not exist before the first add. */
  private CompletionStage<Long> readSum() {
    return kv.read(SUM_KEY, Long.class).thenApply(sum -> sum.orElse(0L));
  }
}
