package dev.glomers.gossip.persistence;

import dev.glomers.gossip.logs.Encoding;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * Keeps in a key-value store the items that this node adds, in all its lives: in chunks under keys
 * of its own, of which only the last changes. Items that come during a write share the next write.
 *
 * <p>Each write is a cas from the value that the last write left. A life begins with a cas that
 * claims the last chunk, so a late write of a former life fails. From then on only this life
 * writes, so a cas that fails on its precondition was carried out before. On a sequentially
 * consistent store the reads that follow the claim find everything that was stored before it.
 */
public final class KvPersister {
  /** A chunk with so many items is the last no more. Each write carries the last chunk twice. */
  private static final int CHUNK_ITEMS = 64;

  private final KvClient kv;
  private final Scheduler scheduler;

  /** How long an item waits for others that share its write. */
  private final Duration delay;

  private final Cluster cluster;
  private final List<Extent> found = new ArrayList<>();
  private long life = -1;

  /** The number of the last chunk, and what former lives left in it. */
  private int number;

  private List<Extent> former = List.of();

  /** A value in the store, and the life that wrote it. If it is full, another one follows. */
  record Chunk(long life, List<Extent> log, boolean full) {}

  public KvPersister(KvClient kv, Scheduler scheduler, Duration delay, Cluster cluster) {
    this.kv = kv.untilAnswered();
    this.scheduler = scheduler;
    this.delay = delay;
    this.cluster = cluster;
  }

  /** Begins a life and reads what former lives kept, of all nodes. */
  public CompletionStage<Persister.Recovery> open() {
    // Claims the first chunk if there is none, so that a first life is ready after one round trip.
    return kv.casOrCreate(key(cluster.self(), 0), Json.NULL, new Chunk(0, former, false))
        .thenRun(() -> life = 0)
        .exceptionallyCompose(another -> kv.insist(this::claim).thenCompose(done -> readOthers()))
        .thenApply(done -> new Persister.Recovery(life, found, Writer::new));
  }

  private CompletionStage<Void> claim() {
    return kv.read(key(cluster.self(), number), Json.class)
        .thenCompose(
            present -> {
              Chunk none = new Chunk(life, List.of(), false);
              Chunk chunk = present.map(json -> json.as(Chunk.class)).orElse(none);
              life = chunk.life();
              if (chunk.full()) {
                found.addAll(chunk.log());
                number++;
                return claim();
              }
              life++;
              former = chunk.log();
              Chunk claimed = new Chunk(life, former, false);
              return kv.casOrCreate(key(cluster.self(), number), present.orElse(Json.NULL), claimed)
                  .thenRun(() -> found.addAll(former));
            });
  }

  private CompletionStage<Void> readOthers() {
    return CompletableFuture.allOf(
        cluster.peers().stream()
            .map(peer -> read(peer, 0).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletionStage<Void> read(String peer, int place) {
    return kv.insist(() -> kv.read(key(peer, place), Chunk.class))
        .thenCompose(
            chunk -> {
              chunk.ifPresent(present -> found.addAll(present.log()));
              return chunk.filter(Chunk::full).isPresent()
                  ? read(peer, place + 1)
                  : CompletableFuture.completedStage(null);
            });
  }

  private static String key(String node, int number) {
    return "log/" + node + "/" + number;
  }

  private final class Writer implements Persister {
    private final Replica logs;
    private final IntConsumer durable;

    /** The last chunk as the store has it. */
    private Json value = Json.of(new Chunk(life, former, false));

    /** How many items of this life are in earlier chunks, and how many in all chunks. */
    private int before;

    private int stored;

    private boolean busy;

    Writer(Replica logs, IntConsumer durable) {
      this.logs = logs;
      this.durable = durable;
    }

    @Override
    public void persist() {
      if (busy) {
        return;
      }
      if (logs.length(logs.ownLog()) > stored) {
        busy = true;
        scheduler.after(delay, this::put);
      } else {
        durable.accept(logs.arrivalCount());
      }
    }

    private void put() {
      int count = logs.arrivalCount();
      int end = logs.length(logs.ownLog());
      List<Extent> own = Encoding.encode(logs.ownItemsAfter(before));
      List<Extent> log = Stream.concat(former.stream(), own.stream()).toList();
      Chunk chunk = new Chunk(life, log, Extent.totalSize(own) >= CHUNK_ITEMS);
      Json from = value;
      value = Json.of(chunk);
      kv.repeat(
              () -> kv.casOrCreate(key(cluster.self(), number), from, value),
              failure -> !failure.is(ErrorCode.PRECONDITION_FAILED))
          .exceptionally(carriedOut -> null)
          .thenRun(
              () -> {
                if (chunk.full()) {
                  number++;
                  value = Json.NULL;
                  former = List.of();
                  before = end;
                }
                busy = false;
                stored = end;
                durable.accept(count);
                persist();
              });
    }
  }
}
