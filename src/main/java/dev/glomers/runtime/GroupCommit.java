package dev.glomers.runtime;

import dev.glomers.support.text.Notice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches the changes to some state into few writes to a {@link Storage}. At most one write is in
 * progress, and all changes made during that write go into the next one. A write that the disk
 * refuses is retried every second.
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

  /** Whether {@link #write} was called after the changes were last collected. */
  private boolean isWriteRequested;

  /** Why the most recently finished write failed, or null if it succeeded. */
  private @Nullable String writeFailure;

  private Runnable retryFailureListener = () -> {};

  /**
   * The contents of one write to the journal.
   *
   * @param replace true if the records replace the whole journal, as a snapshot does; false if they
   *     are appended
   * @param records the records to write; see {@link Storage#append}. An empty list leaves the
   *     journal unchanged, so the snapshot of an empty state needs a record too.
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

  /** Returns whether the disk refused the most recently finished write, as a full disk does. */
  public boolean isFull() {
    return writeFailure != null;
  }

  /** Returns why the disk refused the most recently finished write, if it did. */
  public Optional<String> writeFailure() {
    return Optional.ofNullable(writeFailure);
  }

  /**
   * Sets the listener that runs whenever the retry of a write fails too. The waiting actions keep
   * waiting, but the listener can tell their clients that the outcome is unknown.
   */
  public void onRetryFailure(Runnable listener) {
    retryFailureListener = listener;
  }

  /**
   * Writes all changes made so far, and runs the action once they are durable. An action that
   * throws does not affect the other actions. Its exception reaches the caller if the action runs
   * immediately, and the node's log otherwise.
   */
  public void whenDurable(Runnable action) {
    waitingActions.add(action);
    write();
  }

  /**
   * Writes the unsaved changes immediately, or after the current write if one is in progress. If
   * collecting or encoding the changes throws, the waiting actions remain for the next call.
   */
  public void write() {
    isWriteRequested = true;
    if (!writing) {
      writeChanges();
    }
  }

  private void writeChanges() {
    // After each write, this method also asks for changes that no caller has announced.
    boolean expectsChanges = isWriteRequested && storage != null;
    isWriteRequested = false;
    Changes changes = unsavedChanges.get();
    if (expectsChanges && changes.replace() && changes.records().isEmpty()) {
      // Programs may use such changes to say that nothing has changed, so they must not fail.
      Notice.printOnce(
          "a snapshot without records leaves the old journal in place; give an empty state a"
              + " record, or set replace to false if nothing has changed");
    }
    if (storage == null || changes.records().isEmpty()) {
      List<Runnable> actions = takeWaitingActions();
      Deferred.runReportingExceptions(changes.durable());
      // A single action may throw to the caller, because that skips no other action.
      actions.forEach(actions.size() == 1 ? Runnable::run : Deferred::runReportingExceptions);
      return;
    }
    CompletionStage<Void> write =
        changes.replace() ? storage.replace(changes.records()) : storage.append(changes.records());
    writing = true;
    List<Runnable> actions = takeWaitingActions();
    write.whenComplete(
        (unused, failure) -> {
          if (failure == null) {
            writeFailure = null;
            Deferred.runReportingExceptions(changes.durable());
            actions.forEach(Deferred::runReportingExceptions);
            Deferred.runReportingExceptions(this::startNextWrite);
          } else {
            waitingActions.addAll(0, actions);
            scheduleRetry(failure);
          }
        });
  }

  private List<Runnable> takeWaitingActions() {
    List<Runnable> actions = waitingActions;
    waitingActions = new ArrayList<>();
    return actions;
  }

  /** A refused write is the only failure that Storage reports. Any other failure ends the node. */
  private void scheduleRetry(Throwable failure) {
    boolean wasRetry = isFull();
    writeFailure = String.valueOf(failure.getMessage());
    scheduler.after(RETRY_DELAY, this::startNextWrite);
    if (wasRetry) {
      Deferred.runReportingExceptions(retryFailureListener);
    }
  }

  private void startNextWrite() {
    writing = false;
    writeChanges();
  }
}
