package dev.glomers.challenge;

import dev.glomers.gossip.Gossip;
import dev.glomers.gossip.Items;
import dev.glomers.gossip.Replication;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Invariants;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The solution to challenge 4 and to Maelstrom's {@code pn-counter} workload: a replicated counter,
 * built as a PN-Counter CRDT.
 *
 * <h2>Problem</h2>
 *
 * <p>Clients add deltas at any node, and eventually every node must read the sum of all deltas.
 * Challenge 4 asks for stateless nodes, and provides {@code seq-kv}, a sequentially consistent
 * key-value store whose reads may be stale. The {@code pn-counter} workload allows negative deltas,
 * and needs no store.
 *
 * <h2>Algorithm</h2>
 *
 * <ol>
 *   <li>Each incarnation of a node (one run of its process, from start to crash) keeps the total of
 *       the deltas that its own clients have added.
 *   <li>After each add, the node appends the new total to its gossip log, which {@link Gossip}
 *       replicates to all nodes.
 *   <li>A read returns the sum of the latest totals of all incarnations. Nodes drop older totals,
 *       which keeps batches and journals small.
 * </ol>
 *
 * <p>This is the state-based PN-Counter of Shapiro, Preguica, Baquero and Zawirski, <a
 * href="https://inria.hal.science/inria-00555588">A comprehensive study of Convergent and
 * Commutative Replicated Data Types</a> (2011). The paper counts increments and decrements
 * separately, so that the greater of two totals is always the newer. Here the position in the
 * gossip log identifies the newer total, so one signed total is enough.
 *
 * <h2>Guarantees</h2>
 *
 * <p>Each total has a single writer, so no delta is counted twice and no add overwrites another. A
 * node replaces a total only with a later total from the same log, so reads never go back in time.
 * Totals are integers of unlimited size, and cannot overflow.
 *
 * <h2>Crashes</h2>
 *
 * <p>A restarted node begins a new total at zero, and the totals of its earlier incarnations remain
 * part of the sum. In challenge 4, each node keeps the end of its gossip log in {@code seq-kv}, and
 * a restarted node reads the logs of all nodes before it serves requests. A node acknowledges and
 * gossips an add only once the store holds it, so the node's memory is merely a cache. No
 * acknowledged add is lost even if all nodes crash, and no read includes an add that could still be
 * lost. A running node updates its cache only by gossip, so its reads lack the latest adds of an
 * unreachable node.
 *
 * <p>With {@code glomers.gossip.acknowledge=received}, a crash may lose an acknowledged add. With
 * the durability {@code memory}, a restarted node first fetches the totals from its peers, if its
 * acknowledgements promise that a peer holds each add.
 *
 * <h2>Cost</h2>
 *
 * <p>If all n nodes receive adds, each gossip interval costs 2(n - 1) messages between the nodes of
 * a star. In challenge 4, an add also costs one round trip to the store, which concurrent adds at a
 * node share. A read costs no message.
 */
@Singleton
@Named("counter")
public final class Counter implements Challenge {
  private final Gossip gossip;

  public Counter(Gossip gossip) {
    this.gossip = gossip;
  }

  record Add(long delta) {}

  record AddOk() {}

  record Read() {}

  record ReadOk(BigInteger value) {}

  @Override
  public void start(Cluster cluster, Handlers on) {
    CompletionStage<PnCounter> ready =
        gossip
            .start(cluster, on, PnCounter::new)
            .thenCompose(counter -> counter.recover().thenApply(unused -> counter));
    on.request(
        Add.class,
        request ->
            ready
                .thenCompose(counter -> counter.add(BigInteger.valueOf(request.delta())))
                .thenApply(unused -> new AddOk()));
    on.request(Read.class, request -> ready.thenApply(counter -> new ReadOk(counter.read())));
  }

  /** The sum of one incarnation's adds, as recorded at a position of its gossip log. */
  private record Total(String incarnation, int position, BigInteger value) {}

  /** One node's replica of the counter: the latest total of each incarnation, and their sum. */
  private static final class PnCounter implements Items {
    private final Replication replication;
    private final Map<String, Total> latestTotals = new HashMap<>();

    /** The position of the last total in each incarnation's log, whether or not reads see it. */
    private final Map<String, Integer> lastPositions = new HashMap<>();

    /** The counter's value at this node, which is the sum of all the latest totals. */
    private BigInteger sum = BigInteger.ZERO;

    /**
     * The total that this node last appended to its gossip log, or null before the first add. It
     * includes adds that are not acknowledged yet, which reads do not see.
     */
    private @Nullable Total ownTotal;

    PnCounter(Replication replication) {
      this.replication = replication;
    }

    /** Completes once this node has recovered the adds that it promised to keep across a crash. */
    CompletionStage<Void> recover() {
      return replication.recoverAcknowledgedItems();
    }

    BigInteger read() {
      replication.requireReadable();
      return sum;
    }

    /**
     * Adds a client's delta. Completes once the new total is stored or replicated as the configured
     * acknowledgement level requires. Reads at this node include the delta from then on.
     */
    CompletionStage<Void> add(BigInteger delta) {
      if (delta.signum() == 0) {
        return replication.failOnFullDisk(replication.whenAllReplicated(), ErrorCode.CRASH);
      }
      // The gossip engine may switch a running node to a new incarnation, which starts at zero.
      BigInteger previous =
          ownTotal != null && ownTotal.incarnation().equals(replication.incarnation())
              ? ownTotal.value()
              : BigInteger.ZERO;
      CompletionStage<Void> acknowledged = replication.add(Json.of(previous.add(delta)));
      return replication.failOnFullDisk(acknowledged, ErrorCode.CRASH);
    }

    /**
     * Drops the previous total at once, so that a write to the store holds one total for any number
     * of concurrent adds. Hides this node's new total until it is acknowledged, so that a read
     * never has to wait.
     */
    @Override
    public void apply(String incarnation, int position, Json item) {
      if (item.isNull()) {
        return;
      }
      Integer replacedPosition = lastPositions.put(incarnation, position);
      if (replacedPosition != null) {
        replication.drop(incarnation, replacedPosition);
      }
      Total total = new Total(incarnation, position, item.as(BigInteger.class));
      if (incarnation.equals(replication.incarnation())) {
        ownTotal = total;
        replication.whenAllReplicated().thenRun(() -> merge(total));
      } else {
        merge(total);
      }
    }

    /** Replaces an incarnation's total with a newer one. */
    private void merge(Total total) {
      Total previous = latestTotals.put(total.incarnation(), total);
      sum = sum.add(total.value());
      if (previous != null) {
        sum = sum.subtract(previous.value());
      }
    }

    /** A newer total replaces the older totals of its log, so batches may omit them. */
    @Override
    public boolean replaceOthers() {
      return true;
    }

    /** A total depends on no other log. */
    @Override
    public boolean wantCausalOrder() {
      return false;
    }

    @Override
    public Map<String, ?> shows() {
      return Map.of("value", sum);
    }

    @Override
    public void invariants(Invariants always) {
      long positionSum = latestTotals.values().stream().mapToLong(Total::position).sum();
      always.grows("the sum of the log positions of the latest totals", positionSum);
    }
  }
}
