package dev.glomers.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.TestScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the buffering of one-way messages whose receiver object is created asynchronously. */
class HandlersTest {
  private final CompletableFuture<List<Integer>> receiver = new CompletableFuture<>();
  private final TestNode node =
      new TestNode(new TestScheduler())
          .start(
              (cluster, on) ->
                  on.message(Note.class, receiver, (notes, src, note) -> notes.add(note.number())));

  record Note(int number) {}

  private void receiveNote(int number) {
    node.receive("n2", "'type':'note','number':" + number);
  }

  @Test
  void messagesAreBufferedUntilTheReceiverExistsAndThenHandledInOrder() {
    IntStream.rangeClosed(1, 3).forEach(this::receiveNote);
    List<Integer> notes = new ArrayList<>();
    receiver.complete(notes);
    receiveNote(4);
    assertThat(notes).containsExactly(1, 2, 3, 4);
  }

  @Test
  void failureOfOneBufferedMessageIsLoggedAndTheOthersAreStillHandled() {
    IntStream.rangeClosed(1, 3).forEach(this::receiveNote);
    List<Integer> notes = new ArrayList<>();
    receiver.complete(
        new ArrayList<>() {
          @Override
          public boolean add(Integer number) {
            if (number == 2) {
              throw new IllegalStateException("two");
            }
            return notes.add(number);
          }
        });
    assertThat(notes).containsExactly(1, 3);
    assertThat(node.drainLog()).singleElement().asString().contains("IllegalStateException: two");
    assertThat(node.node().pendingRequestCount()).isZero();
  }

  @Test
  void messagesBeyondTheBufferLimitAreDropped() {
    IntStream.rangeClosed(0, Handlers.MAX_BUFFERED_MESSAGES).forEach(this::receiveNote);
    List<Integer> notes = new ArrayList<>();
    receiver.complete(notes);
    assertThat(notes)
        .hasSize(Handlers.MAX_BUFFERED_MESSAGES)
        .last()
        .isEqualTo(Handlers.MAX_BUFFERED_MESSAGES - 1);
  }
}
