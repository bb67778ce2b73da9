package dev.glomers.consensus;

import dev.glomers.consensus.Agreement.Requests;
import dev.glomers.consensus.Follower.Appended;
import dev.glomers.consensus.Leader.AppendEntries;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One server of figure 2, with leader election (§5.2). A pre-vote comes first (thesis, 9.6), so a
 * node that was cut off or stopped deposes no leader when it returns.
 */
final class Raft {
  /** After this many failed elections, requests are refused instead of kept waiting. */
  private static final int HOPELESS_ELECTIONS = 2;

  final Cluster cluster;
  private final MessageBus bus;
  final Scheduler scheduler;
  final Agreement<?> agreement;
  final PersistentState state;
  final Pace pace;

  /** The role in the current term. A node with neither role looks for a leader. */
  @Nullable Leader leader;

  @Nullable Follower follower;

  /** A candidate's request for votes or pre-votes, and the nodes that have granted it. */
  @Nullable RequestVote asked;

  private final Set<String> supporters = new HashSet<>();

  /** How many elections have begun since there was a leader. */
  private int elections;

  private boolean refusalScheduled;

  /** The leader's next message; without that role, the election timeout. */
  private Scheduler.Timer timer = () -> {};

  private long rolesEnded;

  /**
   * Asks for a vote (figure 2).
   *
   * @param atNanos the sender's clock; the answer returns it, so the sender measures the round trip
   * @param trial whether this is a pre-vote: how would the receiver vote? (thesis, 9.6)
   */
  record RequestVote(long term, long atNanos, boolean trial, long lastIndex, long lastTerm) {}

  /** The answer to a {@link RequestVote}, with the voter's term. */
  record Vote(RequestVote asked, long term, boolean granted) {}

  Raft(Cluster cluster, MessageBus bus, Scheduler scheduler, Agreement<?> agreement, Pace pace) {
    this.cluster = cluster;
    this.bus = bus;
    this.scheduler = scheduler;
    this.agreement = agreement;
    this.pace = pace;
    state = agreement.state;
  }

  void next(Duration delay, Runnable task) {
    timer.cancel();
    timer = scheduler.after(delay, task);
  }

  void send(String node, Record body, String reason) {
    bus.because(reason);
    bus.send(node, body);
  }

  boolean isMajority(long nodes) {
    return nodes > cluster.size() / 2;
  }

  /** Runs an action once all changes are durable, if this node still has the same role then. */
  void whenDurable(Runnable action) {
    long before = rolesEnded;
    state.journal.whenDurable(
        () -> {
          if (rolesEnded == before) {
            action.run();
          }
        });
  }

  /** The first node campaigns at once: if all have just started, there is no leader to wait for. */
  void begin() {
    agreement.restore();
    await();
    if (cluster.index() == 0) {
      campaign();
    }
  }

  void submitted() {
    if (state.journal.isFull()) {
      agreement.refuseUntold();
    } else if (elections >= HOPELESS_ELECTIONS) {
      scheduleRefusal();
    } else if (leader != null) {
      leader.propose(agreement.tell());
    } else if (follower != null) {
      follower.submitted();
    }
  }

  /**
   * Refuses the waiting requests after one heartbeat, unless a leader appears. The wait is
   * backpressure: clients that were refused at once would spend the offered load here, and not at
   * the nodes that have a quorum.
   */
  private void scheduleRefusal() {
    if (!refusalScheduled) {
      refusalScheduled = true;
      scheduler.after(
          pace.maxHeartbeat,
          () -> {
            refusalScheduled = false;
            refuseIfLeaderless();
          });
    }
  }

  private void refuseIfLeaderless() {
    if (elections >= HOPELESS_ELECTIONS) {
      agreement.refuseUntold();
    }
  }

  /** §5.1: a server that sees a later term enters it; a leader steps down. */
  private void observe(long term) {
    if (term > state.term) {
      state.vote(term, "");
      lookForLeader();
    }
  }

