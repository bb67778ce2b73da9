package dev.glomers.challenge.kafka;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Deferred;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reserves log offsets in blocks, so that a node that loses its memory or its journal reuses no
 * offset.
 *
 * <p>All nodes share one <i>ceiling</i> in the linearizable key-value store lin-kv. A node raises
 * the ceiling above an offset before it uses that offset for any key, and a restarted node starts
 * at the ceiling. The first block is reserved from the outset, without a write to the ceiling.
 *
 * <p>The timestamp oracle of Percolator (Peng and Dabek, 2010) uses the same technique. A node's
 * first start costs two messages, a restart costs six, and each further block costs four.
 */
final class OffsetReservation {
  private static final String CEILING_KEY = "kafka/ceiling";

  /** Followed by a node's ID, this is the lin-kv key that exists once that node has started. */
  private static final String STARTED_KEY_PREFIX = "kafka/started/";

  private final KvClient linKv;
  private final Scheduler scheduler;
  private final long blockSize;

  private long floor;
  private CompletionStage<Void> started = NonBlockingFuture.done();

  /**
   * This node may use all offsets below this bound. A node that never calls {@link #start} needs no
   * reservation, and may use every offset. The bound is 0 while the first block is being reserved.
   */
  private long ceiling = Long.MAX_VALUE;

  /** The update of the ceiling in lin-kv that is in progress, or null if there is none. */
  private @Nullable CompletionStage<Void> pendingRaise;

  private int callersOfRaise;

  OffsetReservation(KvClient linKv, Scheduler scheduler, long blockSize) {
    this.linKv = linKv.untilAnswered();
    this.scheduler = scheduler;
    this.blockSize = blockSize;
  }

  /**
   * Reserves this incarnation's first block of offsets, and completes with the first offset of that
   * block. The node must not assign any offset before then.
   */
  CompletionStage<Long> start(String nodeId) {
    ceiling = 0;
    // The request is deferred only to let the reply to init go first.
    started = Deferred.start(scheduler, () -> reserveFirstBlock(nodeId));
    return started.thenApply(unused -> floor);
  }

  /** Completes once {@link #floor} is known, which is at once if the node reserves no offsets. */
  CompletionStage<Void> whenStarted() {
    return started;
  }

  private CompletionStage<Void> reserveFirstBlock(String nodeId) {
    // Creating the key succeeds only at a node's first start, which needs just this round trip.
    return linKv
        .casOrCreate(STARTED_KEY_PREFIX + nodeId, Json.NULL, true)
        .thenRun(() -> ceiling = blockSize)
        .exceptionallyCompose(alreadyStarted -> reserveBlockAboveCeiling());
  }

  private CompletionStage<Void> reserveBlockAboveCeiling() {
    return raiseCeiling(stored -> stored + blockSize).thenRun(() -> floor = ceiling - blockSize);
  }

  /**
   * Returns whether this node reserves offsets, and lin-kv knows of an earlier start of the node.
   */
  boolean mayHaveForgottenOffsets() {
    return floor > 0;
  }

  /** Returns the lowest offset that this incarnation may use. */
  long floor() {
    return floor;
  }

  /** Returns whether this node may use an offset without first raising the ceiling in lin-kv. */
  boolean isReserved(long offset) {
    return offset < ceiling;
  }

  /**
   * Completes once this node may use the given offset. If the offset is not reserved yet, raises
   * the ceiling above it. Concurrent callers share one update of lin-kv, which adds a block for
   * each of them. Otherwise, busy nodes would keep a slow lin-kv so contended that one of them
   * starves.
   */
  CompletionStage<Void> reserve(long offset) {
    if (isReserved(offset)) {
      return NonBlockingFuture.done();
    }
    if (ceiling == 0) {
      return started.thenCompose(unused -> reserve(offset));
    }
    if (pendingRaise == null) {
      callersOfRaise = 0;
      pendingRaise =
          raiseCeiling(stored -> Math.max(stored, offset + callersOfRaise * blockSize))
              .thenRun(() -> pendingRaise = null);
    }
    callersOfRaise++;
    return pendingRaise.thenCompose(unused -> reserve(offset));
  }

  /**
   * Raises the ceiling in the background once the given offset is within half a block of it, so
   * that later appends do not have to wait for lin-kv.
   */
  void reserveAhead(long offset) {
    if (pendingRaise == null) {
      reserve(offset + blockSize / 2);
    }
  }

  /**
   * Updates the shared ceiling by compare-and-set, and retries until the update succeeds.
   *
   * @param newCeiling computes the new ceiling from the stored one
   */
  private CompletionStage<Void> raiseCeiling(LongUnaryOperator newCeiling) {
    return linKv
        .insist(
            () ->
                linKv.update(
                    CEILING_KEY,
                    Long.class,
                    stored -> newCeiling.applyAsLong(stored.orElse(blockSize))))
        .thenAccept(written -> ceiling = written);
  }
}
