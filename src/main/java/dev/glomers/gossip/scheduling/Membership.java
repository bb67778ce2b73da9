package dev.glomers.gossip.scheduling;

import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.gossip.peers.RttEstimator;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.host.TimeoutEstimator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The other nodes of the cluster, and this node's {@link Role} among them.
 *
 * <p>The state for a peer is created when this node first <i>meets</i> the peer, by sending to it
 * or receiving from it. A leaf usually meets only its hub, so the state of a whole star grows
 * linearly with the number of nodes instead of quadratically.
 */
public final class Membership {
  private final Cluster cluster;
  private final SchedulingConfig config;
  private final Replica replica;
  private final boolean isStar;
  private final Map<String, Peer> peersById = new HashMap<>();

  /** The values of {@link #peersById}, in the order in which this node met them. */
  private final List<Peer> knownPeers = new ArrayList<>();

  /** The round-trip estimate over all peers, which applies to a peer without its own samples. */
  private final TimeoutEstimator sharedRtt = RttEstimator.newEstimate();

  private Role role;

  /** The round-robin counter that selects the peer for the next invariant check. */
  private int invariantChecks;

  private Membership(
      Cluster cluster, SchedulingConfig config, Replica replica, boolean isStar, Duration now) {
    this.cluster = cluster;
    this.config = config;
    this.replica = replica;
    this.isStar = isStar;
    role = createRole(now);
  }

  public static Membership star(
      Cluster cluster, SchedulingConfig config, Replica replica, Duration now) {
    return new Membership(cluster, config, replica, /* isStar= */ true, now);
  }

  public static Membership mesh(
      Cluster cluster, SchedulingConfig config, Replica replica, Duration now) {
    return new Membership(cluster, config, replica, /* isStar= */ false, now);
  }

  public Role role() {
    return role;
  }

  /**
   * Returns whether the cluster is a star. In a star, a node must forward the items that it
   * receives. In a mesh, the node that added an item sends it to all nodes itself.
   */
  public boolean isStar() {
    return isStar;
  }

  /** Returns the number of other nodes in the cluster, whether or not this node has met them. */
  public int peerCount() {
    return cluster.size() - 1;
  }

  /**
   * Returns the peers for which this node has created state, in the order of creation. The list is
   * not a copy, so it grows as peers are added.
   */
  public List<Peer> knownPeers() {
    return knownPeers;
  }

  /** Returns the peers to which this node must send all of its arrivals. */
  public List<Peer> targets() {
    return knownPeers.stream().filter(role::isTarget).toList();
  }

  /** Returns the {@link #targets} that are not suspected of having failed. */
  public List<Peer> responsiveTargets() {
    return targets().stream().filter(peer -> !peer.detector().isSuspected()).toList();
  }

  List<Peer> suspects() {
    return knownPeers.stream().filter(peer -> peer.detector().isSuspected()).toList();
  }

  private boolean suspectsAnyPeer() {
    for (Peer peer : knownPeers) {
      if (peer.detector().isSuspected()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether any of the {@link #targets} may lack one of this node's durable arrivals. */
  public boolean isAnyTargetBehind() {
    return isAnyTargetBehindExcept(null);
  }

  /**
   * Returns whether this node still has persisted data to deliver to a peer that it gossips with,
   * not counting the excluded peer.
   */
  public boolean isAnyTargetBehindExcept(@Nullable Peer excluded) {
    for (Peer peer : knownPeers) {
      if (!peer.equals(excluded) && role.isTarget(peer) && peer.progress().isBehind()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a peer relies on this node for arrivals that some third node may lack. A leaf
   * goes by its hub alone, which is responsible for the other nodes. The leaf must not wait for a
   * peer that once chose it as hub, because it does not probe that peer after suspecting it.
   */
  boolean isRelayingFor(Peer peer) {
    if (!isStar || peer.id().equals(role.hub())) {
      return false;
    }
    if (role.isOwnHub()) {
      return isAnyTargetBehindExcept(peer);
    }
    Peer hub = meet(role.hub());
    return hub.progress().isBehind() || hub.progress().isRelaying();
  }

  /**
   * Returns the peer with the given ID, creating its state if necessary. Returns null if the ID is
   * this node's own or does not belong to the cluster.
   */
  public @Nullable Peer meetIfPeer(String id) {
    boolean isPeer =
        peersById.containsKey(id) || (!id.equals(cluster.self()) && cluster.nodes().contains(id));
    return isPeer ? meet(id) : null;
  }

  /** Returns the peer with the given ID, creating its state if necessary. */
  Peer meet(String id) {
    Peer peer = peersById.get(id);
    if (peer == null) {
      peer = new Peer(id, replica, sharedRtt);
      peersById.put(id, peer);
      knownPeers.add(peer);
    }
    return peer;
  }

  /**
   * Returns the peer at an index into the list of other nodes, wrapping at the end. Creates this
   * node's state for that peer if there is none yet.
   */
  Peer meetPeerAt(int index) {
    return meet(cluster.peers().get(index % peerCount()));
  }

  /**
   * Returns the unsuspected nodes that precede this node in the cluster's node list, in order. The
   * stream is lazy, and meets only the nodes that the caller consumes.
   */
  Stream<Peer> meetHubCandidates() {
    return cluster.nodes().stream()
        .limit(cluster.index())
        .map(this::meet)
        .filter(peer -> !peer.detector().isSuspected());
  }

  /** Chooses the first unsuspected node as the hub of a star. Returns whether the hub changed. */
  boolean electHub(Duration now) {
    Role elected = createRole(now);
    if (elected.hub().equals(role.hub())) {
      return false;
    }
    role = elected;
    return true;
  }

  private Role createRole(Duration now) {
    Optional<Peer> hub = isStar ? meetHubCandidates().findFirst() : Optional.empty();
    if (hub.isPresent()) {
      return new Leaf(cluster.self(), hub.get(), config);
    }
    cluster.peers().forEach(this::meet);
    return isStar ? new Hub(cluster.self(), config, now) : new MeshNode(cluster.self(), config);
  }

  /** Returns this node's role and the IDs of its suspects, for display in the visualizer. */
  public Map<String, Object> describe() {
    String roleInStar = role.isOwnHub() ? "hub" : "leaf of " + role.hub();
    Map<String, Object> description = new LinkedHashMap<>();
    description.put("role", isStar ? roleInStar : "mesh node");
    description.put("suspects", suspects().stream().map(Peer::id).toList());
    return description;
  }

  /**
   * Declares this class's coverage points, and has the simulator check this node's beliefs about
   * one peer. Peers take turns, because checking all peers at once is slow in a large cluster.
   */
  public void checkInvariants(Invariants always) {
    if (always.inFull() && !knownPeers.isEmpty()) {
      knownPeers.get(invariantChecks++ % knownPeers.size()).checkInvariants(always);
    }
    if (role instanceof Hub) {
      always.reaches("a node other than the first acts as the hub", () -> cluster.index() > 0);
    }
    always.reaches("a node suspects a peer of having failed", this::suspectsAnyPeer);
  }
}
