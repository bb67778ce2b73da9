package dev.glomers.runtime;

import dev.glomers.protocol.Json;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A node's journal: a write-ahead log of JSON records that survives a crash. Records can be
 * appended, or the whole journal can be replaced, for example by a snapshot.
 *
 * <pre>{@code
 * List<Long> values = new ArrayList<>();
 * // Replays the records that the node wrote before it crashed.
 * CompletionStage<Void> recovered =
 *     storage.open(cluster.self(), record -> values.add(record.as(Long.class)));
 * // Acknowledges a value only when it is durable.
 * on.request(Add.class, add ->
 *     recovered
 *         .thenCompose(unused -> storage.append(List.of(add.delta())))
 *         .thenRun(() -> values.add(add.delta()))
 *         .thenApply(unused -> new AddOk()));
 * }</pre>
 *
 * <p>Call all methods on the event loop. The returned stages complete on the event loop too, in the
 * order of the calls. {@link GroupCommit} adds batching and retries.
 *
 * <p>A full disk is the only failure that a node survives. If the journal cannot be opened, or if
 * its contents on disk become uncertain (after a failed sync, for example), the node prints the
 * reason and exits with status 3. No stage completes successfully after such a failure.
 */
public interface Storage {
  /**
   * Opens or creates the node's journal and replays its records. Call this method once, before any
   * other method. An incomplete or damaged write at the end of the journal is truncated.
   *
   * <p>The stage fails with a {@link StorageException} if another process has the journal open, if
   * the journal belongs to another challenge, or if the journal is damaged before its end. Any
   * records that were already replayed must then be disregarded.
   *
   * @param node the id of this node, which identifies its journal
   * @param replay receives the durable records in order, before the stage completes. It may run on
   *     another thread, so the event loop must not touch its state until the stage has completed.
   */
  CompletionStage<Void> open(String node, Consumer<Json> replay);

  /**
   * Appends records to the journal. The stage completes when the records are durable.
   *
   * <p>The stage fails with {@link StorageException.Full} if the disk is full. In that case none of
   * these records is ever stored, but later appends may succeed.
   *
   * @param records values that {@link Json#of} accepts. Another thread may encode them later, so
   *     neither the list nor its elements may be modified.
   */
  CompletionStage<Void> append(List<?> records);

  /**
   * Atomically replaces the contents of the journal: after a crash, the journal holds either all of
   * the old records or all of the new ones. The stage completes when the new records are durable.
   *
   * <p>The stage fails with {@link StorageException.Full} if the disk is full. In that case the
   * journal keeps the old records.
   */
  CompletionStage<Void> replace(List<?> records);
}
