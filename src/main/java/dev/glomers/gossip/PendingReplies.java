package dev.glomers.gossip;

import dev.glomers.gossip.persistence.Persister;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Deferred;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Fails the replies that would otherwise wait for as long as the disk refuses writes. */
final class PendingReplies {
  private final Persister persister;

  /** An incomplete reply, with the error code that it would fail with. */
  private record Pending(CompletableFuture<?> reply, ErrorCode code) {}

  private final Set<Pending> replies = new LinkedHashSet<>();

  PendingReplies(Persister persister) {
    this.persister = persister;
  }

  /** Returns a stage with the operation's outcome, unless the disk refuses a write first. */
  <T> CompletionStage<T> add(CompletionStage<T> operation, ErrorCode code) {
    if (replies.isEmpty() && operation.toCompletableFuture().isDone()) {
      return operation;
    }
    CompletableFuture<T> reply = new NonBlockingFuture<>();
    Pending pending = new Pending(reply, code);
    replies.add(pending);
    operation.whenComplete((result, failure) -> replies.remove(pending));
    Deferred.forward(operation, reply);
    failIfDiskIsFull();
    return reply;
  }

  void failIfDiskIsFull() {
    try {
      persister.requireRoom();
    } catch (RpcException refusal) {
      String reason = String.valueOf(refusal.getMessage());
      // The copy lets a callback add another reply.
      List<Pending> failed = List.copyOf(replies);
      replies.clear();
      for (Pending pending : failed) {
        pending.reply().completeExceptionally(new RpcException(pending.code(), reason));
      }
    }
  }
}
