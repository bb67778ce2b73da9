/**
 * An eventually consistent replication engine: every item that one node adds reaches all nodes,
 * despite lost messages, partitions and restarts. The solutions for broadcast, sets, counters, the
 * Kafka-style log and transactions are built on this engine.
 *
 * <p>An application starts the engine with {@link dev.glomers.gossip.Gossip}, adds items through
 * {@link dev.glomers.gossip.Replication}, and receives the items of all nodes through {@link
 * dev.glomers.gossip.Items}. For parts 3d and 3e, the sections "Data", "Messages", "Normal
 * operation", "Repair" and "Cost" are enough. "Restarts", "Durability" and "Stability" matter only
 * for crashes and for the Kafka-style log.
 *
 * <p>To study the implementation, read this page, then {@code Replication}, which connects four
 * internal packages:
 *
 * <ul>
 *   <li>{@code logs}: the replicated data that this node holds;
 *   <li>{@code peers}: the messages, and this node's knowledge about each other node;
 *   <li>{@code scheduling}: which peers this node sends to, and when;
 *   <li>{@code persistence}: saving items to a disk or a key-value store.
 * </ul>
 *
 * <h2>Data</h2>
 *
 * <p>An <i>incarnation</i> is one run of a node's process, from start to crash. Each incarnation
 * owns one append-only <i>log</i> of <i>items</i>, which are opaque JSON values. The incarnation
 * and its log share a name, such as {@code n3.k2f}. Every node holds a prefix of every log, so a
 * <i>version vector</i> with one length for each log describes a node's state. An application may
 * drop an item that a later item replaces; the dropped item keeps its position and reads as null.
 *
 * <p>A node also lists its <i>arrivals</i>, the items and stability notices of all logs, in the
 * order in which they reached that node. (A stability notice says that all nodes hold a prefix of a
 * log.) A peer can therefore acknowledge any amount of data with one number, the <i>ack</i>: "I
 * hold your first 17 arrivals."
 *
 * <p>The protocol is anti-entropy with version vectors (Petersen et al., <i>Flexible Update
 * Propagation for Weakly Consistent Replication</i>, 1997), sent as delta-intervals (Almeida,
 * Shoker and Baquero, <i>Delta State Replicated Data Types</i>, 2018).
 *
 * <h2>Messages</h2>
 *
 * <ul>
 *   <li>A {@code batch} carries an ack and every arrival that the receiver is not known to hold.
 *       After applying a batch, the receiver holds everything that the sender held. The next batch
 *       repeats all unacknowledged arrivals, so under load a lost batch costs time but no extra
 *       message.
 *   <li>A {@code sync} request carries the sender's version vector. The receiver replies at once
 *       with its own version vector and a batch. Nodes use {@code sync} when they know nothing
 *       about each other, or when an expected message did not arrive.
 * </ul>
 *
 * <p>A message carries at most 1 MiB of arrivals, plus one item. A larger backlog goes ahead of its
 * batch in <i>pages</i>, which {@code PageTransfer} explains. A node refuses an item that is too
 * large or too deeply nested for a message; see {@link dev.glomers.protocol.Json#ofPayload}.
 *
 * <h2>Normal operation</h2>
 *
 * <p>In a <i>mesh</i>, each node sends its clients' items to all other nodes, once per interval. In
 * a <i>star</i>, the first node is the <i>hub</i> and the other nodes are <i>leaves</i>. Once per
 * interval the hub sends a <i>round</i> of batches, one to each leaf. Each of those batches
 * announces the time of the next round, and a leaf times its own batch to arrive just before that
 * round, by a safety margin that is called the <i>guard</i>. Time runs downward in the diagrams.
 *
 * <pre>{@code
 * leaf n1                hub n0                leaf n2
 *    |<------ batch -------|------- batch ------->|   round 1: "next round in 100 ms"
 *    |                     |                      |
 *  add a                   |                    add b
 *    |                     |                      |
 *    |--- batch [a] ------>|<------ batch [b] ----|   arrive just before round 2
 *    |<-- batch [b], ack --|-- batch [a], ack --->|   round 2
 *    |                     |                      |
 *  add c                   |                      |
 *    |-- batch [c], ack -->|                      |   the ack of round 2 is piggybacked
 * }</pre>
 *
 * <p>A busy leaf thus costs two messages per interval, and each message acknowledges the previous
 * one. If an item misses a round and cannot wait for the next, the hub sends it between rounds.
 * Apart from the messages of "Repair" and "Restarts", a node sends nothing while it has no new
 * arrivals and owes no ack.
 *
 * <h2>Repair</h2>
 *
 * <p>If an ack is overdue, the sender does not know whether its batch or the ack was lost. The
 * sender therefore asks for the peer's version vector, and resends only the missing arrivals.
 *
 * <pre>{@code
 *  n0                                  n1
 *   |--- batch [a] ---------X           |   lost
 *   |                                   |
 * ack is overdue                        |
 *   |--- sync request, version vector ->|
 *   |<-- sync reply, version vector ----|   shows that n1 lacks a
 *   |--- batch [a] -------------------->|
 *   |<-- batch [], ack -----------------|
 * }</pre>
 *
 * <p>Timeouts adapt to the network. Every message carries the sender's clock and echoes the
 * receiver's clock, so even a late reply measures the round-trip time. A node retries a sync
 * request a little after the median round-trip time, and <i>suspects</i> the peer after two
 * consecutive timeouts (RFC 6298). Before the first measurement the node waits 10 s instead, so
 * that it does not mistake a slow network for a broken one. A leaf meanwhile asks one more peer in
 * each retry interval, to get that measurement.
 *
 * <p>Every item that a surviving node holds eventually reaches all nodes, for these reasons:
 *
 * <ol>
 *   <li>Each node has <i>targets</i>: all peers for a hub or a mesh node, and the hub for a leaf.
 *       The node repairs losses until a target has acknowledged every arrival or is suspected.
 *   <li>Each node of a star chooses as its hub the first node that it does not suspect, possibly
 *       itself (the <a href="https://doi.org/10.1109/TC.1982.1675885">bully algorithm</a>).
 *   <li>Nodes may choose different hubs. If a leaf learns that a peer has chosen it as hub, the
 *       leaf adds that peer to its targets.
 *   <li>A leaf's hub always precedes the leaf in the cluster's node list, so the choices form trees
 *       without cycles. Items flow up and down each tree. A second tree costs extra messages, but
 *       loses no items, because the root of each tree is its own hub, and so has all peers as
 *       targets.
 *   <li>A hub marks its messages as <i>relaying</i> until all leaves have acknowledged its
 *       arrivals, and then sends one unmarked batch. Until then, a leaf sends a sync request after
 *       a long silence. A hub that fails in the middle of a round is therefore replaced even in an
 *       idle cluster. A leaf that serves as a peer's hub is relaying while its own hub lacks
 *       arrivals or is relaying.
 *   <li>While a suspected target lacks arrivals or has never sent a batch, a root keeps probing
 *       that target. The root also probes responsive peers, which may have received items from
 *       across the partition.
 *   <li>A node that restarts may lose arrivals that it has acknowledged, so its peers may wrongly
 *       believe that it needs nothing. The first node is always a root, and therefore repairs that
 *       loss once it knows of the restart. "Restarts" explains how every new incarnation reaches
 *       the first node, and how a new incarnation of the first node reaches every peer.
 * </ol>
 *
 * <p>The argument assumes that every link heals, that the first node returns, that no two
 * incarnations share a name, and that a batch which names no incarnation of its receiver is not
 * delayed across that receiver's restart. The section "The gossip protocol" of {@code
 * src/docs/solutions.md} states the limits that follow.
 *
 * <h2>Restarts</h2>
 *
 * <p>A restarted node begins a new log, and assumes nothing about what its peers hold. The peers
 * forget what its earlier incarnations acknowledged.
 *
 * <p>A batch names the incarnation that it was computed for. A restarted node discards a batch for
 * its previous incarnation, because that batch omits the arrivals which the previous incarnation
 * had acknowledged. In the diagram, n1 keeps its items only in memory. The diagram omits the sync
 * request that n0 also sends when it notices the restart.
 *
 * <pre>{@code
 *  n0                                  n1
 *   |<-- batch [], ack of a ------------|   incarnation n1.4 holds a
 *   |                                   X   crash; restart as n1.7, empty
 * add b                                 |
 *   |--- batch [b], to n1.4 ----------->|   discarded
 *   |<-- sync request, from n1.7 -------|
 * forgets the progress of n1.4          |
 *   |--- sync reply [a, b], to n1.7 --->|
 * }</pre>
 *
 * <p>In an idle cluster no batch comes, so the restarted node has to make its restart known:
 *
 * <ul>
 *   <li>A node that has received no item when {@code catch-up-delay} is over sends a sync request
 *       to one peer after another. It stops once it has asked every peer, once it holds an item
 *       after a peer's batch or reply, or once a catch-up that the application requested is
 *       complete. An empty or discarded batch alone does not stop an empty node.
 *   <li>A root contacts every peer: by the first rule or a catch-up if the root is empty, and
 *       otherwise because it assumes that all its targets lack its items. The root keeps probing
 *       each suspect that has not sent it a batch.
 *   <li>A leaf may get its items from a hub that lacks some itself. Every 10 s, a leaf therefore
 *       sends a sync request to the first node, suspected or not, until it has applied a batch from
 *       that node.
 * </ul>
 *
 * <p>A node ignores the messages of an incarnation once it knows of a higher-numbered incarnation
 * of the same peer. If a clock went backward and gave a new incarnation a lower number, the new
 * incarnation sees the higher number in its peers' messages and renames itself above that number.
 *
 * <h2>Durability</h2>
 *
 * <p>An arrival is <i>durable</i> once the node has saved what it needs to recover that arrival. A
 * journal saves all of a node's arrivals. By default it is a temporary journal, which is not
 * synced, so an arrival is durable before the event that brought it has ended. A key-value store
 * saves the items that each node added itself, with their causes unless the application opts out,
 * and a restarted node reads the saved items of all nodes. A node forwards and acknowledges only
 * durable arrivals, in arrival order. (The exception is a key-value store combined with {@code
 * acknowledge=received}.)
 *
 * <p>If its journal or store is intact, a restarted node therefore holds everything that it sent or
 * acknowledged. Convergence needs only that no two incarnations that peers have seen items from
 * share a number. A node that has lost items fetches every item that any peer still holds.
 *
 * <p>A node whose disk or store has accepted nothing for 3 s is <i>stalled</i>, and says so in
 * every message. Its peers suspect it as if it were unreachable, so they choose another hub and
 * replicate without it. The stalled node still receives items when it is probed. Once a write
 * succeeds, its next sync reply clears the suspicion, and it gets its role back.
 *
 * <p>{@link dev.glomers.gossip.GossipConfig.Acknowledge} chooses how many copies of an item must
 * exist before the client gets its reply. A leaf sends only to its hub, so at a leaf only {@code
 * ALL} waits for the other leaves.
 *
 * <h2>Stability</h2>
 *
 * <p>An item is <i>stable</i> at a node once that node knows that every node holds the item. Leaves
 * do not talk to each other, so the hub informs them with <i>stability notices</i>. If an item is
 * stable at a node, that node also holds everything that any peer received before the item. The
 * Kafka-style log relies on this guarantee for its order; {@code StabilityTracker} has the
 * argument.
 *
 * <h2>Cost</h2>
 *
 * <p>Let n be the number of nodes, T the interval, L the network latency, and &lambda; the number
 * of items per second at each node.
 *
 * <ul>
 *   <li>A star sends (n - 1)/T messages per second from the hub and (n - 1)(1 -
 *       e<sup>-&lambda;T</sup>)/T to the hub. A mesh sends at most n(n - 1)/T.
 *   <li>A single item in an idle star costs 3(n - 1) messages, including the acks and the end of
 *       relaying. In an idle mesh it costs 2(n - 1)<sup>2</sup>, because every receiver also relays
 *       the item to the other receivers, in case a partition kept it from them.
 *   <li>In a star, the last batch with a leaf's item is normally sent between L and T + L + {@code
 *       guard} after the item was added, and arrives L later.
 *   <li>Any algorithm that delivers every item within a delay D needs at least n/(D - L) messages
 *       per second, because each node must learn what was added since the last message to it. Among
 *       algorithms with two hops the star is the cheapest, because the hub must receive a message
 *       from every node that has new items.
 * </ul>
 */
package dev.glomers.gossip;
