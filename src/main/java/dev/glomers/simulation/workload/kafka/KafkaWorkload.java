package dev.glomers.simulation.workload.kafka;

import static us.bpsm.edn.Keyword.newKeyword;

import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.workload.Checker;
import dev.glomers.simulation.workload.Client;
import dev.glomers.simulation.workload.Connection;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.JepsenForm;
import dev.glomers.simulation.workload.KeyPool;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.Outcome;
import dev.glomers.simulation.workload.Setting;
import dev.glomers.simulation.workload.Workload;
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
 * Part 5: append-only logs. Clients send to keys that come and go, and poll keys that they assign
 * to themselves; at the end each polls all keys from the beginning. This is Jepsen's workload for
 * Kafka without transactions, as Maelstrom uses it, plus one operation: before the final polls
 * every thread asks for all committed offsets.
 */
public final class KafkaWorkload implements Workload {
  private static final Keyword SEND = newKeyword("send");
  private static final Keyword POLL = newKeyword("poll");
  private static final int OPERATIONS_PER_ASSIGN = 64;
  private static final Duration CRASH_INTERVAL_OF_A_CLIENT = Duration.ofSeconds(30);
  private static final Duration FINAL_LIMIT = Duration.ofSeconds(10);

  private final Setting setting;
  private final KeyPool keys;

  /** The replies to all polls that showed messages, including those whose commit failed. */
  final List<Polled> polls = new ArrayList<>();

  final CommittedOffsets committed = new CommittedOffsets();
  private final Map<Integer, Long> highest = new HashMap<>();

  /** The last offset that was sent to each key, if no poll has come as far. */
  private final Map<Integer, Long> unseen = new TreeMap<>();

  private final Map<Integer, FinalPolls> finalPolls = new HashMap<>();
  private KeyPool.Access pending;
  private long nextCrashNanos;
  private boolean skippedUnknownKey;

  public KafkaWorkload(Setting setting) {
    this.setting = setting;
    this.keys = new KeyPool(setting);
    this.pending = keys.next();
  }

  record Send(int key, int msg) implements JepsenForm {
    @Override
    public Object invoked() {
      return List.of(List.of(SEND, String.valueOf(key), msg));
    }

    @Override
    public Object completed(Object result) {
      long offset = ((SendOk) result).offset();
      return List.of(List.of(SEND, String.valueOf(key), List.of(offset, msg)));
    }
  }

  record SendOk(long offset) {}

  /** Polls the assigned keys, and commits what was polled. */
  record Poll() implements JepsenForm {
    @Override
    public Object invoked() {
      return List.of(List.of(POLL));
    }

    @Override
    public Object completed(Object result) {
      return List.of(List.of(POLL, ((Polled) result).messages()));
    }

    @Override
    public Map<String, ?> attributes(boolean last) {
      return last ? Map.of("poll-ms", 1000) : Map.of();
    }
  }

  /** Chooses the keys to poll from now on. */
  record Assign(List<Integer> keys, boolean seekToBeginning) implements JepsenForm {
    @Override
    public String toString() {
      return "Assign[keys=" + brief(keys) + ", seekToBeginning=" + seekToBeginning + "]";
    }

    @Override
    public Object invoked() {
      return keys.stream().map(String::valueOf).toList();
    }

    @Override
    public Map<String, ?> attributes(boolean last) {
      return seekToBeginning ? Map.of("seek-to-beginning?", true) : Map.of();
    }
  }

  record ListCommitted(List<Integer> keys) {
    @Override
    public String toString() {
      return "ListCommitted[keys=" + brief(keys) + "]";
    }
  }

  private static String brief(List<Integer> keys) {
    return keys.size() <= 8 ? keys.toString() : keys.size() + " keys";
  }

  /** Continues as a new client. */
  record Crash() implements JepsenForm {}