  /** Ends the role that this server has, if any. */
  void lookForLeader() {
    rolesEnded++;
    leader = null;
    follower = null;
    await();
  }

  /** §5.2, §9.3: randomized timeouts make split votes rare. */
  private void await() {
    asked = null;
    long least = pace.electionTimeout().toNanos();
    next(Duration.ofNanos(least + scheduler.random().nextLong(least)), this::campaign);
  }

  private void campaign() {
    elections++;
    refuseIfLeaderless();
    lookForLeader();
    ask(state.term + 1, true);
  }

  private void ask(long term, boolean trial) {
    if (term < state.term) {
      return;
    }
    supporters.clear();
    bus.because(trial ? "it hears no leader: could it win an election?" : "an election began");
    support(requestMissingVotes(term, trial), cluster.self());
  }

  /** Sends a request to every peer that has not granted it yet, and returns that request. */
  private RequestVote requestMissingVotes(long term, boolean trial) {
    long now = scheduler.now().toNanos();
    long last = state.last();
    RequestVote ask = new RequestVote(term, now, trial, last, state.term(last));
    asked = ask;
    cluster.peers().stream()
        .filter(peer -> !supporters.contains(peer))
        .forEach(peer -> bus.send(peer, ask));
    scheduler.after(pace.maxHeartbeat, () -> retry(ask));
    return ask;
  }

  /**
   * §5.1: retries a request that is still open, since it may be lost or its receiver may not have
   * started. A node that keeps failing elections is probably partitioned, and saves the messages.
   */
  private void retry(RequestVote ask) {
    if (ask.equals(asked) && elections < HOPELESS_ELECTIONS) {
      bus.because("votes are still missing");
      requestMissingVotes(ask.term(), ask.trial());
    }
  }

  private void support(RequestVote ask, String node) {
    supporters.add(node);
    if (!isMajority(supporters.size())) {
      return;
    }
    if (ask.trial()) {
      state.vote(ask.term(), cluster.self());
      await();
      state.journal.whenDurable(() -> ask(ask.term(), false));
    } else {
      asked = null;
      elections = 0;
      timer.cancel();
      leader = new Leader(this);
      leader.begin();
    }
  }

  void requestVote(String src, RequestVote ask) {
    boolean granted = state.isUpToDate(ask.lastIndex(), ask.lastTerm());
    if (ask.trial()) {
      // Thesis, 9.6: grants no pre-vote while there is a leader.
      boolean isLed = leader != null || (follower != null && follower.hearsLeader());
      granted &= ask.term() > state.term && !isLed;
    } else {
      observe(ask.term());
      granted &= ask.term() == state.term && Set.of("", src).contains(state.vote);
      if (granted) {
        state.vote(ask.term(), src);
        await();
      }
    }
    Vote vote = new Vote(ask, state.term, granted);
    state.journal.whenDurable(() -> send(src, vote, "it was asked for its vote"));
  }

  /** Even a late vote measures the round trip, so elections succeed however long that is. */
  void vote(String src, Vote vote) {
    RequestVote ask = vote.asked();
    pace.measured(scheduler.now().minusNanos(ask.atNanos()));
    observe(vote.term());
    boolean counts = asked != null && ask.term() == asked.term() && ask.trial() == asked.trial();
    if (vote.granted() && counts) {
      support(ask, src);
    }
  }

  void appendEntries(String src, AppendEntries message) {
    observe(message.term());
    if (message.term() < state.term) {
      // §5.1: the sender's term is over.
      Requests none = new Requests("", 0, List.of());
      Appended refusal = new Appended(state.term, message.atNanos(), 0, false, 0, none, false);
      state.journal.whenDurable(() -> send(src, refusal, "the peer's term is over"));
      return;
    }
    elections = 0;
    await();
    if (follower == null) {
      follower = new Follower(this, src);
    }
    follower.appendEntries(message);
  }

  void appended(String src, Appended answer) {
    observe(answer.term());
    if (leader != null && answer.term() == state.term) {
      leader.appended(src, answer);
    }
  }
}
