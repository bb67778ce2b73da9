package dev.glomers.simulation.diagnosis.linkv;

import static dev.glomers.simulation.diagnosis.linkv.RaftMessage.UNKNOWN;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.linkv.RaftHistory.Round;
import dev.glomers.simulation.diagnosis.linkv.RaftMessage.Kind;
import dev.glomers.simulation.diagnosis.linkv.RaftMessage.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Follows requests that failed under a stable Raft leader, and finds the step at which they stop. A
 * request is forwarded, logged, replicated, committed and answered, and the answer is relayed.
 */
record RaftProgressRules(RunRecord record, RaftHistory raft) {
  /** The number of failed calls that are followed. */
  private static final int SAMPLED_CALLS = 24;

  /** A leader that has not reacted to an acknowledgment for this long is not merely slow. */
  private static final long MIN_STALL_NANOS = 500_000_000;

  /** The steps at which a request can stop. A mistake in the leader is reported first. */
  private enum Step {
    ACCEPT,
    LOG,
    REPLICATE,
    COMMIT,
    ANSWER,
    FORWARD,
    RELAY
  }

  private record Stop(Step step, ClientCall call, Finding finding) {}

  /** A failed call, and the leadership that lasted from before its start until after its end. */
  private record Attempt(ClientCall call, Round leadership) {
    String leader() {
      return leadership.node();
    }

    boolean isAtLeader() {
      return call.node().equals(leader());
    }
  }

  Optional<Finding> find(List<ClientCall> failed) {
    List<Attempt> attempts = new ArrayList<>();
    for (Round leadership : raft.leaderships()) {
      long endNanos =
          raft.firstChallengeTo(leadership).map(RaftMessage::sentNanos).orElse(TracedMessage.NEVER);
      failed.stream()
          .filter(call -> call.startNanos() > leadership.startNanos())
          .filter(call -> call.deadlineNanos() < endNanos)
          .forEach(call -> attempts.add(new Attempt(call, leadership)));
    }
    return Finding.first(
        () -> findCommonStop(attempts.stream().filter(Attempt::isAtLeader).toList()),
        () -> findCommonStop(attempts));
  }

  private Optional<Finding> findCommonStop(List<Attempt> attempts) {
    List<Stop> stops = new ArrayList<>();
    int undisturbed = 0;
    for (int i = 0; i < attempts.size(); i += Math.max(1, attempts.size() / SAMPLED_CALLS)) {
      if (isUndisturbed(attempts.get(i))) {
        undisturbed++;
        follow(attempts.get(i)).ifPresent(stops::add);
      }
    }
    for (Step step : Step.values()) {
      List<Stop> same = stops.stream().filter(stop -> stop.step == step).toList();
      // A slow machine makes a few calls stop anywhere, but they are answered in the end.
      boolean isPattern =
          same.size() > 1
              || same.stream()
                  .anyMatch(
                      stop -> step != Step.REPLICATE && stop.call.request().reply().isEmpty());
      if (isPattern && 4 * same.size() >= undisturbed) {
        return Optional.of(same.get(0).finding);
      }
    }
    return Optional.empty();
  }

  /** Returns whether no fault touched a call, and its node knew of the leader. */
  private boolean isUndisturbed(Attempt attempt) {
    ClientCall call = attempt.call;
    boolean knewLeader =
        attempt.isAtLeader()
            || raft.lastSentBy(call.node(), call.startNanos())
                .filter(
                    sent ->
                        sent.kind() == Kind.APPEND_REPLY && sent.dest().equals(attempt.leader()))
                .filter(sent -> sent.term() <= attempt.leadership.term())
                .isPresent();
    return knewLeader
        && record.nodes().stream().allMatch(record::wasAlwaysUp)
        && record.messagesDuring(call).stream().noneMatch(TracedMessage::wasDropped);
  }

