package dev.glomers.gossip.persistence;

import dev.glomers.gossip.logs.Arrival;
import dev.glomers.gossip.logs.Encoding;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.logs.VersionVector;
import dev.glomers.gossip.persistence.Persister.Recovery;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Deferred;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Stages;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Persists the items that this node adds in a key-value store. A restarted node reads the items of
 * all nodes.
 *
 * <p>A node's items are divided into chunks under the keys {@code log/<node>/0}, {@code
 * log/<node>/1} and so on. Only the last chunk ever changes. Items that are added during a write
 * share the next write.
 *
 * <p>The writes are safe despite crashes and retries, for these reasons:
 *
 * <ol>
 *   <li>Every write is a compare-and-set (CAS) that expects the value of the previous write.
 *   <li>A new incarnation first claims the last chunk, with a CAS that puts its own number into the
 *       chunk. The claim fences off earlier incarnations: their delayed writes fail.
 *   <li>After the claim, only this incarnation writes. If a retried CAS finds an unexpected value,
 *       an earlier attempt of the same CAS must therefore have succeeded.
 *   <li>The reads of the other nodes' chunks follow the claim. Even on a store that is only
 *       sequentially consistent, those reads see everything that was stored before the claim.
 * </ol>
 *
 * <p>Those reads are no atomic snapshot, so they can find a new item of one node and miss its cause
 * among the items of another. If the application wants the causal order, each write therefore
 * includes the items from peers too. One node's chunks then hold a prefix of that node's arrivals,
 * and a union of such prefixes lacks no cause.
 *
 * <p>A closed chunk keeps its items for ever, so a write omits every item that the application has
 * dropped, even if the replacement is not stored yet. Such a write cannot be split. The live items
 * that arrive between two writes must then stay below 63 MiB, or no node can read the chunk again.
 */
public final class KvPersister {
  /**
   * A chunk is closed once the writing incarnation has this many items in it, or a full payload.
   * Chunks are small because each CAS carries the last chunk twice, as the expected value and as
   * the new value.
   */
  private static final int ITEMS_PER_CHUNK = 64;

  private final KvClient kv;
  private final Scheduler scheduler;

  /** How long a new item waits so that later items can share its write. */
  private final Duration writeDelay;

  private final Cluster cluster;

  /** The items that recovery has read from the store so far. */
  private final List<Extent> recovered = new ArrayList<>();

  /** The items that are in this node's own chunks. */
  private final VersionVector stored = new VersionVector();

  /** This incarnation's number. Until the claim succeeds, the highest number seen or attempted. */
  private long incarnationNumber = -1;

  /** The index of this node's last chunk, which is the only chunk that can still change. */
  private int lastChunkIndex;

  /** The items of earlier incarnations in the last chunk, which every write must preserve. */
  private List<Extent> inheritedItems = List.of();

  /**
   * A value in the key-value store. The component names are the stored JSON field names.
   *
   * @param life the number of the incarnation that wrote the chunk, which acts as a fencing token
   * @param log the items in the chunk
   * @param full whether the chunk is closed, in which case later items go under the next key
   */
  record Chunk(long life, List<Extent> log, boolean full) {}

  public KvPersister(KvClient kv, Scheduler scheduler, Duration writeDelay, Cluster cluster) {
    this.kv = kv.untilAnswered();
    this.scheduler = scheduler;
    this.writeDelay = writeDelay;
    this.cluster = cluster;
  }

  /**
   * Claims an incarnation number and, if this node has run before, reads the items of all nodes.
   */
  public CompletionStage<Recovery> recover() {
    // Try to create the first chunk, so that a node's first start needs only one round trip. If the
    // chunk exists already, treat this start as a restart.
    return kv.casOrCreate(key(cluster.self(), 0), Json.NULL, new Chunk(0, List.of(), false))
        .thenRun(() -> incarnationNumber = 0)
        .exceptionallyCompose(failure -> recoverAfterRestart())
        .thenApply(unused -> new Recovery(incarnationNumber, recovered, Writer::new));
  }

  private CompletionStage<Void> recoverAfterRestart() {
    return kv.insist(this::claimLastChunk)
        .thenRun(() -> Encoding.decode(recovered).forEach(stored::include))
        .thenCompose(unused -> readAllPeers());
  }

  /**
   * Reads this node's chunks up to the last chunk, and writes the next incarnation number to it.
   */
  private CompletionStage<Void> claimLastChunk() {
    return kv.read(lastChunkKey(), Json.class)
        .thenCompose(
            value -> {
              Chunk emptyChunk = new Chunk(incarnationNumber, List.of(), false);
              Chunk chunk = value.map(json -> json.as(Chunk.class)).orElse(emptyChunk);
              if (chunk.full()) {
                incarnationNumber = chunk.life();
                recovered.addAll(chunk.log());
                lastChunkIndex++;
                return claimLastChunk();
              }
              incarnationNumber = chunk.life() + 1;
              inheritedItems = chunk.log();
              return kv.casOrCreate(lastChunkKey(), value.orElse(Json.NULL), claimedChunk())
                  .thenRun(() -> recovered.addAll(inheritedItems));
            });
  }

  /** Returns the last chunk as this incarnation's claim leaves it. */
  private Chunk claimedChunk() {
    return new Chunk(incarnationNumber, inheritedItems, false);
  }

