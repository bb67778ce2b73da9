package dev.glomers.challenge.txn;

import dev.glomers.challenge.MicroOperation;
import dev.glomers.gossip.Gossip;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Inspectable;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The solution to challenge 6: totally available, causally consistent transactions over
 * last-writer-wins registers.
 *
 * <h2>Problem</h2>
 *
 * <p>A transaction is a list of reads and writes of keys. The node that receives a transaction must
 * reply even while it is partitioned from all other nodes (total availability). Part 6b asks for
 * the isolation level read uncommitted, and part 6c for read committed. This solution provides
 * causal consistency with atomic visibility, which implies both.
 *
 * <h2>Algorithm</h2>
 *
 * <ol>
 *   <li>A node runs each transaction in one step against its local state.
 *   <li>A transaction that writes becomes a <i>commit</i>: its last write to each key, with a
 *       Lamport timestamp. The timestamp is a counter above all counters that the node has seen.
 *       Ties are broken by the name of the incarnation (one run of a node's process, from start to
 *       crash).
 *   <li>The node appends the commit to its gossip log, which {@link Gossip} replicates to all
 *       nodes. A batch from a peer contains every commit that the peer holds and the receiver
 *       lacks, and the receiver applies the whole batch in one step.
 *   <li>Each key is a last-writer-wins register. Its value comes from the commit with the greatest
 *       timestamp among the commits that the node holds.
 * </ol>
 *
 * <p>Once every write of a commit has been overwritten, a node drops the commit from the gossip
 * log, and batches carry null in its place. The argument below counts a dropped commit as held.
 * Dropping changes no read, because a commit that supplies the value of some key is never dropped,
 * and a node that receives the null also holds or receives the overwriting commits. The Lamport
 * clock does not need the dropped commit either, because those commits have greater timestamps.
 *
 * <h2>Guarantees</h2>
 *
 * <p>A node's set of commits changes in only two ways: a local transaction adds its commit, or a
 * batch replaces the set with the union of the node's set and the sender's set. Three properties
 * follow:
 *
 * <ol>
 *   <li><b>Convergence.</b> A union is the same whether batches arrive late, twice or out of order.
 *       Every commit eventually reaches every node, and then all nodes read the same values.
 *   <li><b>Causal closure.</b> A node that holds a commit holds all its writes, and also every
 *       commit that its author held when the transaction ran. A local transaction preserves this
 *       property, because its causal past is exactly the node's set. A batch preserves it, because
 *       the union of two causally closed sets is causally closed.
 *   <li><b>Timestamps respect causality.</b> A new counter exceeds the counter of every commit that
 *       the node holds, and no incarnation uses a counter twice. The order of timestamps is
 *       therefore total, and extends the causal order.
 * </ol>
 *
 * <p>These properties rule out the following anomalies (Adya, 1999; Bailis et al., 2013):
 *
 * <ul>
 *   <li><b>G0, dirty write.</b> All nodes order the versions of every key by the same timestamps.
 *   <li><b>G1a, aborted read.</b> A node validates a whole transaction before running it, so no
 *       transaction aborts.
 *   <li><b>G1b, intermediate read.</b> A commit contains only the last write to each key.
 *   <li><b>G1c, circular information flow.</b> A transaction reads and overwrites only commits that
 *       its node holds. By property 3, every write-write and write-read dependency leads to a
 *       greater timestamp, so there is no cycle. A read-only transaction has no timestamp, but no
 *       such dependency starts at it.
 *   <li><b>Fractured read.</b> A transaction that sees one write of a commit runs on a node that
 *       holds the whole commit, so it sees the commit's other writes or newer values.
 *   <li><b>Causality violation.</b> A node's set of commits only grows, so a client that stays with
 *       one node gets read-your-writes and monotonic reads. Property 2 adds writes-follow-reads and
 *       monotonic writes.
 * </ul>
 *
 * <p>In the terms of Cerone, Bernardi and Gotsman (<i>A Framework for Transactional Consistency
 * Models with Atomic Visibility</i>, CONCUR 2015), visibility is membership in the node's set of
 * commits, and arbitration is the order of timestamps. The axioms INT, EXT, SESSION and TRANSVIS
 * hold, which is their definition of causal consistency. The next stronger level forbids lost
 * updates, and cannot be totally available: if two transactions update one key on the two sides of
 * a partition, one of them has to wait. Bailis et al. show which levels can be highly available
 * (<i>Highly Available Transactions: Virtues and Limitations</i>, VLDB 2013).
 *
 * <h2>Crashes</h2>
 *
 * <p>Recovery preserves causal closure. A journal, and each node's part of a key-value store, hold
 * a set of commits that one node held at some moment, and a restarted node takes the union of those
 * sets.
 *
 * <p>A node that persists nothing, or has lost its journal, restarts empty. Its new incarnation has
 * a new name, so it repeats no timestamp. The node delays transactions until it has caught up with
 * its peers, but no longer than {@link TxnConfig#catchUpTimeout}, because total availability
 * demands a reply even in a partition. A crash loses the commits that had reached no other node,
 * and ends the session guarantees of the node's clients. A reply that waits for no other node
 * cannot promise more. With a stronger {@code glomers.gossip.acknowledge}, a reply waits until the
 * transaction's own commit, and the earlier local commits that it may have read, are stored or
 * replicated.
 *
 * <h2>Cost</h2>
 *
 * <p>A transaction sends no message of its own. Commits travel in the gossip batches, which in the
 * star topology cost 2(n - 1) messages in each interval for n busy nodes. A weaker isolation level
 * would not be cheaper, so all parts of the challenge run the same algorithm.
 */
@Singleton
@Named("txn")
public final class Txn implements Challenge, Inspectable {
  private final Gossip gossip;
  private final Scheduler scheduler;
  private final TxnConfig config;

  /** This node's registers, or null until the gossip engine has started. */
  private @Nullable LwwRegisters registers;

  public Txn(Gossip gossip, Scheduler scheduler, TxnConfig config) {
    this.gossip = gossip;
    this.scheduler = scheduler;
    this.config = config;
  }

  record TxnBody(List<MicroOperation> txn) {
    TxnBody {
      MicroOperation.requireReadsOr("w", txn);
    }
  }

  record TxnOk(List<MicroOperation> txn) {}

  /** Maelstrom keeps this workload's clients open after a timeout, so a late reply is harmless. */
  @Override
  public boolean mayReplyLate() {
    return true;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    CompletionStage<LwwRegisters> ready =
        gossip.start(cluster, on, LwwRegisters::new).thenCompose(this::recover);
    on.request(
        TxnBody.class,
        request -> ready.thenCompose(state -> state.execute(request.txn())).thenApply(TxnOk::new));
  }

  /**
   * Completes once a node that has just started may serve transactions. A node that has not
   * recovered its state first catches up with its peers, so that its Lamport clock passes the
   * commits that it may have forgotten.
   */
  private CompletionStage<LwwRegisters> recover(LwwRegisters started) {
    registers = started;
    CompletableFuture<LwwRegisters> ready = new NonBlockingFuture<>();
    started.catchUp().thenRun(() -> ready.complete(started));
    scheduler.after(config.catchUpTimeout(), () -> ready.complete(started));
    return ready;
  }

  /** Only the simulator calls this method and {@link #version}, to compare the replicas. */
  @Override
  public Set<Json> keys() {
    return registers == null ? Set.of() : registers.keys();
  }

  @Override
  public @Nullable Version version(Json key) {
    return registers == null ? null : registers.version(key);
  }
}