  private Optional<Stop> follow(Attempt attempt) {
    ClientCall call = attempt.call;
    if (attempt.isAtLeader()) {
      return followAtLeader(attempt, call.request());
    }
    List<TracedMessage> forwards =
        record.messagesDuring(call).stream().filter(message -> isForward(message, call)).toList();
    if (forwards.isEmpty()) {
      // A forward may have a form that is not recognized, and a refusal may have a good reason.
      if (raft.otherMessages().stream()
              .anyMatch(
                  other ->
                      other.src().equals(call.node())
                          && other.timeNanos() >= call.startNanos()
                          && other.timeNanos() <= call.deadlineNanos())
          || (call.gotError() && !servesOnlyAtLeader(attempt))) {
        return Optional.empty();
      }
      String claim =
          "%s was a follower of %s, but it %s a client's %s and did not pass it on to the leader."
              .formatted(
                  call.node(),
                  attempt.leader(),
                  call.gotError() ? "refused" : "never answered",
                  call.type());
      return stop(
          Step.FORWARD,
          attempt,
          claim,
          "Remember the leader's id from each append, forward requests to it, and relay its reply"
              + " with the client's msg_id in in_reply_to.");
    }
    TracedMessage forward = forwards.get(0);
    if (forwards.size() > 1 || !forward.dest().equals(attempt.leader())) {
      return Optional.empty();
    }
    boolean isInClientsName = forward.isFromClient();
    if (isInClientsName
        && forward.reply().isPresent()
        && !Objects.equals(forward.msgId(), call.request().msgId())) {
      return stop(
          Step.RELAY,
          attempt,
          "%s passed a %s on to the leader in the client's name, but with another msg_id, so the client did not recognize the leader's reply."
              .formatted(call.node(), call.type()),
          "If the leader is to answer the client itself, keep the client's msg_id in the request.",
          forward,
          forward.reply().orElseThrow());
    }
    if (!isInClientsName
        && forward.replyArrivedNanos() < call.deadlineNanos()
        && call.request().reply().isEmpty()) {
      return stop(
          Step.RELAY,
          attempt,
          "%s passed a %s on to the leader and received its reply, but never answered the client."
              .formatted(call.node(), call.type()),
          "Keep the client's request until the leader replies, and then send that result to the"
              + " client, with the client's own msg_id in in_reply_to. Errors need relaying too.",
          forward,
          forward.reply().orElseThrow());
    }
    return forward.reply().isPresent() ? Optional.empty() : followAtLeader(attempt, forward);
  }

  private boolean servesOnlyAtLeader(Attempt attempt) {
    List<ClientCall> served = record.successfulCalls(attempt.call.type());
    return !served.isEmpty()
        && served.stream().noneMatch(other -> other.node().equals(attempt.call.node()));
  }

  /** Returns whether a message may pass a call on, in the follower's name or in the client's. */
  private static boolean isForward(TracedMessage message, ClientCall call) {
    if (message.src().equals(call.request().src())) {
      return true;
    }
    return message.src().equals(call.node()) && !message.isToClient() && carries(message, call);
  }

  /** Returns whether a message has the arguments of a call, be it of lin-kv or a transaction. */
  private static boolean carries(TracedMessage message, ClientCall call) {
    return call.hasType("txn")
        ? message.body().toString().contains(call.body().get("txn").toString())
        : RequestRoutes.contains(message, call);
  }

  private Optional<Stop> followAtLeader(Attempt attempt, TracedMessage request) {
    ClientCall call = attempt.call;
    String received =
        "The leader %s received a %s%s"
            .formatted(
                attempt.leader(),
                call.type(),
                request.dest().equals(call.node()) ? "" : " through " + call.node());
    List<RaftMessage> appends =
        attempt.leadership.requests().stream()
            .filter(append -> append.sentNanos() >= request.arrivedNanos())
            .toList();
    if (appends.isEmpty()) {
      return Optional.empty();
    }
    if (call.gotError() && call.endNanos() <= appends.get(0).sentNanos()) {
      return stop(
          Step.ACCEPT,
          attempt,
          received + " and refused it, although it went on sending appends in the same term.",
          "Look at how the handler decides whether this node leads. A node that wins an election"
              + " must set the role, or the leader's id, that the handler tests.",
          appends.get(0).traced());
    }
    List<RaftMessage> withEntries =
        appends.stream().filter(append -> append.entryCount() > 0).toList();
    if (withEntries.isEmpty() && !call.hasType("read") && hasNoOtherReplication(attempt)) {
      return stop(
          Step.LOG,
          attempt,
          received
              + ", but neither answered it nor sent it to a follower: all its later appends were"
              + " empty.",
          "Look at how the handler decides whether this node leads: a node that wins an election"
              + " must set its role and the leader's id. Then check that the request is added to"
              + " the log, and that appends carry the entries from nextIndex on.",
          request,
          appends.get(0).traced());
    }
    return withEntries.stream()
        .filter(append -> append.sentNanos() < call.deadlineNanos())
        .filter(append -> carries(append.traced(), call) || !isLegible(append))
        .findFirst()
        .flatMap(append -> followEntry(attempt, append));
  }

  /** Returns whether the entries of an append show the arguments of the clients' requests. */
  private static boolean isLegible(RaftMessage append) {
    return append.traced().body().descendants().stream()
        .anyMatch(tree -> !tree.get("key").isMissing() || !tree.get("txn").isMissing());
  }

  private boolean hasNoOtherReplication(Attempt attempt) {
    return raft.otherMessages().stream()
        .noneMatch(other -> other.src().equals(attempt.leader()) && attempt.call.spans(other));
  }

