package dev.glomers.challenge.txn;

import dev.glomers.challenge.MicroOperation;
import dev.glomers.gossip.Gossip;
import dev.glomers.gossip.Items;
import dev.glomers.gossip.Replication;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Inspectable;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.Range;
import dev.glomers.runtime.Scheduler;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Part 6: transactions that the node that receives them answers always and at once, whatever the
 * network does, and that are as consistent as this permits.
 *
 * <p>A transaction runs alone on its node's state. If it writes, it commits with a Lamport
 * timestamp: a counter greater than all that are here, and the node's present life. It becomes the
 * next item of that life's log, which {@link Gossip} brings to all nodes. Let X be the set of the
 * commits that a node has. It shows S(X): for each key the value with the greatest timestamp.
 *
 * <p>X changes in two ways only. A transaction commits here. Or a batch comes from a node whose set
 * is Y, and brings everything of Y that is not in X; then X becomes X &cup; Y, in one step of the
 * event loop. Batches may come late, twice or in any order: a union does not depend on that. Every
 * commit reaches all nodes, and then all show the same S(X).
 *
 * <p>A commit is <i>dropped</i> once X overwrites all its writes: its place in the log becomes
 * null, and batches bring the null. It still counts as a member of X. S(X) is the same without it,
 * because the winner of a key is never dropped. So is S(X &cup; Y), because a node that gets a
 * batch without a commit has, or gets, what overwrote it. Nor does the clock need it: there is a
 * greater timestamp.
 *
 * <p><b>Why it is correct.</b>
 *
 * <ol>
 *   <li><b>X is whole and causally closed</b>: with a transaction X holds everything that was in
 *       its node's X when it committed. A commit adds a transaction whose past is X itself; a union
 *       of closed sets is closed. Nothing else changes X.
 *   <li><b>The timestamp order extends the causal order</b> and is total: a counter is greater than
 *       all in X, and no life uses one twice.
 * </ol>
 *
 * <p>So none of these can happen (Adya, 1999; Bailis et al., 2013):
 *
 * <ul>
 *   <li><b>G0</b>, dirty write: all nodes order the versions of every key by timestamp.
 *   <li><b>G1a</b>, aborted read: a transaction is checked whole before it begins; none aborts.
 *   <li><b>G1b</b>, intermediate read: of each key only the last write commits.
 *   <li><b>G1c</b>, circular flow: what a transaction overwrites or reads is in X, so it has a
 *       smaller timestamp: by 2, all ww and wr edges go up. (One that only reads has no such edge
 *       out of it.)
 *   <li><b>Fractured read</b>: a reader that sees one write of a transaction has the transaction in
 *       X, and so reads its other writes, or later ones.
 *   <li><b>Causal violation</b>: a client that stays with its node reads its own writes, and reads
 *       monotonically, since X only grows. Writes follow reads, and all see them in order, by 1.
 * </ul>
 *
 * <p>In the words of Cerone, Bernardi and Gotsman (<i>A Framework for Transactional Consistency
 * Models with Atomic Visibility</i>, CONCUR 2015): visibility is membership in X, arbitration is
 * the order of timestamps, and INT, EXT, SESSION and TRANSVIS hold: causal consistency. No stronger
 * level is totally available: the next one forbids lost updates, so of two transactions that update
 * one key on the two sides of a cut, one would have to wait. Weaker levels would not be cheaper, so
 * read uncommitted and read committed are the same. Bailis et al. show that such transactions can
 * be highly available (<i>Highly Available Transactions: Virtues and Limitations</i>, VLDB 2013).
 *
 * <p><b>When a node is killed</b> and has no journal, it starts empty and as another life, so it
 * uses no timestamp twice. It answers no transaction until it has caught up, or until a deadline,
 * because total availability asks for an answer even if all others are cut off. A kill loses what
 * the node's clients had read and written there, and the commits that had reached no other node: an
 * answer that waits for no other node cannot promise more. With a stronger acknowledgement an
 * answer waits until what the transaction wrote and may have read is safe.
 */
@Singleton
@Named("txn")
public final class Txn implements Challenge, Inspectable {
  private final Gossip gossip;
  private final Scheduler scheduler;
  private final TxnConfig config;
  private @Nullable Registers registers;

  public Txn(Gossip gossip, Scheduler scheduler, TxnConfig config) {
    this.gossip = gossip;
    this.scheduler = scheduler;
    this.config = config;
    Range.atLeast(Duration.ZERO, config.catchUpTimeout(), "glomers.txn.catch-up-timeout");
  }

  record TxnBody(List<MicroOperation> txn) {
    TxnBody {
      MicroOperation.require(txn, "w");
    }
  }

  record TxnOk(List<MicroOperation> txn) {}

  @Override
  public boolean mayReplyLate() {
    return true;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    CompletableFuture<Registers> ready = new CompletableFuture<>();
    gossip
        .start(cluster, on, Registers::new)
        .thenAccept(
            begun -> {
              registers = begun;
              if (gossip.isDurable()) {
                ready.complete(begun);
              } else {
                begun.log.catchUp().thenRun(() -> ready.complete(begun));
                scheduler.after(config.catchUpTimeout(), () -> ready.complete(begun));
              }
            });
    on.request(
        TxnBody.class,
        body -> ready.thenCompose(begun -> begun.run(body.txn())).thenApply(TxnOk::new));
  }

