package dev.glomers.challenge.textbook;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Store;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A second attempt at challenge 4: a node adds with a compare-and-set (cas), which the store
 * refuses unless the sum is still the one that the node has read. No add is lost.
 *
 * <p><b>This attempt returns stale sums.</b> The store {@code seq-kv} is only sequentially
 * consistent, so it may answer a read from an old state. {@link FreshReadCounter} is the next step.
 */
@Singleton
@Named("textbook-cas-counter")
public final class CasCounter implements Challenge {
  record Add(long delta) {}

  record AddOk() {}

  record Read() {}

  record ReadOk(long value) {}

  private static final String SUM_KEY = "sum";

  private final KvClient kv;

  CasCounter(@Store("seq-kv") KvClient kv) {
    this.kv = kv;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Add.class, request -> add(request.delta()).thenApply(unused -> new AddOk()));
    on.request(Read.class, request -> readSum().thenApply(ReadOk::new));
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

  /** Reads the sum from the store. The key does not exist before the first add. */
  private CompletionStage<Long> readSum() {
    return kv.read(SUM_KEY, Long.class).thenApply(sum -> sum.orElse(0L));
  }
}
