package dev.glomers.workload.kafka;

import static us.bpsm.edn.Keyword.newKeyword;

import dev.glomers.history.History;
import dev.glomers.history.JepsenForm;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.Outcome;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.RpcException;
import dev.glomers.workload.Checker;
import dev.glomers.workload.Client;
import dev.glomers.workload.Connection;
import dev.glomers.workload.Findings;
import dev.glomers.workload.KeyPool;
import dev.glomers.workload.Workload;
import dev.glomers.workload.WorkloadContext;
import dev.glomers.workload.kafka.PollReply.Batch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import us.bpsm.edn.Keyword;

/**
 * The workload of challenge 5: one append-only log for each key.
 *
 * <p>Clients send messages to a changing set of keys, and poll the keys that they have assigned to
 * themselves. At the end, every client thread polls all keys from the beginning. This is Jepsen's
 * Kafka workload without transactions, as Maelstrom uses it, with one addition: before its final
 * polls, every thread lists the committed offsets of all keys.
 */
public final class KafkaWorkload implements Workload {
  private static final Keyword SEND = newKeyword("send");
  private static final Keyword POLL = newKeyword("poll");

  /** Under Maelstrom, one in this many operations is an {@link Assign}, on average. */
  private static final int OPERATIONS_PER_ASSIGN = 64;

  /** On average, one in this many assignments includes all keys that have unpolled messages. */
  private static final int ASSIGNS_PER_CATCH_UP = 3;

  /** The mean time between two deliberate crashes of the same client thread. */
  private static final Duration MEAN_CRASH_INTERVAL = Duration.ofSeconds(30);

  /** The time after which a thread gives up its final polls. */
  private static final Duration FINAL_POLLS_TIMEOUT = Duration.ofSeconds(10);

  /** The length above which a list of keys is printed as a count. */
  private static final int MAX_PRINTED_KEYS = 8;

  private final WorkloadContext context;
  private final KeyPool keyPool;
  private final CommitTracker commits = new CommitTracker();

  /** Every poll reply that had messages, in the order of arrival, even if its commit failed. */
  private final List<PollReply> pollReplies = new ArrayList<>();

  /** The highest offset of each key that a successful send or poll has revealed. */
  private final Map<Integer, Long> highestOffsets = new HashMap<>();

  /** The highest acknowledged offset of each key whose polls have not reached that offset yet. */
  private final Map<Integer, Long> unpolledOffsets = new TreeMap<>();

  private final Map<Integer, FinalPolls> finalPollsByThread = new HashMap<>();

  /** The next send or poll. It is drawn in advance because an assignment uses its key. */
  private KeyPool.Access nextAccess;

  private long nextCrashNanos;
  private boolean skippedUnknownKey;
  private boolean probesWithLowerCommit;

  public KafkaWorkload(WorkloadContext context) {
    this.context = context;
    this.keyPool = new KeyPool(context);
    this.nextAccess = keyPool.next();
  }

  /** The operation that appends the message {@code msg} to the log of a key. */
  record Send(int key, int msg) implements JepsenForm {
    @Override
    public Object invocationValue() {
      return List.of(List.of(SEND, String.valueOf(key), msg));
    }

    @Override
    public Object completionValue(Object result) {
      long offset = ((SendOk) result).offset();
      return List.of(List.of(SEND, String.valueOf(key), List.of(offset, msg)));
    }
  }

  /** The result of a {@link Send}: the offset that the node gave to the message. */
  record SendOk(long offset) {
    @Override
    public String toString() {
      return "offset " + offset;
    }
  }

  /** The operation that polls the client's assigned keys and commits the returned offsets. */
  record Poll() implements JepsenForm {
    @Override
    public Object invocationValue() {
      return List.of(List.of(POLL));
    }

    @Override
    public Object completionValue(Object result) {
      return List.of(List.of(POLL, ((PollReply) result).toJepsenValue()));
    }

    @Override
    public Map<String, ?> attributes(boolean isFinal) {
      return isFinal ? Map.of("poll-ms", 1000) : Map.of();
    }
  }

