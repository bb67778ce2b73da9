package dev.glomers.node;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.NonBlockingFuture;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.StorageException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A {@linkplain Storage#temporaryJournal temporary journal} on a real disk. The event loop itself
 * writes the {@link JournalFile}, without a sync. The operating system then holds the records, so
 * they survive a kill of the process.
 */
final class TemporaryJournal implements Storage {
  /** Locks, opens and replays a node's journal file. */
  interface Opener {
    JournalFile open(String node, Consumer<Json> replay) throws IOException;
  }

  private final Opener opener;
  private final Consumer<Runnable> eventLoop;

  /** The journal's file, or null before it is opened and after it has become unusable. */
  private @Nullable JournalFile file;

  TemporaryJournal(Opener opener, Consumer<Runnable> eventLoop) {
    this.opener = opener;
    this.eventLoop = eventLoop;
  }

  @Override
  public CompletionStage<Void> open(String node, Consumer<Json> replay) {
    try {
      file = opener.open(node, replay);
      return NonBlockingFuture.done();
    } catch (IOException | RuntimeException e) {
      return endNode(e);
    }
  }

  @Override
  public CompletionStage<Void> append(List<?> records) {
    return write(records, /* replaces= */ false);
  }

  @Override
  public CompletionStage<Void> replace(List<?> records) {
    return write(records, /* replaces= */ true);
  }

  private CompletionStage<Void> write(List<?> records, boolean replaces) {
    if (file == null) {
      return CompletableFuture.failedStage(new StorageException("the journal is not open"));
    }
    try {
      if (replaces) {
        file.replace(records);
      } else {
        file.append(records);
      }
      return NonBlockingFuture.done();
    } catch (StorageException.Full e) {
      return CompletableFuture.failedStage(e);
    } catch (IOException e) {
      return endNode(e);
    }
  }

  /** Refuses all later writes, and makes the event loop end the node with the cause. */
  private CompletionStage<Void> endNode(Exception cause) {
    file = null;
    StorageException failure = FileStorage.toFatalFailure(cause);
    eventLoop.accept(
        () -> {
          throw failure;
        });
    return CompletableFuture.failedStage(failure);
  }
}
