package dev.glomers.gossip.peers;

import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.RoundTrip;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Another node: its name and life, what it has, how far away it is, and whether it answers. */
public final class Peer {
  /** The nodes of a cluster start within this time. */
  private static final Duration LONGEST_START = Duration.ofSeconds(3);

  private final String id;
  private final Replica logs;
  private final RttEstimator timing;
  private final FailureDetector detector;
  private PeerProgress progress;

  /** The latest life that anybody has told of, the life that last spoke, and its hub. */
  private @Nullable String life;

  private @Nullable String heard;
  private @Nullable String hub;

  public Peer(String id, Replica logs, RoundTrip common) {
    this.id = id;
    this.logs = logs;
    timing = new RttEstimator(common);
    detector = new FailureDetector(timing);
    progress = new PeerProgress(logs);
  }

  public String id() {
    return id;
  }

  public RttEstimator timing() {
    return timing;
  }

  public FailureDetector detector() {
    return detector;
  }

  public PeerProgress progress() {
    return progress;
  }

  public boolean follows(String node) {
    return node.equals(hub);
  }

  /** Whether a batch is a late one of a former life. */
  public boolean isFromOldIncarnation(Batch batch) {
    String latest = life();
    return latest != null && Incarnations.isNewer(latest, batch.origin());
  }

  /** Forgets what a former life had, once anybody has told of a later one. */
  private @Nullable String life() {
    String latest = logs.incarnations().latestOf(id);
    if (latest != null && !latest.equals(life)) {
      if (life != null) {
        progress = new PeerProgress(logs);
        timing.reborn();
      }
      life = latest;
    }
    return life;
  }

  /** Records who speaks; true if another life has spoken before. */
  public boolean recordHeader(Batch batch, Duration now) {
    boolean another = heard != null && !heard.equals(batch.origin());
    if (!batch.origin().equals(heard)) {
      heard = batch.origin();
      logs.incarnations().observe(heard);
    }
    life();
    hub = batch.hub();
    timing.received(batch, now);
    if (batch.to().equals(logs.ownLog())) {
      progress.recordAck(batch.ack());
      timing.compareClocks(batch);
    }
    return another;
  }

  /** How long a batch that has just come was under way, at the most. */
  public Duration maxTransitTime(Batch batch, Duration now) {
    if (batch.echo() > 0 && batch.to().equals(logs.ownLog())) {
      return now.minusMillis(batch.echo() + batch.waited());
    }
    Optional<Duration> sent = timing.earliest(batch.at());
    if (sent.isPresent() && batch.origin().equals(heard)) {
      return now.minus(sent.get());
    }
    // Two nodes that started with the cluster have nearly the same clock. After a restart of this
    // one, its clock is behind, or the peer has heard of it before.
    Duration way = now.minusMillis(batch.at());
    return way.isNegative() || !batch.to().isEmpty() ? now : way.plus(LONGEST_START);
  }

  /** How much of a log this peer is known to have, as far as this node has it too. */
  public int knownLength(String log) {
    return log.equals(life()) ? logs.length(log) : progress.version().length(log);
  }

  public void claim(Invariants always) {
    progress.version().lengths().forEach((log, length) -> always.knows(id, log, length));
  }

  public Batch prepareBatch(String itsHub, Duration now, Duration within, Duration next) {
    life();
    Batch batch = batch(itsHub, now, logs.durableCount(), within, next, progress.lacking());
    timing.sent(now, progress.hasAckedAllSent());
    progress.recordSent();
    return batch;
  }

  public Batch prepareSyncRequest(String itsHub, Duration now) {
    life();
    timing.sent(now, false);
    return batch(itsHub, now, 0, Duration.ZERO, Duration.ZERO, List.of());
  }

  private Batch batch(
      String itsHub, Duration now, int end, Duration within, Duration next, List<Extent> brought) {
    return new Batch(
        logs.ownLog(),
        itsHub,
        life == null ? "" : life,
        progress.ack(),
        end,
        now.toMillis(),
        timing.clock(),
        timing.waited(now).toMillis(),
        within.toMillis(),
        next.toMillis(),
        brought);
  }
}