  @Override
  public Set<Json> keys() {
    return registers == null ? Set.of() : registers.winners.keySet();
  }

  @Override
  public @Nullable Version version(Json key) {
    Winner winner = registers == null ? null : registers.winners.get(key);
    return winner == null ? null : new Version(winner.value, winner.commit.timestamp());
  }

  /**
   * A transaction that wrote: item number {@code end} of its life's log. Its Lamport timestamp is
   * the counter and, where two are equal, the life.
   */
  private static final class Commit {
    final long counter;
    final String life;
    final int end;

    /** How many of the winners it wrote. */
    int standing;

    /** A timestamp without its counter, the same for all commits of a life. */
    private final Long[] spelt;

    Commit(long counter, String life, int end, @Nullable Commit before) {
      spelt = before == null ? spell(life) : before.spelt;
      this.counter = counter;
      this.life = life;
      this.end = end;
    }

    boolean isBefore(Commit other) {
      return counter == other.counter ? life.compareTo(other.life) < 0 : counter < other.counter;
    }

    /**
     * The timestamp as numbers that compare alike: the counter, then the life, three characters in
     * each.
     */
    List<Long> timestamp() {
      Long[] numbers = spelt.clone();
      numbers[0] = counter;
      return List.of(numbers);
    }

    private static Long[] spell(String life) {
      long[] numbers = new long[1 + (life.length() + 2) / 3];
      for (int i = 0; i < life.length(); i++) {
        numbers[1 + i / 3] |= (long) life.charAt(i) << (Character.SIZE * (2 - i % 3));
      }
      return Arrays.stream(numbers).boxed().toArray(Long[]::new);
    }
  }

  private static final class Winner {
    Commit commit;
    Json value;

    Winner(Commit commit, Json value) {
      this.commit = commit;
      this.value = value;
    }
  }

  /** A commit in its log: {@code [counter, [[key, value], ...]]}. */
  private record Logged(long counter, List<Assignment> writes) implements Tuple {}

  private record Assignment(Json key, Json value) implements Tuple {}

  /** For each key the value with the greatest timestamp among this node's commits. */
  private static final class Registers implements Items {
    final Replication log;
    final Map<Json, Winner> winners = new LinkedHashMap<>();

    /** Each life's last commit; a log that has it has all before it. */
    private final Map<String, Commit> lasts = new HashMap<>();

    /** The greatest counter of this node's commits. */
    private long clock;

    Registers(Replication log) {
      this.log = log;
    }

    /** Runs a transaction; returns its result once that is as safe as promised. */
    CompletionStage<List<MicroOperation>> run(List<MicroOperation> txn) {
      Map<Json, Json> writes = new LinkedHashMap<>(4);
      List<MicroOperation> done = new ArrayList<>(txn.size());
      for (MicroOperation operation : txn) {
        Json key = operation.key();
        if (operation.reads()) {
          Json own = writes.get(key);
          done.add(operation.found(own != null ? own : committed(key)));
        } else {
          writes.put(key, operation.value());
          done.add(operation);
        }
      }
      // A transaction that only reads may have read a commit that is not safe yet.
      CompletionStage<Void> safe = writes.isEmpty() ? log.safe() : commit(writes);
      return safe.thenApply(all -> done);
    }

    private Json committed(Json key) {
      Winner winner = winners.get(key);
      return winner == null ? Json.NULL : winner.value;
    }

    private CompletionStage<Void> commit(Map<Json, Json> values) {
      List<Assignment> writes = new ArrayList<>(values.size());
      for (Map.Entry<Json, Json> write : values.entrySet()) {
        writes.add(new Assignment(write.getKey(), write.getValue()));
      }
      Logged item = new Logged(clock + 1, writes);
      String life = log.origin();
      CompletionStage<Void> safe = log.add(Json.of(item));
      apply(life, log.length(life), item);
      return safe;
    }

    @Override
    public void take(String life, int end, Json json) {
      if (!json.isNull()) {
        apply(life, end, json.as(Logged.class));
      }
    }

    private void apply(String life, int end, Logged item) {
      Commit commit = new Commit(item.counter(), life, end, lasts.get(life));
      clock = Math.max(clock, commit.counter);
      lasts.put(life, commit);
      for (Assignment write : item.writes()) {
        Winner winner = winners.get(write.key());
        if (winner == null) {
          winners.put(write.key(), new Winner(commit, write.value()));
          commit.standing++;
        } else if (winner.commit.isBefore(commit)) {
          Commit before = winner.commit;
          winner.commit = commit;
          winner.value = write.value();
          commit.standing++;
          before.standing--;
          dropIfOverwritten(before);
        }
      }
      dropIfOverwritten(commit);
    }

    private void dropIfOverwritten(Commit commit) {
      if (commit.standing == 0) {
        log.drop(commit.life, commit.end);
      }
    }

    @Override
    public boolean replaceOthers() {
      return true;
    }

    @Override
    public Map<String, ?> shows() {
      return Map.of("clock", clock);
    }

    @Override
    public void invariants(Invariants always) {
      always.grows("the clock", clock);
      if (always.inFull()) {
        for (Commit each : lasts.values()) {
          always.holds("each version's commit is here", each.end <= log.length(each.life));
        }
      }
    }
  }
}
