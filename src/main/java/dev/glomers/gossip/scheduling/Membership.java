package dev.glomers.gossip.scheduling;

import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.gossip.peers.RttEstimator;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.RoundTrip;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The other nodes, and this node's role among them. */
public final class Membership {
  private final Cluster cluster;
  private final SchedulingConfig config;
  private final boolean star;
  private final Replica logs;

  /** The peers that this node has dealt with: a leaf of a thousand nodes knows a few. */
  private final Map<String, Peer> met = new HashMap<>();

  private final List<Peer> inOrder = new ArrayList<>();
  private final RoundTrip common = RttEstimator.roundTrip();
  private Role role;
  private int turn;

  public Membership(
      Cluster cluster, SchedulingConfig config, boolean star, Replica logs, Duration now) {
    this.cluster = cluster;
    this.config = config;
    this.star = star;
    this.logs = logs;
    role = chosen(now);
  }

  public Role role() {
    return role;
  }

  /** Whether this node passes on what peers bring, because nobody else does. */
  public boolean relays() {
    return star;
  }

  /** Another node of the cluster; null if that is none. */
  public @Nullable Peer peer(String id) {
    Peer known = met.get(id);
    return known == null && !id.equals(cluster.self()) && cluster.nodes().contains(id)
        ? meet(id)
        : known;
  }

  private Peer meet(String id) {
    Peer peer = met.computeIfAbsent(id, any -> new Peer(id, logs, common));
    if (met.size() > inOrder.size()) {
      inOrder.add(peer);
    }
    return peer;
  }

  /** In the order in which they were met. */
  public List<Peer> met() {
    return inOrder;
  }

  /** The peers that this node brings everything that it has. */
  public List<Peer> targets() {
    return those(role::isTarget);
  }

  /** Whether a guarded peer lacks something; {@code except} does not count. */
  public boolean anyLacks(@Nullable Peer except) {
    for (Peer peer : inOrder) {
      if (peer != except && role.isTarget(peer) && peer.progress().isBehind()) {
        return true;
      }
    }
    return false;
  }

  List<Peer> suspects() {
    return those(peer -> peer.detector().isSuspected());
  }

  /** No stream: this is asked after every event. */
  private boolean anyIsSuspect() {
    for (Peer peer : inOrder) {
      if (peer.detector().isSuspected()) {
        return true;
      }
    }
    return false;
  }

  private List<Peer> those(Predicate<Peer> which) {
    List<Peer> those = new ArrayList<>();
    for (Peer peer : inOrder) {
      if (which.test(peer)) {
        those.add(peer);
      }
    }
    return those;
  }

  /** Peers have what they are known to have; checks one at a time, since a thousand are many. */
  public void invariants(Invariants always) {
    if (always.inFull() && !met.isEmpty()) {
      inOrder.get(turn++ % met.size()).claim(always);
    }
    if (role instanceof Hub) {
      always.reaches("another node than the first is the hub", () -> cluster.index() > 0);
    }
    always.reaches("a node is suspected", this::anyIsSuspect);
    always.reaches("a node does not have all", () -> anyLacks(null));
  }

  public void show(Map<String, Object> shown) {
    shown.put("role", !star ? "one of a mesh" : role.isHub() ? "hub" : "leaf of " + role.hub());
    shown.put("suspects", suspects().stream().map(Peer::id).toList());
  }

  public int peerCount() {
    return cluster.size() - 1;
  }

  /** The other nodes in turn, from 0. */
  Peer other(int turn) {
    return meet(cluster.peers().get(turn % peerCount()));
  }

  /** The nodes before this one in the order of hubs that are not suspected. */
  Stream<Peer> before() {
    return cluster.nodes().stream()
        .limit(cluster.index())
        .map(this::meet)
        .filter(peer -> !peer.detector().isSuspected());
  }

  /** Chooses the hub again, the first node that is not suspected; true if it changed. */
  boolean electHub(Duration now) {
    Role next = chosen(now);
    if (next.hub().equals(role.hub())) {
      return false;
    }
    role = next;
    return true;
  }

  private Role chosen(Duration now) {
    Optional<Peer> hub = star ? before().findFirst() : Optional.empty();
    if (hub.isPresent()) {
      return new Leaf(cluster.self(), hub.get(), config);
    }
    cluster.peers().forEach(this::meet);
    return star ? new Hub(cluster.self(), config, now) : new Role(cluster.self(), config);
  }
}
