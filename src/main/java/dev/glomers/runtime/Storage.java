package dev.glomers.runtime;

import dev.glomers.protocol.Json;
import java.util.List;
import java.util.Optional;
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
 * <p>The returned stages complete in the order of the calls. {@link GroupCommit} adds batching and
 * retries.
 *
 * <p>A node survives a write that the disk refuses, for example because the disk is full or the
 * directory is read-only. A real node logs the reason once, however often the write is retried. If
 * the journal cannot be opened, or if its contents on disk become uncertain (after a failed sync,
 * for example), the node prints the reason and exits with status 3. No stage completes successfully
 * after such a failure.
 *
 * <p>A crash never loses a durable record, but a faulty disk or an operator can. A journal still
 * opens if it was deleted, restored from an older copy, cut short or damaged in its last record.
 * The node then replays a prefix of what the journal once held, which may end among the records of
 * one {@link #append} or {@link #replace}. Only the node's peers can know what is missing.
 */
public interface Storage {
  /**
   * Opens or creates the node's journal and replays its records. Call this method once, before any
   * other method. An incomplete or damaged write at the end of the journal is truncated, and the
   * node logs the truncation.
   *
   * <p>The stage fails with a {@link StorageException} if another process has the journal open, if
   * the journal belongs to another challenge, or if the journal is damaged before its end. Any
   * records that were already replayed must then be disregarded.
   *
   * @param node the id of this node, which identifies its journal
   * @param replay receives the durable records in order, before the stage completes. It may run on
   *     another thread, so the event loop must not touch its state until the stage has completed.
   * @throws IllegalStateException if this method has been called before
   */
  CompletionStage<Void> open(String node, Consumer<Json> replay);

  /**
   * Appends records to the journal. The stage completes when the records are durable.
   *
   * <p>The stage fails with {@link StorageException.Full} if the disk refuses the write. In that
   * case none of these records is ever stored, but later appends may succeed.
   *
   * @param records values that {@link Json#of} accepts. For any other value, this method throws as
   *     {@link Json#of} does, and writes nothing.
   * @throws IllegalStateException if {@link #open} has not been called
   */
  CompletionStage<Void> append(List<?> records);

  /**
   * Atomically replaces the contents of the journal: after a crash, the journal holds either all of
   * the old records or all of the new ones. The stage completes when the new records are durable.
   *
   * <p>The stage fails with {@link StorageException.Full} if the disk refuses the write. In that
   * case the journal keeps the old records. This method throws in the same cases as {@link
   * #append}.
   */
  CompletionStage<Void> replace(List<?> records);

  /**
   * Returns a separate journal for a replication engine with the durability {@link
   * Durability#TEMPORARY}, or empty if this node keeps no such journals.
   *
   * <p>The journal is never synced, so its records survive a kill of the process, but not a crash
   * of the machine. A new test starts without the journal. Its methods do their work on the event
   * loop, and return stages that are already complete.
   *
   * @param engine a lower-case word that distinguishes the journal from the node's other journals
   */
  default Optional<Storage> temporaryJournal(String engine) {
    return Optional.empty();
  }

  /**
   * Keeps a replication engine from starting empty after the user has changed its durability
   * between {@code temporary} and {@code disk}. An engine calls this method before it opens its
   * journal.
   *
   * @param durability the durability of the journal that the engine is about to open
   * @param recordType the type of the engine's records, which tells the engine's journal from one
   *     that a bean has written for itself
   * @throws StorageException if the node was started by hand, and only the journal of the other
   *     durability holds records of the engine. The node then exits with status 3.
   */
  default void requireSameDurability(
      String node, String engine, Durability durability, Class<?> recordType) {}
}
