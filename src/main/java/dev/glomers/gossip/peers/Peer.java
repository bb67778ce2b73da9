package dev.glomers.gossip.peers;

import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Lives;
import dev.glomers.gossip.logs.Logs;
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
  private final Logs logs;
  private final Timing timing;
  private final Presence presence;
  private Knowledge knowledge;

  /** The latest life that anybody has told of, the life that last spoke, and its hub. */
  private @Nullable String life;

  private @Nullable String heard;
  private @Nullable String hub;

  public Peer(String id, Logs logs, RoundTrip common) {
    this.id = id;
    this.logs = logs;
    timing = new Timing(common);
    presence = new Presence(timing);
    knowledge = new Knowledge(logs);
  }

  public String id() {
    return id;
  }

  public Timing timing() {
    return timing;
  }

  public Presence presence() {
    return presence;
  }

  public Knowledge knowledge() {
    return knowledge;
  }

  public boolean follows(String node) {
    return node.equals(hub);
  }

  /** Whether a batch is a late one of a former life. */
  public boolean isFormer(Batch batch) {
    String latest = life();
    return latest != null && Lives.isLater(latest, batch.origin());
  }

  /** Forgets what a former life had, once anybody has told of a later one. */
  private @Nullable String life() {
    String latest = logs.lives().latest(id);
    if (latest != null && !latest.equals(life)) {
      if (life != null) {
        knowledge = new Knowledge(logs);
        timing.reborn();
      }
      life = latest;
    }
    return life;
  }

  /** Records who speaks; true if another life has spoken before. */
  public boolean hear(Batch batch, Duration now) {
    boolean another = heard != null && !heard.equals(batch.origin());
    if (!batch.origin().equals(heard)) {
      heard = batch.origin();
      logs.lives().born(heard);
    }
    life();
    hub = batch.hub();
    timing.received(batch, now);
    if (batch.to().equals(logs.own())) {
      knowledge.acknowledged(batch.ack());
      timing.compareClocks(batch);
    }
    return another;
  }

  /** How long a batch that has just come was under way, at the most. */
  public Duration longestWay(Batch batch, Duration now) {
    if (batch.echo() > 0 && batch.to().equals(logs.own())) {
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
  public int has(String log) {
    return log.equals(life()) ? logs.length(log) : knowledge.has().length(log);
  }

  public void claim(Invariants always) {
    knowledge.has().lengths().forEach((log, length) -> always.knows(id, log, length));
  }

  public Batch batch(String itsHub, Duration now, Duration within, Duration next) {
    life();
    Batch batch = batch(itsHub, now, logs.durableCount(), within, next, knowledge.lacking());
    timing.sent(now, knowledge.isConfirmed());
    knowledge.tell();
    return batch;
  }

  public Batch question(String itsHub, Duration now) {
    life();
    timing.sent(now, false);
    return batch(itsHub, now, 0, Duration.ZERO, Duration.ZERO, List.of());
  }

  private Batch batch(
      String itsHub, Duration now, int end, Duration within, Duration next, List<Extent> brought) {
    return new Batch(
        logs.own(),
        itsHub,
        life == null ? "" : life,
        knowledge.taken(),
        end,
        now.toMillis(),
        timing.clock(),
        timing.waited(now).toMillis(),
        within.toMillis(),
        next.toMillis(),
        brought);
  }
}
