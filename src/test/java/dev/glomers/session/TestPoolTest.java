package dev.glomers.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Parts;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class TestPoolTest {
  private final OfficialTest test = Parts.find().get("1").tests().get(0);

  @Test
  void nextTestStartsOnlyOnceTheNodesOfTheFirstHaveStarted() throws Exception {
    List<String> events = new CopyOnWriteArrayList<>();
    CompletableFuture<Void> secondHasRun = new CompletableFuture<>();
    CompletableFuture<Void> isSecondQueued = new CompletableFuture<>();

    try (TestPool pool = new TestPool()) {
      Future<Void> first =
          pool.submit(
              test,
              listener -> {
                isSecondQueued.join();
                events.add("the first nodes have started");
                listener.phase(0, "faults");
                return secondHasRun.join();
              });
      Future<Boolean> second =
          pool.submit(
              test,
              listener -> {
                events.add("the second test starts");
                return secondHasRun.complete(null);
              });
      isSecondQueued.complete(null);
      first.get();
      second.get();
    }

    assertThat(events).containsExactly("the first nodes have started", "the second test starts");
  }
}
