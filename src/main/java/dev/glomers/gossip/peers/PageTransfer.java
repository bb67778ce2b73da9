package dev.glomers.gossip.peers;

import dev.glomers.gossip.logs.Arrival;
import dev.glomers.gossip.logs.Encoding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Carries a large backlog to and from one incarnation of a peer, in {@link Page}s.
 *
 * <p>Each page travels in a sync request, and the reply confirms it. The receiver only
 * <i>stages</i> the pages. Once the rest of the backlog is small, the sender sends it as an
 * ordinary batch, and the receiver applies the pages with that batch in one step. All guarantees of
 * a batch therefore hold for a backlog of any size.
 */
public final class PageTransfer {
  /** How many of this node's arrivals the peer has confirmed as staged or held. */
  private int confirmedEnd;

  /** The name of this node under which the peer has staged them. A new name voids the pages. */
  private String confirmedFor = "";

  /** The end of the last page that this node has sent, or 0 if a batch has followed that page. */
  private int sentEnd;

  private long sentAtMillis;
  private boolean pageInFlight;

  private final List<Arrival> staged = new ArrayList<>();

  /** The greatest {@link Page#end} that this node has received. */
  private int stagedEnd;

  /** The greatest {@link Page#total} that this node has staged. */
  private int stagedTotal;

  int confirmedEnd(String ownIncarnation) {
    return ownIncarnation.equals(confirmedFor) ? confirmedEnd : 0;
  }

  /** Returns whether this node has sent pages, but not yet the batch that completes them. */
  public boolean isSending() {
    return sentEnd > 0;
  }

  /** Returns whether the last page is neither confirmed nor known to be lost. */
  public boolean isPageInFlight() {
    return pageInFlight;
  }

  void recordPageSent(Page page, Duration now) {
    sentEnd = page.end();
    sentAtMillis = now.toMillis();
    pageInFlight = true;
  }

  void recordBatchSent() {
    sentEnd = 0;
    pageInFlight = false;
  }

  /** Records the page and the confirmation in a sync message that is meant for this incarnation. */
  public void recordSync(Sync sync, String ownIncarnation) {
    confirmedEnd = Math.max(confirmedEnd(ownIncarnation), sync.staged().orElse(0));
    confirmedFor = ownIncarnation;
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
  public Optional<Integer> confirmation() {
    return stagedEnd == 0 ? Optional.empty() : Optional.of(stagedEnd);
  }

  /** Returns whether a batch is older than a page, and therefore cannot complete that page. */
  public boolean isOvertaken(Batch batch) {
    return batch.end() < stagedTotal;
  }

  /** Removes and returns the staged arrivals, which precede those of the next batch. */
  public List<Arrival> takeStaged() {
    List<Arrival> taken = new ArrayList<>(staged);
    staged.clear();
    return taken;
  }
}
