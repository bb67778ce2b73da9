package dev.glomers.gossip.peers;

import dev.glomers.gossip.logs.Arrival;
import dev.glomers.gossip.logs.Encoding;
import dev.glomers.gossip.logs.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Divides the arrivals for one incarnation of a peer into messages, and joins the arrivals from
 * that incarnation again. A backlog that is too large for one batch goes ahead of the batch in
 * {@link Page}s, one for each round trip. The transfer ends once the pages outpace the new items.
 *
 * <pre>{@code
 * sender                              receiver
 *   |--- sync request, page 1 ---------->|   stages page 1
 *   |<-- sync reply, staged: page 1 -----|
 *   |--- batch with the rest ----------->|   applies page 1 and the batch
 * }</pre>
 *
 * <p><b>Invariant:</b> the receiver applies pages only in one step with a batch that completes
 * them. The rest of the engine therefore sees only whole batches, and all guarantees of a batch
 * hold for a backlog of any size. The sender keeps the invariant by starting each page or batch
 * where the confirmed pages end. The receiver keeps it by discarding a batch that is older than a
 * page.
 */
public final class PageTransfer {
  private final Replica replica;
  private final PeerProgress progress;

  // The sender's state.

  /** How many of this node's arrivals the peer has confirmed as staged or held. */
  private int confirmedEnd;

  /** The name of this node under which the peer has staged them. A new name voids the pages. */
  private String confirmedFor = "";

  /** The end of the last page that this node has sent, or 0 if a batch has followed that page. */
  private int sentEnd;

  private long sentAtMillis;

  /** Whether the last page is neither confirmed nor known to be lost. */
  private boolean pageInFlight;

  // The receiver's state.

  private List<Arrival> staged = new ArrayList<>();

  /** The greatest {@link Page#end} that this node has received. */
  private int stagedEnd;

  /** The greatest {@link Page#total} that this node has staged. */
  private int stagedTotal;

  PageTransfer(Replica replica, PeerProgress progress) {
    this.replica = replica;
    this.progress = progress;
  }

  /** Returns whether the arrivals that the peer may lack are too large for one batch. */
  public boolean needsPages() {
    return replica.endOfPayload(progress.version(), payloadStart()) < replica.durableCount();
  }

  /** Returns whether this node has sent pages, but not yet the batch that completes them. */
  public boolean isSending() {
    return sentEnd > 0;
  }

  /** Builds the first unconfirmed page and records it as sent, unless a page is in flight. */
  public Optional<Page> preparePage(Duration now) {
    if (pageInFlight) {
      return Optional.empty();
    }
    sentEnd = replica.endOfPayload(progress.version(), payloadStart());
    sentAtMillis = now.toMillis();
    pageInFlight = true;
    List<Arrival> arrivals = replica.missingFrom(progress.version(), payloadStart(), sentEnd);
    return Optional.of(new Page(sentEnd, replica.durableCount(), Encoding.encode(arrivals)));
  }

  /** Returns the missing arrivals that no confirmed page has carried, and ends the transfer. */
  List<Arrival> prepareBatchPayload() {
    sentEnd = 0;
    pageInFlight = false;
    return replica.missingFrom(progress.version(), payloadStart());
  }

  private int payloadStart() {
    return Math.max(progress.matchCount(), validConfirmedEnd());
  }

  private int validConfirmedEnd() {
    return replica.ownLog().equals(confirmedFor) ? confirmedEnd : 0;
  }

  /** Records the page and the confirmation in a sync message that is meant for this incarnation. */
  public void recordSync(Sync sync) {
    confirmedEnd = Math.max(validConfirmedEnd(), sync.staged().orElse(0));
    confirmedFor = replica.ownLog();
    // If the peer has received a later message but does not confirm the page, the page was lost.
    if (confirmedEnd >= sentEnd || sync.batch().echo() > sentAtMillis) {
      pageInFlight = false;
    }
    Page page = sync.page().orElse(null);
    if (page != null && page.end() > stagedEnd) {
      staged.addAll(Encoding.decode(page.log()));
      stagedEnd = page.end();
      stagedTotal = Math.max(stagedTotal, page.total());
    }
  }

  /** Returns the value of {@link Sync#staged} for this node's next sync message. */
  public Optional<Integer> stagedEnd() {
    return stagedEnd == 0 ? Optional.empty() : Optional.of(stagedEnd);
  }

  /**
   * Removes the staged arrivals, and returns them followed by the arrivals of the batch. Returns
   * empty if the batch is older than a page, and therefore cannot complete that page.
   */
  public Optional<List<Arrival>> completeWith(Batch batch) {
    if (batch.end() < stagedTotal) {
      return Optional.empty();
    }
    List<Arrival> arrivals = staged;
    staged = new ArrayList<>();
    arrivals.addAll(Encoding.decode(batch.log()));
    return Optional.of(arrivals);
  }
}