  @Override
  public Record next(int thread, long nowNanos) {
    if (nowNanos >= nextCrashNanos) {
      long meanNanos = CRASH_INTERVAL_OF_A_CLIENT.toNanos() / setting.test().clients();
      nextCrashNanos = nowNanos + setting.random().nextLong(2 * meanNanos);
      return new Crash();
    }
    KeyPool.Access access = pending;
    if (setting.random().nextInt(OPERATIONS_PER_ASSIGN) == 0) {
      return assign(access.key());
    }
    pending = keys.next();
    return access.isWrite() ? new Send(access.key(), access.value()) : new Poll();
  }

  /** Now and then also assigns keys with messages that were never polled. */
  private Assign assign(int key) {
    Set<Integer> assigned = new LinkedHashSet<>();
    if (setting.random().nextInt(3) == 0) {
      assigned.addAll(unseen.keySet());
    }
    assigned.add(key);
    return new Assign(List.copyOf(assigned), false);
  }

  @Override
  public Duration finalInterval() {
    return Duration.ofMillis(200);
  }

  @Override
  public boolean hasFinal() {
    return true;
  }

  @Override
  public Optional<Record> nextFinal(int thread, int done, long nowNanos) {
    committed.settle();
    return finalPolls
        .computeIfAbsent(thread, each -> new FinalPolls(nowNanos, new TreeMap<>(highest)))
        .next(done, nowNanos);
  }

  /** Comes before the final polls, because those make commits known to every node. */
  @Override
  public boolean isProbe(Record operation) {
    return operation instanceof ListCommitted;
  }

  @Override
  public Optional<Record> nextProbe(int thread, int done) {
    return Optional.ofNullable(
        switch (done) {
          case 0 -> new Poll();
          case 1 -> anySend();
          default -> null;
        });
  }

  private Send anySend() {
    KeyPool.Access access;
    do {
      access = keys.next();
    } while (!access.isWrite());
    return new Send(access.key(), access.value());
  }

  /**
   * A thread's final operations: it asks for committed offsets, then polls all keys from the
   * beginning, as a new client, until it has seen the last offset of each that was known before.
   */
  private record FinalPolls(long begunNanos, Map<Integer, Long> missing) {
    Optional<Record> next(int done, long nowNanos) {
      // Until the first poll these are all keys.
      List<Integer> keys = List.copyOf(missing.keySet());
      if (done == 0) {
        return Optional.of(new ListCommitted(keys));
      }
      if (missing.isEmpty() || nowNanos - begunNanos >= FINAL_LIMIT.toNanos()) {
        return Optional.empty();
      }
      return Optional.of(
          switch (done) {
            case 1 -> new Crash();
            case 2 -> new Assign(keys, true);
            default -> new Poll();
          });
    }
  }

  @Override
  public Client open(Connection connection) {
    return new KafkaClient(connection, this);
  }

  void sent(Send send, SendOk ok) {
    highest.merge(send.key(), ok.offset(), Math::max);
    unseen.merge(send.key(), ok.offset(), Math::max);
  }

  /** Notes that our client skipped a key of a poll's reply, which Maelstrom's checker judges. */
  void noteUnknownKey() {
    skippedUnknownKey = true;
  }

  /** A poll succeeded, including its commit. */
  void polled(Polled polled) {
    FinalPolls last = finalPolls.get(polled.process() % setting.test().clients());
    for (Polled.Entries log : polled.logs()) {
      highest.merge(log.key(), log.last(), Math::max);
      see(log, unseen);
      if (last != null) {
        see(log, last.missing);
      }
    }
  }

  /** Forgets the key if its last offset was polled. */
  private static void see(Polled.Entries log, Map<Integer, Long> ends) {
    ends.computeIfPresent(log.key(), (key, end) -> log.last() >= end ? null : end);
  }

  @Override
  public Outcome failed(Record operation, RpcException failure) {
    boolean idempotent = operation instanceof Assign || operation instanceof ListCommitted;
    return idempotent || failure.definite() ? Outcome.FAIL : Outcome.INFO;
  }

  @Override
  public Checker checker() {
    Checker checker = new KafkaChecker(polls, committed, setting.test().isSlow());
    return (history, endState) -> {
      Findings findings = checker.check(history, endState);
      if (skippedUnknownKey) {
        findings.predict(MaelstromVerdict.UNKNOWN);
      }
      return findings;
    };
  }
}
