package dev.glomers.gossip;

import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.ForwardingStorage;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** Delays the writes to the disks and stores of a cluster whose nodes never restart. */
final class SlowWrites implements UnaryOperator<Collaborators> {
  /** The indexes of the nodes whose writes wait until the test removes the index again. */
  final Set<Integer> blockedNodes = new HashSet<>();

  Duration writeTime = Duration.ofMillis(5);

  private int startedCount;

  @Override
  public Collaborators apply(Collaborators node) {
    int index = startedCount++;
    MessageBus bus =
        new MessageBus() {
          @Override
          public void send(String dest, Record body) {
            node.bus().send(dest, body);
          }

          @Override
          public <R extends Record> CompletionStage<R> request(
              String store, Record body, Class<R> replyType) {
            return whenWritable(index, node.scheduler())
                .thenCompose(unused -> node.bus().request(store, body, replyType));
          }
        };
    Storage disk =
        new ForwardingStorage(node.storage().get()) {
          @Override
          public CompletionStage<Void> append(List<?> records) {
            return whenWritable(index, node.scheduler())
                .thenCompose(unused -> super.append(records));
          }
        };
    return new Collaborators(bus, node.scheduler(), () -> disk);
  }

  private CompletionStage<Void> whenWritable(int index, Scheduler scheduler) {
    CompletableFuture<Void> delay = new NonBlockingFuture<>();
    scheduler.after(writeTime, () -> delay.complete(null));
    return delay.thenCompose(
        unused ->
            blockedNodes.contains(index)
                ? whenWritable(index, scheduler)
                : NonBlockingFuture.done());
  }
}