  /**
   * The operation that replaces the set of keys that a client polls.
   *
   * @param seekToBeginning whether keys that were already assigned restart from offset 0 too
   */
  record Assign(List<Integer> keys, boolean seekToBeginning) implements JepsenForm {
    @Override
    public String toString() {
      return "Assign[keys=" + abbreviate(keys) + ", seekToBeginning=" + seekToBeginning + "]";
    }

    @Override
    public Object invocationValue() {
      return keys.stream().map(String::valueOf).toList();
    }

    @Override
    public Map<String, ?> attributes(boolean isFinal) {
      return seekToBeginning ? Map.of("seek-to-beginning?", true) : Map.of();
    }
  }

  /**
   * The probe that lists the committed offsets of keys. Other probes follow the final operations.
   * This probe must precede the final polls, because their commits reach every node and would mask
   * a lost commit.
   */
  record ListCommitted(List<Integer> keys) {
    @Override
    public String toString() {
      return "ListCommitted[keys=" + abbreviate(keys) + "]";
    }
  }

  /**
   * The probe that commits an old offset of a key, as a slow consumer would. Maelstrom's clients
   * cause such a commit only by a race.
   */
  record CommitLower(int key, long offset) {}

  /** The operation that discards a client, so that its thread continues with a new client. */
  record Crash() implements JepsenForm {}

  private static String abbreviate(List<Integer> keys) {
    return keys.size() <= MAX_PRINTED_KEYS ? keys.toString() : keys.size() + " keys";
  }

  @Override
  public Record nextOperation(int thread, long nowNanos) {
    if (nowNanos >= nextCrashNanos) {
      long meanNanos = MEAN_CRASH_INTERVAL.toNanos() / context.test().clients();
      nextCrashNanos = nowNanos + context.random().nextLong(2 * meanNanos);
      return new Crash();
    }
    KeyPool.Access access = nextAccess;
    int perAssign = context.test().find(TestOption.ASSIGN_EVERY).orElse(OPERATIONS_PER_ASSIGN);
    if (context.random().nextInt(perAssign) == 0) {
      return drawAssignment(access.key());
    }
    nextAccess = keyPool.next();
    return access.isWrite() ? new Send(access.key(), access.value()) : new Poll();
  }

  /** Returns an assignment of a key and, at random, also of all keys with unpolled messages. */
  private Assign drawAssignment(int key) {
    Set<Integer> keys = new LinkedHashSet<>();
    if (context.random().nextInt(ASSIGNS_PER_CATCH_UP) == 0) {
      keys.addAll(unpolledOffsets.keySet());
    }
    keys.add(key);
    return new Assign(List.copyOf(keys), false);
  }

  @Override
  public Duration finalInterval() {
    return Duration.ofMillis(200);
  }

  @Override
  public boolean hasFinalOperations() {
    return true;
  }

  @Override
  public Optional<Record> nextFinalOperation(int thread, int step, long nowNanos) {
    commits.beginFinalPhase();
    return finalPollsByThread
        .computeIfAbsent(thread, unused -> new FinalPolls(nowNanos, new TreeMap<>(highestOffsets)))
        .operationAt(step, nowNanos);
  }

  @Override
  public Optional<Record> nextProbe(int thread, int step) {
    return switch (step) {
      case 0 -> Optional.of(new Poll());
      case 1 -> Optional.of(drawSend());
      case 2 -> findLowerCommit(thread).map(Record.class::cast);
      // An assignment lists the committed offsets of its keys.
      case 3 -> findLowerCommit(thread).map(commit -> new Assign(List.of(commit.key()), false));
      default -> Optional.empty();
    };
  }

  @Override
  public void provokeWeaknesses() {
    probesWithLowerCommit = true;
  }

  /**
   * Chooses the oldest key that can go back, because no other probe's commit will raise it again.
   */
  private Optional<CommitLower> findLowerCommit(int thread) {
    if (!probesWithLowerCommit || thread != 0) {
      return Optional.empty();
    }
    return pollReplies.stream()
        .flatMap(reply -> reply.batches().stream())
        .filter(batch -> batch.entries().size() > 1)
        .findFirst()
        .map(batch -> new CommitLower(batch.key(), batch.entries().get(0).offset()));
  }

