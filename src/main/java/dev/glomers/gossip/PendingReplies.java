package dev.glomers.gossip;

import dev.glomers.gossip.persistence.Persister;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Deferred;
import dev.glomers.runtime.NonBlockingFuture;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Fails the replies that would otherwise wait for as long as the disk refuses writes. */
final class PendingReplies {
  private final Persister persister;

  /** The incomplete replies, oldest first, each with the error code that it would fail with. */
  private final Map<CompletableFuture<?>, ErrorCode> replies = new LinkedHashMap<>();

  PendingReplies(Persister persister) {
    this.persister = persister;
  }

  /** Returns a stage with the operation's outcome, unless the disk refuses a write first. */
  <T> CompletionStage<T> add(CompletionStage<T> operation, ErrorCode code) {
    CompletableFuture<T> reply = new NonBlockingFuture<>();
    replies.put(reply, code);
    operation.whenComplete((result, failure) -> replies.remove(reply));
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
      Map<CompletableFuture<?>, ErrorCode> failed = new LinkedHashMap<>(replies);
      replies.clear();
      failed.forEach((reply, code) -> reply.completeExceptionally(new RpcException(code, reason)));
    }
  }
}
