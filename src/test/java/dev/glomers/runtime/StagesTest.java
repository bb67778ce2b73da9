package dev.glomers.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Phaser;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StagesTest {
  private final CompletableFuture<String> first = new CompletableFuture<>();
  private final CompletableFuture<String> second = new CompletableFuture<>();

  @Test
  void listHasTheOrderOfTheStagesAndWaitsForAllOfThem() {
    CompletionStage<List<String>> all = Stages.all(List.of(first, second));
    second.complete("b");
    assertThat(all).isNotDone();
    first.complete("a");
    assertThat(all).isCompletedWithValue(List.of("a", "b"));
  }

  @Test
  void mapHasTheKeysInTheirOriginalOrder() {
    Map<Integer, CompletionStage<String>> stages = new LinkedHashMap<>();
    stages.put(2, first);
    stages.put(1, second);
    CompletionStage<Map<Integer, String>> all = Stages.all(stages);
    stages.clear();
    second.complete("b");
    first.complete("a");
    assertThat(all.toCompletableFuture().join()).containsExactly(entry(2, "a"), entry(1, "b"));
  }

  @Test
  void noStagesCompleteImmediately() {
    assertThat(Stages.all(List.of())).isCompletedWithValue(List.of());
    assertThat(Stages.all(Map.of())).isCompletedWithValue(Map.of());
  }

  @Test
  void stagesWithoutAValueCanBeGathered() {
    CompletionStage<Void> done = CompletableFuture.completedStage(null);
    assertThat(Stages.all(List.of(done, done)).toCompletableFuture().join()).hasSize(2);
  }

  @Test
  void earliestFailureFailsTheResultWithoutWaitingForTheOthers() {
    CompletableFuture<List<String>> all = Stages.all(List.of(first, second)).toCompletableFuture();
    RpcException timeout = new RpcException(ErrorCode.TIMEOUT, "no reply");
    second.completeExceptionally(timeout);
    assertThat(all).isCompletedExceptionally();
    first.completeExceptionally(new RpcException(ErrorCode.ABORT, "later"));
    assertThatThrownBy(all::join).cause().isSameAs(timeout);
  }

  @Test
  void stagesMayCompleteOnSeveralThreads() throws InterruptedException {
    for (int round = 0; round < 50; round++) {
      List<CompletableFuture<String>> stages =
          Stream.generate(CompletableFuture<String>::new).limit(20_000).toList();
      CompletionStage<List<String>> all = Stages.all(stages);
      Phaser start = new Phaser(2);
      Thread other = new Thread(() -> completeAll(stages.subList(0, 10_000), start));
      other.start();
      completeAll(stages.subList(10_000, 20_000), start);
      other.join();
      assertThat(all).isCompletedWithValueMatching(results -> !results.contains(null));
    }
  }

  private static void completeAll(List<CompletableFuture<String>> stages, Phaser start) {
    start.arriveAndAwaitAdvance();
    stages.forEach(stage -> stage.complete("done"));
  }
}