  private CompletionStage<Void> readAllPeers() {
    return Stages.all(cluster.peers().stream().map(peer -> readChunksFrom(peer, 0)).toList())
        .thenAccept(unused -> {});
  }

  private CompletionStage<Void> readChunksFrom(String peer, int chunkIndex) {
    return kv.insist(() -> kv.read(key(peer, chunkIndex), Chunk.class))
        .thenCompose(
            found -> {
              found.ifPresent(chunk -> recovered.addAll(chunk.log()));
              return found.filter(Chunk::full).isPresent()
                  ? readChunksFrom(peer, chunkIndex + 1)
                  : NonBlockingFuture.done();
            });
  }

  private String lastChunkKey() {
    return key(cluster.self(), lastChunkIndex);
  }

  private static String key(String node, int chunkIndex) {
    return "log/" + node + "/" + chunkIndex;
  }

  /** Adds this incarnation's new items to the last chunk, with one write in flight at a time. */
  private final class Writer implements Persister {
    private final Replica replica;
    private final boolean storesCauses;
    private final IntConsumer onDurable;

    /**
     * The last chunk's value in the store, which the next CAS expects; JSON null if it is absent.
     */
    private Json storedValue = Json.of(claimedChunk());

    /** The logs that this process has added to. There are several if it has been renamed. */
    private final Set<String> ownLogs = new HashSet<>();

    /** The items that this process has put into the last chunk. */
    private List<Arrival> openItems = List.of();

    /** The number of arrivals that earlier writes have covered, which no write reads again. */
    private int coveredCount;

    /** Whether a write is scheduled or in flight. */
    private boolean isWriting;

    /** The timer of the scheduled write, or null if no write is waiting for its delay. */
    private Scheduler.@Nullable Timer delayedWrite;

    Writer(Replica replica, boolean storesCauses, IntConsumer onDurable) {
      this.storesCauses = storesCauses;
      this.replica = replica;
      this.onDurable = onDurable;
    }

    @Override
    public void persist() {
      ownLogs.add(replica.ownLog());
      if (isWriting) {
        return;
      }
      if (ownLogs.stream().anyMatch(log -> replica.length(log) > stored.length(log))) {
        isWriting = true;
        delayedWrite = scheduler.after(writeDelay, this::writeLastChunk);
      } else {
        // Other nodes store their own items, so arrivals from peers need no write here.
        onDurable.accept(replica.arrivalCount());
      }
    }

    @Override
    public CompletionStage<Void> flush() {
      if (delayedWrite != null) {
        delayedWrite.cancel();
        writeLastChunk();
      }
      // The node's input has ended, so the store cannot confirm a write anymore.
      return isWriting
          ? CompletableFuture.failedStage(
              new RpcException(ErrorCode.TIMEOUT, "the input has ended"))
          : NonBlockingFuture.done();
    }

    private void writeLastChunk() {
      delayedWrite = null;
      List<Arrival> items = new ArrayList<>(openItems);
      items.removeIf(replica::isReplaced);
      long bytes = items.stream().mapToLong(Arrival::encodedSize).sum();
      int arrivalCount = replica.arrivalCount();
      // A write must not separate a dropped item from its replacement.
      boolean isIndivisible = replica.dropsItems();
      for (Arrival arrival : replica.arrivalsAfter(coveredCount)) {
        if (!belongsInChunk(arrival)) {
          continue;
        } else if (bytes >= Arrival.FULL_PAYLOAD_BYTES && !isIndivisible) {
          arrivalCount = replica.indexOfItem(arrival.log(), arrival.end());
          break;
        }
        items.add(arrival);
        bytes += arrival.encodedSize();
      }
      write(
          items,
          items.size() >= ITEMS_PER_CHUNK || bytes >= Arrival.FULL_PAYLOAD_BYTES,
          arrivalCount);
    }

    private boolean belongsInChunk(Arrival arrival) {
      return arrival instanceof Arrival.Item
          && !stored.contains(arrival)
          && (storesCauses || ownLogs.contains(arrival.log()))
          && !replica.isReplaced(arrival);
    }

    private void write(List<Arrival> items, boolean isFull, int arrivalCount) {
      List<Extent> allItems = new ArrayList<>(inheritedItems);
      allItems.addAll(Encoding.encode(items));
      Json newValue = Json.of(new Chunk(incarnationNumber, allItems, isFull));
      compareAndSet(storedValue, newValue)
          .thenRun(
              () -> {
                storedValue = newValue;
                openItems = items;
                coveredCount = arrivalCount;
                items.forEach(stored::include);
                if (isFull) {
                  startNextChunk();
                }
                isWriting = false;
                Deferred.runReportingExceptions(() -> onDurable.accept(arrivalCount));
                Deferred.runReportingExceptions(this::persist);
              });
    }

    /**
     * Retries a CAS on the last chunk until it has taken effect. A failed precondition counts as
     * success, because it means that an earlier attempt has already changed the value.
     */
    private CompletionStage<?> compareAndSet(Json expected, Json newValue) {
      return kv.repeat(
              () -> kv.casOrCreate(lastChunkKey(), expected, newValue),
              failure -> !failure.is(ErrorCode.PRECONDITION_FAILED))
          .exceptionally(preconditionFailed -> null);
    }

    private void startNextChunk() {
      lastChunkIndex++;
      storedValue = Json.NULL;
      inheritedItems = List.of();
      openItems = List.of();
    }
  }
}