  private Send drawSend() {
    KeyPool.Access access;
    do {
      access = keyPool.next();
    } while (!access.isWrite());
    return new Send(access.key(), access.value());
  }

  /**
   * The final operations of one thread. The thread lists the committed offsets, becomes a new
   * client, and polls all keys from the beginning until it has reached the end of every log or
   * {@link #FINAL_POLLS_TIMEOUT} has passed.
   *
   * @param remainingEnds for each key whose end the thread has not reached yet, the highest offset
   *     that was known when the thread began its final operations
   */
  private record FinalPolls(long startNanos, Map<Integer, Long> remainingEnds) {
    Optional<Record> operationAt(int step, long nowNanos) {
      // Steps 0 and 2 precede the first poll, so all keys still remain then.
      List<Integer> keys = List.copyOf(remainingEnds.keySet());
      if (step == 0) {
        return Optional.of(new ListCommitted(keys));
      }
      if (remainingEnds.isEmpty() || nowNanos - startNanos >= FINAL_POLLS_TIMEOUT.toNanos()) {
        return Optional.empty();
      }
      return Optional.of(
          switch (step) {
            case 1 -> new Crash();
            case 2 -> new Assign(keys, true);
            default -> new Poll();
          });
    }
  }

  @Override
  public Client openClient(Connection connection) {
    return new KafkaClient(connection, this, commits);
  }

  void recordAcknowledgedSend(Send send, SendOk ok) {
    highestOffsets.merge(send.key(), ok.offset(), Math::max);
    unpolledOffsets.merge(send.key(), ok.offset(), Math::max);
  }

  /** Keeps a poll reply that has messages for the checker, before its commit is attempted. */
  void recordPollReply(PollReply reply) {
    pollReplies.add(reply);
  }

  /** Returns the number of poll replies with messages that all clients have received so far. */
  int pollReplyCount() {
    return pollReplies.size();
  }

  /** Records the progress of a client process whose poll and commit have both succeeded. */
  void recordCommittedPoll(PollReply reply) {
    int thread = reply.process() % context.test().clients();
    FinalPolls finalPolls = finalPollsByThread.get(thread);
    for (Batch batch : reply.batches()) {
      highestOffsets.merge(batch.key(), batch.highestOffset(), Math::max);
      removeIfReached(unpolledOffsets, batch);
      if (finalPolls != null) {
        removeIfReached(finalPolls.remainingEnds(), batch);
      }
    }
  }

  /** Removes a batch's key from a map of target offsets if the batch reaches the key's target. */
  private static void removeIfReached(Map<Integer, Long> targetOffsets, Batch batch) {
    Long target = targetOffsets.get(batch.key());
    if (target != null && batch.highestOffset() >= target) {
      targetOffsets.remove(batch.key());
    }
  }

  /**
   * Records that a client ignored an unknown key in a poll reply. Maelstrom's checker would judge
   * that key's messages, so Maelstrom's verdict on this run cannot be predicted.
   */
  void recordUnknownKey() {
    skippedUnknownKey = true;
  }

  @Override
  public Outcome outcomeOfFailure(Record operation, RpcException failure) {
    boolean isReadOnly = operation instanceof Assign || operation instanceof ListCommitted;
    return isReadOnly || failure.definite() ? Outcome.FAIL : Outcome.INFO;
  }

  @Override
  public Checker checker() {
    // The checker reads the commit tracker only after a complete run, so that needs no copy.
    Checker checker = new KafkaChecker(List.copyOf(pollReplies), commits);
    return (history, endState) -> {
      Findings findings = checker.check(history, endState);
      if (skippedUnknownKey) {
        findings.addPrediction(MaelstromVerdict.UNKNOWN);
      }
      return findings;
    };
  }

  /** Adds the entries of Maelstrom's results for a finished run. */
  public static void addResults(
      Map<String, Object> results, History history, Map<String, Number> figures) {
    Number lagMillis = figures.get("worst-lag-ms");
    if (lagMillis != null) {
      results.put("worst-realtime-lag", Map.of(newKeyword("lag"), lagMillis.doubleValue() / 1000));
    }
  }
}
