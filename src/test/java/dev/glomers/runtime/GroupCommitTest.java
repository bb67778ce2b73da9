package dev.glomers.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.watchdog.SwallowedErrors;
import dev.glomers.runtime.watchdog.Watchdog;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("replaces stderr")
class GroupCommitTest {
  private final TestScheduler scheduler = new TestScheduler();
  private final List<CompletableFuture<Void>> pendingWrites = new ArrayList<>();

  /** A log of the writes that started and the callbacks that ran, in order. */
  private final List<String> events = new ArrayList<>();

  private final List<Integer> unsaved = new ArrayList<>();
  private boolean replace;
  private boolean encodingFails;

  /** A storage whose writes stay pending until the test completes or fails them. */
  private final Storage storage =
      new Storage() {
        @Override
        public CompletionStage<Void> open(String node, Consumer<Json> replay) {
          return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<Void> append(List<?> records) {
          return write("append " + records);
        }

        @Override
        public CompletionStage<Void> replace(List<?> records) {
          return write("replace " + records);
        }

        private CompletionStage<Void> write(String description) {
          if (encodingFails) {
            throw new IllegalArgumentException("cannot encode");
          }
          events.add(description);
          pendingWrites.add(new CompletableFuture<>());
          return pendingWrites.get(pendingWrites.size() - 1);
        }
      };

  private final GroupCommit commit = new GroupCommit(storage, scheduler, this::unsavedChanges);

  private final Watchdog watchdog = Watchdog.attach();

  @AfterEach
  void detachWatchdog() {
    watchdog.detach();
  }

  /** Returns the exceptions that the event loop would log now. */
  private static List<Throwable> endEvent() {
    List<Throwable> unhandled = new ArrayList<>();
    SwallowedErrors.endEvent(unhandled::add);
    return unhandled;
  }

  private GroupCommit.Changes unsavedChanges() {
    List<Integer> records = List.copyOf(unsaved);
    return new GroupCommit.Changes(
        replace,
        records,
        () -> {
          unsaved.removeAll(records);
          events.add("durable " + records);
        });
  }

  private void makeChange(int number) {
    unsaved.add(number);
    commit.whenDurable(() -> events.add("acknowledged " + number));
  }

  private void completeWrite() {
    pendingWrites.remove(0).complete(null);
  }

  private void failWriteWithFullDisk() {
    pendingWrites.remove(0).completeExceptionally(new StorageException.Full("full"));
  }

  @Test
  void changesMadeDuringAWriteAreBatchedIntoTheNextWrite() {
    makeChange(1);
    makeChange(2);
    makeChange(3);
    assertThat(events).containsExactly("append [1]");
    completeWrite();
    assertThat(events.subList(1, 4))
        .containsExactly("durable [1]", "acknowledged 1", "append [2, 3]");
    completeWrite();
    assertThat(events.subList(4, 7))
        .containsExactly("durable [2, 3]", "acknowledged 2", "acknowledged 3");
    assertThat(pendingWrites).isEmpty();
  }

  @Test
  void actionRunsImmediatelyIfThereAreNoUnsavedChanges() {
    commit.whenDurable(() -> events.add("acknowledged"));
    assertThat(events).containsExactly("durable []", "acknowledged");
  }

  @Test
  void writeToAFullDiskIsRetriedAfterASecondWithAllUnsavedChanges() {
    makeChange(1);
    failWriteWithFullDisk();
    assertThat(commit.isFull()).isTrue();
    makeChange(2);
    assertThat(pendingWrites).as("writes before the retry delay has passed").isEmpty();
    scheduler.advance(Duration.ofSeconds(1));
    assertThat(events).containsExactly("append [1]", "append [1, 2]");
    completeWrite();
    assertThat(commit.isFull()).isFalse();
    assertThat(events.subList(2, 5))
        .containsExactly("durable [1, 2]", "acknowledged 1", "acknowledged 2");
  }

  @Test
  void changesMarkedAsReplacementReplaceTheJournal() {
    replace = true;
    makeChange(1);
    assertThat(events).containsExactly("replace [1]");
  }

  @Test
  void snapshotWithoutRecordsChangesNothingAndSaysSo() {
    replace = true;
    PrintStream originalErr = System.err;
    ByteArrayOutputStream stderr = new ByteArrayOutputStream();
    System.setErr(new PrintStream(stderr, true, StandardCharsets.UTF_8));
    try {
      commit.whenDurable(() -> events.add("acknowledged"));
    } finally {
      System.setErr(originalErr);
    }
    assertThat(stderr.toString(StandardCharsets.UTF_8)).contains("a snapshot without records");
    assertThat(events).containsExactly("durable []", "acknowledged");
  }

  @Test
  void stateThatOnlyWritesSnapshotsMayHaveNoRecordsAfterAWrite() {
    replace = true;
    makeChange(1);
    completeWrite();
    assertThat(events)
        .containsExactly("replace [1]", "durable [1]", "acknowledged 1", "durable []");
  }

  @Test
  void withoutStorageChangesCountAsDurableImmediately() {
    GroupCommit withoutStorage = new GroupCommit(null, scheduler, this::unsavedChanges);
    unsaved.add(1);
    withoutStorage.whenDurable(() -> events.add("acknowledged"));
    assertThat(events).containsExactly("durable [1]", "acknowledged");
  }

  @Test
  void failingActionIsReportedAndDoesNotStopLaterWrites() {
    RuntimeException bug = new IllegalStateException("a bug in the action");
    unsaved.add(1);
    commit.whenDurable(
        () -> {
          throw bug;
        });
    makeChange(2);
    completeWrite();
    assertThat(endEvent()).containsExactly(bug);
    assertThat(events).endsWith("append [2]");
    completeWrite();
    assertThat(events).contains("acknowledged 2");
  }

  @Test
  void failingActionDoesNotSkipTheOtherActionsOfItsWrite() {
    RuntimeException bug = new IllegalStateException("a bug in the action");
    makeChange(1);
    commit.whenDurable(
        () -> {
          throw bug;
        });
    makeChange(2);
    completeWrite();
    completeWrite();
    assertThat(events).contains("acknowledged 2");
    assertThat(endEvent()).containsExactly(bug);
  }

  @Test
  void failingActionDoesNotSkipOtherActionsThatNeedNoWrite() {
    RuntimeException bug = new IllegalStateException("a bug in the action");
    makeChange(1);
    commit.whenDurable(
        () -> {
          throw bug;
        });
    commit.whenDurable(() -> events.add("read"));
    completeWrite();
    assertThat(events).endsWith("read");
    assertThat(endEvent()).containsExactly(bug);
  }

  @Test
  void writeThatCannotStartKeepsItsActionsForTheNextWrite() {
    encodingFails = true;
    assertThatThrownBy(() -> makeChange(1)).isInstanceOf(IllegalArgumentException.class);
    encodingFails = false;
    makeChange(2);
    completeWrite();
    assertThat(events).contains("acknowledged 1", "acknowledged 2");
  }
}
