package dev.glomers.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches the changes to some state into few writes to a {@link Storage}. At most one write is in
 * progress, and all changes made during that write go into the next one. While the disk is full,
 * the write is retried every second.
 *
 * <pre>{@code
 * List<Long> unsaved = new ArrayList<>();
 * GroupCommit commit = new GroupCommit(storage, scheduler, () -> {
 *   List<Long> records = List.copyOf(unsaved);
 *   return new Changes(false, records, () -> unsaved.subList(0, records.size()).clear());
 * });
 * on.request(Add.class, add -> {
 *   unsaved.add(add.delta());
 *   CompletableFuture<AddOk> reply = new CompletableFuture<>();
 *   commit.whenDurable(() -> reply.complete(new AddOk()));
 *   return reply;
 * });
 * }</pre>
 */
public final class GroupCommit {
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private final @Nullable Storage storage;
  private final Scheduler scheduler;
  private final Supplier<Changes> unsavedChanges;

  /** The actions passed to {@link #whenDurable} that will run when the next write has succeeded. */
  private List<Runnable> waitingActions = new ArrayList<>();

  /** True while a write is in progress, and during the delay before a failed write is retried. */
  private boolean writing;

  private boolean diskFull;

  /**
   * The contents of one write to the journal.
   *
   * @param replace true if the records replace the whole journal, as a snapshot does; false if they
   *     are appended
   * @param records the records to write; see {@link Storage#append}
   * @param durable a callback that runs once the records are durable, or immediately if there are
   *     no records. It does not run if the write fails.
   */
  public record Changes(boolean replace, List<?> records, Runnable durable) {}

  /**
   * Creates a group commit, which writes nothing until {@link #write} or {@link #whenDurable} is
   * called.
   *
   * @param storage an open journal, or null to persist nothing and treat every change as durable
   *     immediately
   * @param unsavedChanges is called before each write, and returns all changes that no successful
   *     write has covered yet. After a failed write it must return that write's changes again.
   */
  public GroupCommit(
      @Nullable Storage storage, Scheduler scheduler, Supplier<Changes> unsavedChanges) {
    this.storage = storage;
    this.scheduler = scheduler;
    this.unsavedChanges = unsavedChanges;
  }

  /** Returns whether the most recently finished write failed because the disk was full. */
  public boolean isFull() {
    return diskFull;
  }

  /** Writes all changes made so far, and runs the action once they are durable. */
  public void whenDurable(Runnable action) {
    waitingActions.add(action);
    write();
  }

  /** Writes the unsaved changes immediately, or after the current write if one is in progress. */
  public void write() {
    if (writing) {
      return;
    }
    List<Runnable> actions = waitingActions;
    waitingActions = new ArrayList<>();
    Changes changes = unsavedChanges.get();
    if (storage == null || changes.records().isEmpty()) {
      runCallbacks(changes, actions);
      return;
    }
    writing = true;
    CompletionStage<Void> write =
        changes.replace() ? storage.replace(changes.records()) : storage.append(changes.records());
    write.whenComplete(
        (unused, failure) -> {
          // A full disk is the only failure that Storage reports. Any other failure ends the node.
          diskFull = failure != null;
          if (diskFull) {
            waitingActions.addAll(0, actions);
            scheduler.after(RETRY_DELAY, this::startNextWrite);
          } else {
            runReportingExceptions(() -> runCallbacks(changes, actions));
            runReportingExceptions(this::startNextWrite);
          }
        });
  }

  /**
   * Runs a step, and passes any exception to the event loop, which reports it. The stage of a write
   * would swallow the exception, and no further write would start.
   */
  private void runReportingExceptions(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      scheduler.after(
          Duration.ZERO,
          () -> {
            throw e;
          });
    }
  }

  private static void runCallbacks(Changes durableChanges, List<Runnable> actions) {
    durableChanges.durable().run();
    actions.forEach(Runnable::run);
  }

  private void startNextWrite() {
    writing = false;
    write();
  }
}
