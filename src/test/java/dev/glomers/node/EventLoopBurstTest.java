package dev.glomers.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.runtime.Challenge;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Pipes many requests into the real event loop, which runs on a fake clock. */
class EventLoopBurstTest implements SteppedProcess.Environment {
  private final SteppedProcess process = new SteppedProcess(this);
  private final Queue<CompletableFuture<PingOk>> pendingReplies = new ArrayDeque<>();
  private int maxPendingReplies;
  private int replyCount;

  record Ping() {}

  record PingOk() {}

  @Test
  void repliesKeepUpWithABurstOfRequests() throws InterruptedException {
    pipe(5000, (cluster, on) -> on.request(Ping.class, ping -> replyInTimer()));
    assertThat(replyCount).isEqualTo(5000);
    assertThat(maxPendingReplies).isLessThan(1100);
  }

  @Test
  void manyPendingRequestsDoNotMakeEachMessageYield() throws InterruptedException {
    List<Integer> pendingAtEachTimer = new ArrayList<>();
    pipe(
        3000,
        (cluster, on) ->
            on.request(
                Ping.class,
                ping -> {
                  process
                      .scheduler()
                      .after(Duration.ZERO, () -> pendingAtEachTimer.add(pendingReplies.size()));
                  return newPendingReply();
                }));
    assertThat(Set.copyOf(pendingAtEachTimer)).hasSizeBetween(2, 100);
  }

  @Test
  void drainTimeoutStartsAgainWithEachReply() throws InterruptedException {
    pipe(
        5,
        (cluster, on) -> {
          on.request(Ping.class, ping -> newPendingReply());
          process.scheduler().every(Duration.ofMillis(600), this::completeOldestReply);
        });
    assertThat(replyCount).isEqualTo(5);
  }

  private void pipe(int requests, Challenge challenge) throws InterruptedException {
    String message = "{'src':'c1','dest':'n1','body':{'msg_id':%d,'type':%s}}";
    process.writeInput(message.formatted(0, "'init','node_id':'n1','node_ids':['n1']"));
    for (int id = 1; id <= requests; id++) {
      process.writeInput(message.formatted(id, "'ping'"));
    }
    process.endInput();
    Challenge slowToStart =
        (cluster, on) -> {
          challenge.start(cluster, on);
          process.work(10); // Meanwhile, the whole burst enters the inbox.
        };
    process.run(slowToStart, Duration.ofSeconds(1));
  }

  private CompletionStage<PingOk> replyInTimer() {
    process.scheduler().after(Duration.ZERO, this::completeOldestReply);
    return newPendingReply();
  }

  private CompletionStage<PingOk> newPendingReply() {
    CompletableFuture<PingOk> reply = new CompletableFuture<>();
    pendingReplies.add(reply);
    maxPendingReplies = Math.max(maxPendingReplies, pendingReplies.size());
    return reply;
  }

  private void completeOldestReply() {
    pendingReplies.remove().complete(new PingOk());
  }

  @Override
  public boolean step() {
    return true;
  }

  @Override
  public boolean isReadingOutput() {
    return true;
  }

  @Override
  public void onOutput(String line) {
    replyCount += line.contains("ping_ok") ? 1 : 0;
  }

  @Override
  public void onLog(String line) {}
}
