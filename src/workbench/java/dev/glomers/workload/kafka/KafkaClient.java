package dev.glomers.workload.kafka;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.workload.Client;
import dev.glomers.workload.Connection;
import dev.glomers.workload.kafka.KafkaWorkload.Assign;
import dev.glomers.workload.kafka.KafkaWorkload.CommitLower;
import dev.glomers.workload.kafka.KafkaWorkload.ListCommitted;
import dev.glomers.workload.kafka.KafkaWorkload.Poll;
import dev.glomers.workload.kafka.KafkaWorkload.Send;
import dev.glomers.workload.kafka.KafkaWorkload.SendOk;
import dev.glomers.workload.kafka.OffsetListing.Bounds;
import dev.glomers.workload.kafka.PollReply.Batch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A client that is both producer and consumer, like Maelstrom's. It polls the keys that are
 * assigned to it, and immediately commits the offsets of the messages that it receives.
 *
 * <p>When keys are assigned, the client requests their committed offsets, but then polls each newly
 * assigned key from offset 0, as Maelstrom's client does. Only {@link CommitCheck} uses the reply.
 */
final class KafkaClient implements Client {
  private final Connection connection;
  private final KafkaWorkload workload;
  private final CommitTracker commits;

  /** The offset from which to poll each assigned key next. */
  private Map<Integer, Long> nextOffsets = new LinkedHashMap<>();

  KafkaClient(Connection connection, KafkaWorkload workload, CommitTracker commits) {
    this.connection = connection;
    this.workload = workload;
    this.commits = commits;
  }

  record SendBody(String key, int msg) {}

  record PollBody(Map<Integer, Long> offsets) {}

  record CommitOffsets(Map<Integer, Long> offsets) {}

  record CommitOffsetsOk() {}

  record ListCommittedOffsets(List<String> keys) {}

  @Override
  public CompletionStage<? extends @Nullable Object> invoke(Record operation) {
    if (operation instanceof Send send) {
      return send(send);
    } else if (operation instanceof Poll) {
      return poll();
    } else if (operation instanceof Assign assign) {
      return assign(assign);
    } else if (operation instanceof ListCommitted list) {
      return listCommittedOffsets(list.keys());
    } else if (operation instanceof CommitLower commit) {
      return commitLower(commit);
    }
    // The operation is a Crash. An indefinite error makes a new client replace this client.
    return CompletableFuture.failedFuture(
        new RpcException(ErrorCode.CRASH, "the client crashed on purpose"));
  }

  private CompletionStage<SendOk> send(Send send) {
    SendBody body = new SendBody(String.valueOf(send.key()), send.msg());
    return connection
        .call(body, "send_ok", KafkaReplies::parseSendOk)
        .thenApply(
            ok -> {
              workload.recordAcknowledgedSend(send, ok);
              return ok;
            });
  }

  private CompletionStage<PollReply> poll() {
    return connection
        .call(
            new PollBody(nextOffsets),
            "poll_ok",
            message -> KafkaReplies.parsePollOk(message, nextOffsets, workload::recordUnknownKey))
        .thenCompose(
            batches -> {
              PollReply reply =
                  PollReply.of(
                      workload.pollReplyCount(), connection.process(), connection.node(), batches);
              if (reply.batches().isEmpty()) {
                return CompletableFuture.completedFuture(reply);
              }
              workload.recordPollReply(reply);
              return advanceAndCommit(reply);
            });
  }

  /** Moves past the polled messages, and commits the highest polled offset of each key. */
  private CompletionStage<PollReply> advanceAndCommit(PollReply reply) {
    Map<Integer, Long> offsets = new LinkedHashMap<>();
    for (Batch batch : reply.batches()) {
      offsets.put(batch.key(), batch.highestOffset());
      nextOffsets.merge(batch.key(), batch.highestOffset() + 1, Math::max);
    }
    commits.recordCommitRequest(offsets);
    return connection
        .call(new CommitOffsets(offsets), CommitOffsetsOk.class)
        .thenApply(
            ok -> {
              commits.recordAcknowledgment(connection.node(), offsets);
              workload.recordCommittedPoll(reply);
              return reply;
            });
  }

  /** A node may refuse the lower offset, so this probe never fails. */
  private CompletionStage<CommitOffsetsOk> commitLower(CommitLower commit) {
    return connection
        .call(new CommitOffsets(Map.of(commit.key(), commit.offset())), CommitOffsetsOk.class)
        .exceptionally(refusal -> new CommitOffsetsOk());
  }

  private CompletionStage<? extends @Nullable Object> assign(Assign assign) {
    if (assign.seekToBeginning()) {
      nextOffsets = startingOffsets(assign.keys(), Map.of());
      return CompletableFuture.completedFuture(null);
    }
    return listCommittedOffsets(assign.keys())
        .thenApply(
            listing -> {
              nextOffsets = startingOffsets(assign.keys(), nextOffsets);
              return listing;
            });
  }

  /** Returns the offset from which to poll each key: its current offset if it has one, else 0. */
  private static Map<Integer, Long> startingOffsets(
      List<Integer> keys, Map<Integer, Long> currentOffsets) {
    Map<Integer, Long> offsets = new LinkedHashMap<>();
    keys.forEach(key -> offsets.put(key, currentOffsets.getOrDefault(key, 0L)));
    return offsets;
  }

  private CompletionStage<OffsetListing> listCommittedOffsets(List<Integer> keys) {
    Map<Integer, Long> confirmedAtRequest = commits.confirmedOffsets(connection.node(), keys);
    return connection
        .call(
            new ListCommittedOffsets(keys.stream().map(String::valueOf).toList()),
            "list_committed_offsets_ok",
            KafkaReplies::parseListCommittedOffsetsOk)
        .thenApply(
            offsets -> {
              commits.recordListing(connection.node(), offsets);
              List<Bounds> bounds = commits.bounds(keys, confirmedAtRequest);
              return new OffsetListing(offsets, bounds, workload.pollReplyCount());
            });
  }
}