  private Optional<Stop> followEntry(Attempt attempt, RaftMessage append) {
    List<RaftMessage> replies =
        attempt.leadership.replies().stream()
            .filter(reply -> reply.sentNanos() > append.sentNanos())
            .filter(reply -> raft.requestOf(reply).map(sent -> covers(sent, append)).orElse(true))
            .toList();
    Set<String> holders = new TreeSet<>(List.of(attempt.leader()));
    for (RaftMessage reply : replies) {
      if (reply.verdict() != Verdict.NO && holders.add(reply.src()) && raft.isMajority(holders)) {
        return reply.verdict() == Verdict.YES && reply.arrivedNanos() < attempt.call.deadlineNanos()
            ? followReplicatedEntry(attempt, append, reply)
            : Optional.empty();
      }
    }
    Optional<RaftMessage> rejection =
        replies.stream().filter(reply -> reply.verdict() == Verdict.NO).findFirst();
    if (rejection.isEmpty()) {
      return Optional.empty();
    }
    RaftMessage rejected = raft.requestOf(rejection.get()).orElse(append);
    boolean backsUp = lowersNextIndex(attempt.leadership, rejected);
    return stop(
        Step.REPLICATE,
        attempt,
        "The followers rejected the appends of the leader %s, so a %s never reached a majority. %s"
            .formatted(
                attempt.leader(),
                attempt.call.type(),
                backsUp
                    ? "The leader lowered the previous index, but that did not help."
                    : "The leader did not lower the previous index after a rejection."),
        "Compare the previous index and term in the rejected append with the follower's log: both"
            + " sides must count from the same first index, and an empty log must match. After a"
            + " rejection, the leader must decrement nextIndex.",
        rejected.traced(),
        rejection.get().traced());
  }

  /** Returns whether a follower that accepts one append also holds the entries of another. */
  private static boolean covers(RaftMessage later, RaftMessage append) {
    return later.endIndex() >= append.endIndex();
  }

  private static boolean lowersNextIndex(Round leadership, RaftMessage rejected) {
    return leadership.requests().stream()
        .filter(sent -> sent.dest().equals(rejected.dest()))
        .anyMatch(
            sent ->
                sent.sentNanos() > rejected.sentNanos() && sent.logIndex() < rejected.logIndex());
  }

  private Optional<Stop> followReplicatedEntry(
      Attempt attempt, RaftMessage append, RaftMessage acknowledgment) {
    List<RaftMessage> later =
        attempt.leadership.requests().stream()
            .filter(sent -> sent.sentNanos() > acknowledgment.arrivedNanos())
            .filter(sent -> sent.sentNanos() < attempt.call.endNanos())
            .toList();
    if (later.isEmpty()
        || later.get(later.size() - 1).sentNanos() - acknowledgment.arrivedNanos() < MIN_STALL_NANOS
        || append.leaderCommit() == UNKNOWN
        || append.endIndex() == UNKNOWN) {
      return Optional.empty();
    }
    ClientCall call = attempt.call;
    RaftMessage last = later.get(later.size() - 1);
    String claim =
        "The leader %s logged a %s, and a majority acknowledged its log up to index %d"
            .formatted(attempt.leader(), call.type(), append.endIndex());
    if (last.leaderCommit() <= append.logIndex()) {
      return stop(
          Step.COMMIT,
          attempt,
          "%s, but the commit index in its appends stayed at %d."
              .formatted(claim, last.leaderCommit()),
          "Look at the handler of the replies to appends. It must raise the follower's matchIndex"
              + " and nextIndex, and then commit the highest index of the current term that a"
              + " majority holds. The leader's own log counts.",
          append.traced(),
          acknowledgment.traced(),
          last.traced());
    }
    return later.stream()
        .filter(sent -> sent.leaderCommit() >= append.endIndex())
        .filter(sent -> sent.sentNanos() + MIN_STALL_NANOS < call.endNanos())
        .findFirst()
        .flatMap(
            committed ->
                stop(
                    Step.ANSWER,
                    attempt,
                    "%s. The leader committed that index, but no reply reached the client in time%s."
                        .formatted(claim, attempt.isAtLeader() ? "" : " through " + call.node()),
                    "Whenever the commit index rises, apply every entry up to and including it, and"
                        + " reply for each, also with an error. Check that the entry keeps the"
                        + " sender and the msg_id of its request.",
                    append.traced(),
                    committed.traced()));
  }

  private static Optional<Stop> stop(
      Step step, Attempt attempt, String claim, String remedy, TracedMessage... evidence) {
    Mistake mistake = attempt.call.gotError() ? Mistake.REFUSES_REQUESTS : Mistake.NEVER_REPLIES;
    Finding finding = Finding.of(mistake, claim).withRemedy(remedy);
    return Optional.of(
        new Stop(step, attempt.call, finding.citing(attempt.call.messages()).citing(evidence)));
  }
}
