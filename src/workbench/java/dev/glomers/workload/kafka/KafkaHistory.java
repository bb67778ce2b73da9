package dev.glomers.workload.kafka;

import dev.glomers.history.History;
import dev.glomers.history.Operation;
import dev.glomers.history.Outcome;
import dev.glomers.workload.kafka.KafkaWorkload.Assign;
import dev.glomers.workload.kafka.KafkaWorkload.CommitLower;
import dev.glomers.workload.kafka.KafkaWorkload.Send;
import dev.glomers.workload.kafka.KafkaWorkload.SendOk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The history of a run, indexed for the checks, with the logs reconstructed from its replies.
 *
 * <p>Each key has two reconstructions. {@link #log} uses every reply. {@link #maelstromLog} omits
 * the polls that Maelstrom's history lacks: those whose commit failed, and probes (the operations
 * that only this project's clients perform at the end of a run). Comparing the two shows whether
 * Maelstrom would find an anomaly too.
 */
final class KafkaHistory {
  private final List<Operation> sends = new ArrayList<>();
  private final List<Operation> assignsAndSends = new ArrayList<>();
  private final List<Operation> assignsAndPolls = new ArrayList<>();
  private final List<Operation> offsetListings = new ArrayList<>();
  private final List<KnownOffset> knownOffsets = new ArrayList<>();
  private final List<PolledBatch> uncommittedBatches = new ArrayList<>();
  private final Map<Integer, Operation> lastFinalOperationByThread = new TreeMap<>();
  private final Set<Integer> threadsWithoutFinalKeys = new HashSet<>();
  private @Nullable Operation lastPoll;
  private @Nullable Operation lowerCommit;
  private long acknowledgedSendCount;

  /** The successful poll operation that received each reply with messages, by the reply's index. */
  private final Map<Integer, Operation> pollByReplyIndex = new HashMap<>();

  /**
   * The poll operations of each process that failed at their commit, in the order of invocation.
   */
  private final Map<Integer, Queue<Operation>> failedCommitsByProcess = new HashMap<>();

  /** The polled batches that Maelstrom's history contains, in the order of invocation. */
  private final List<PolledBatch> maelstromBatches = new ArrayList<>();

  /** The logs according to all replies. A key is an index into this list. */
  private final List<KeyLog> logs;

  /** The logs according to the replies that Maelstrom's history contains, indexed by key. */
  private final List<KeyLog> maelstromLogs;

  /** A successful send or poll, which proves that a key's log extends at least to an offset. */
  record KnownOffset(Operation operation, int key, long offset) {}

  /**
   * Indexes a history.
   *
   * @param pollReplies every poll reply that had messages, in the order of arrival, including the
   *     replies whose commit failed
   */
  KafkaHistory(History history, List<PollReply> pollReplies) {
    history.operations().forEach(this::index);

    List<PolledBatch> allBatches = new ArrayList<>();
    for (PollReply reply : pollReplies) {
      allBatches.addAll(PolledBatch.split(reply, takeOperationOf(reply)));
    }
    allBatches.stream().filter(poll -> !poll.isCommitted()).forEach(uncommittedBatches::add);

    IntStream sentKeys = sends.stream().mapToInt(KafkaHistory::keyOf);
    IntStream polledKeys = allBatches.stream().mapToInt(PolledBatch::key);
    int keyCount = IntStream.concat(sentKeys, polledKeys).max().orElse(-1) + 1;
    logs = reconstructLogs(keyCount, sends, allBatches);
    boolean maelstromSeesAll = maelstromBatches.size() == allBatches.size();
    maelstromLogs = maelstromSeesAll ? logs : reconstructLogs(keyCount, sends, maelstromBatches);
  }

  /** Returns the operation that received a reply. Call this once for each reply, in their order. */
  private @Nullable Operation takeOperationOf(PollReply reply) {
    Operation committed = pollByReplyIndex.get(reply.index());
    return committed != null ? committed : failedCommitsOf(reply.process()).poll();
  }

  private Queue<Operation> failedCommitsOf(int process) {
    return failedCommitsByProcess.computeIfAbsent(process, unused -> new ArrayDeque<>());
  }

  private void index(Operation operation) {
    if (operation.request() instanceof Send send) {
      indexSend(operation, send);
    } else if (operation.result() instanceof PollReply reply) {
      indexPoll(operation, reply);
    } else if (operation.isOk() && operation.request() instanceof Assign) {
      assignsAndSends.add(operation);
      assignsAndPolls.add(operation);
    } else if (operation.request() instanceof CommitLower) {
      lowerCommit = operation;
    } else if (operation.failedRequestType().equals("commit_offsets")) {
      failedCommitsOf(operation.process()).add(operation);
    }
    if (operation.result() instanceof OffsetListing) {
      offsetListings.add(operation);
    }
    if (operation.isFinal() && operation.isOfMaelstrom()) {
      lastFinalOperationByThread.put(operation.thread(), operation);
      if (operation.outcome() == Outcome.INFO && !operation.isCrash()) {
        threadsWithoutFinalKeys.add(operation.thread());
      }
    }
  }

  private void indexSend(Operation operation, Send send) {
    sends.add(operation);
    assignsAndSends.add(operation);
    if (operation.result() instanceof SendOk ok) {
      acknowledgedSendCount++;
      knownOffsets.add(new KnownOffset(operation, send.key(), ok.offset()));
    }
  }

  private void indexPoll(Operation operation, PollReply reply) {
    assignsAndPolls.add(operation);
    lastPoll = operation;
    for (PolledBatch poll : PolledBatch.split(reply, operation)) {
      pollByReplyIndex.put(reply.index(), operation);
      knownOffsets.add(new KnownOffset(operation, poll.key(), poll.batch().highestOffset()));
      if (poll.isVisibleToMaelstrom()) {
        maelstromBatches.add(poll);
      }
    }
  }

  private static List<KeyLog> reconstructLogs(
      int keyCount, List<Operation> sends, List<PolledBatch> polls) {
    Map<Integer, List<Operation>> sendsByKey =
        sends.stream().collect(Collectors.groupingBy(KafkaHistory::keyOf));
    Map<Integer, List<PolledBatch>> pollsByKey =
        polls.stream().collect(Collectors.groupingBy(PolledBatch::key));
    List<KeyLog> logs = new ArrayList<>();
    for (int key = 0; key < keyCount; key++) {
      List<Operation> sendsToKey = sendsByKey.getOrDefault(key, List.of());
      logs.add(new KeyLog(key, sendsToKey, pollsByKey.getOrDefault(key, List.of())));
    }
    return logs;
  }

  private static int keyOf(Operation send) {
    return send.request(Send.class).key();
  }

  /** Returns the probe that has committed a lower offset, if the run has one. */
  Optional<Operation> lowerCommit() {
    return Optional.ofNullable(lowerCommit);
  }

  /** Returns the successful assignments and all sends in the order of invocation. */
  List<Operation> assignsAndSends() {
    return assignsAndSends;
  }

  /** Returns the last final operation, other than a probe, of each client thread that has one. */
  Map<Integer, Operation> lastFinalOperationByThread() {
    return lastFinalOperationByThread;
  }

  /**
   * Returns whether a final poll of a thread had an unknown outcome. The thread then continued as a
   * new client, which has no keys to poll.
   */
  boolean hasLostFinalKeys(int thread) {
    return threadsWithoutFinalKeys.contains(thread);
  }

  /** Returns the successful assignments and polls in the order of invocation. */
  List<Operation> assignsAndPolls() {
    return assignsAndPolls;
  }

  /**
   * Returns the operations whose result is an {@link OffsetListing}, in the order of invocation.
   */
  List<Operation> offsetListings() {
    return offsetListings;
  }

  long acknowledgedSendCount() {
    return acknowledgedSendCount;
  }

  /** Returns the offsets that successful sends and polls revealed, in the order of invocation. */
  List<KnownOffset> knownOffsets() {
    return knownOffsets;
  }

  /** Returns the polled batches whose commit failed, which no operation has as its result. */
  List<PolledBatch> uncommittedBatches() {
    return uncommittedBatches;
  }

  /** Returns the log of every key from 0 up to the highest key that was sent to or polled. */
  List<KeyLog> logs() {
    return logs;
  }

  /** Returns a key's log according to all replies. */
  KeyLog log(int key) {
    return logs.get(key);
  }

  /** Returns a key's log according to the replies that Maelstrom's history contains. */
  KeyLog maelstromLog(int key) {
    return maelstromLogs.get(key);
  }

  /** Returns the successful poll that was invoked last, or null if no poll succeeded. */
  @Nullable Operation lastPoll() {
    return lastPoll;
  }
}
