package dev.glomers.simulation.diagnosis.linkv;

import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.linkv.RaftMessage.Kind;
import dev.glomers.simulation.diagnosis.linkv.RaftMessage.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The elections and the leaders of a run, as far as its messages show them. All lists are in the
 * order of sending, and are empty if the nodes do not use Raft.
 */
final class RaftHistory {
  /** One node's part in one term: its vote requests as a candidate, or its appends as a leader. */
  record Round(String node, long term, List<RaftMessage> requests, List<RaftMessage> replies) {
    RaftMessage first() {
      return requests.get(0);
    }

    long startNanos() {
      return first().sentNanos();
    }
  }

  private final RunRecord record;
  private final Map<TracedMessage, RaftMessage> messages = new LinkedHashMap<>();
  private final List<TracedMessage> otherMessages = new ArrayList<>();
  private final Map<RaftMessage, RaftMessage> requestsByReply = new HashMap<>();
  private final Map<List<Object>, Round> candidacies = new LinkedHashMap<>();
  private final Map<List<Object>, Round> leaderships = new LinkedHashMap<>();

  RaftHistory(RunRecord record) {
    this.record = record;
    recognizeMessages();
    pairReplies(Kind.VOTE_REQUEST, Kind.VOTE_REPLY);
    pairReplies(Kind.APPEND, Kind.APPEND_REPLY);
    groupRounds(Kind.VOTE_REQUEST, Kind.VOTE_REPLY, candidacies);
    groupRounds(Kind.APPEND, Kind.APPEND_REPLY, leaderships);
  }

  private void recognizeMessages() {
    String voteRequestType = null;
    for (TracedMessage traced : record.peerMessages()) {
      Optional<RaftMessage> parsed =
          RaftMessage.parse(traced, traced.request().map(messages::get))
              .filter(unused -> !traced.src().equals(traced.dest()));
      if (parsed.isEmpty()) {
        otherMessages.add(traced);
        continue;
      }
      RaftMessage message = parsed.get();
      // "vote" is a request in some nodes and a reply in others. The request is sent first.
      if (message.kind() == Kind.VOTE_REQUEST && voteRequestType == null) {
        voteRequestType = traced.type();
      } else if (message.kind() == Kind.VOTE_REQUEST && !traced.type().equals(voteRequestType)) {
        message = message.asVoteReply();
      }
      messages.put(traced, message);
    }
    if (voteRequestType == null) {
      messages.clear();
    }
  }

  /**
   * Pairs replies with requests by their ids. Without ids, the n-th reply on a link belongs to the
   * n-th request, provided that no further request had arrived by then.
   */
  private void pairReplies(Kind requestKind, Kind replyKind) {
    Map<String, List<RaftMessage>> requestsByLink = new HashMap<>();
    all(requestKind).stream()
        .sorted(Comparator.comparingLong(RaftMessage::arrivedNanos))
        .forEachOrdered(
            request ->
                requestsByLink
                    .computeIfAbsent(
                        request.src() + " " + request.dest(), unused -> new ArrayList<>())
                    .add(request));
    Map<String, Integer> replyCounts = new HashMap<>();
    for (RaftMessage reply : all(replyKind)) {
      String link = reply.dest() + " " + reply.src();
      List<RaftMessage> requests = requestsByLink.getOrDefault(link, List.of());
      int count = replyCounts.merge(link, 1, Integer::sum);
      Optional<RaftMessage> named = reply.traced().request().map(messages::get);
      if (named.isPresent()) {
        requestsByReply.put(reply, named.get());
      } else if (count <= requests.size()
          && requests.get(count - 1).arrivedNanos() <= reply.sentNanos()
          && (count == requests.size() || requests.get(count).arrivedNanos() > reply.sentNanos())) {
        requestsByReply.put(reply, requests.get(count - 1));
      }
    }
  }

  private void groupRounds(Kind requestKind, Kind replyKind, Map<List<Object>, Round> rounds) {
    for (RaftMessage request : all(requestKind)) {
      rounds
          .computeIfAbsent(
              List.of(request.src(), request.term()),
              unused ->
                  new Round(request.src(), request.term(), new ArrayList<>(), new ArrayList<>()))
          .requests()
          .add(request);
    }
    for (RaftMessage reply : all(replyKind)) {
      Round round = rounds.get(List.of(reply.dest(), requestOf(reply).orElse(reply).term()));
      if (round != null) {
        round.replies().add(reply);
      }
    }
  }

  List<RaftMessage> all() {
    return List.copyOf(messages.values());
  }

  List<RaftMessage> all(Kind kind) {
    return messages.values().stream().filter(message -> message.kind() == kind).toList();
  }

  /** Returns the messages between nodes that are not Raft's, such as forwarded requests. */
  List<TracedMessage> otherMessages() {
    return otherMessages;
  }

  Optional<RaftMessage> of(TracedMessage message) {
    return Optional.ofNullable(messages.get(message));
  }

  Optional<RaftMessage> requestOf(RaftMessage reply) {
    return Optional.ofNullable(requestsByReply.get(reply));
  }

  /** Returns the last message that a node had sent at a time, which shows its role. */
  Optional<RaftMessage> lastSentBy(String node, long timeNanos) {
    return messages.values().stream()
        .filter(sent -> sent.src().equals(node) && sent.sentNanos() <= timeNanos)
        .reduce((earlier, later) -> later);
  }

  List<Round> candidacies() {
    return List.copyOf(candidacies.values());
  }

  List<Round> leaderships() {
    return List.copyOf(leaderships.values());
  }

  Optional<Round> candidacy(String node, long term) {
    return Optional.ofNullable(candidacies.get(List.of(node, term)));
  }

  /** Returns the leadership with the highest term among those that had begun at a time. */
  Optional<Round> newestLeadershipAt(long timeNanos) {
    return leaderships.values().stream()
        .filter(leadership -> leadership.startNanos() <= timeNanos)
        .max(Comparator.comparingLong(Round::term));
  }

  /** Returns the first vote request or append for a later term that reached any node. */
  Optional<RaftMessage> firstChallengeTo(Round leadership) {
    List<Round> rounds = new ArrayList<>(candidacies.values());
    rounds.addAll(leaderships.values());
    return rounds.stream()
        .filter(round -> round.term() > leadership.term())
        .flatMap(
            round -> round.requests().stream().filter(sent -> sent.traced().hasArrived()).limit(1))
        .min(Comparator.comparingLong(RaftMessage::sentNanos));
  }

  /** Returns the candidate and the nodes whose explicit votes had reached it at a time. */
  static Set<String> votersOf(Round candidacy, long timeNanos) {
    Set<String> voters = new TreeSet<>(List.of(candidacy.node()));
    candidacy.replies().stream()
        .filter(reply -> reply.verdict() == Verdict.YES && reply.traced().hasArrived())
        .filter(reply -> reply.arrivedNanos() <= timeNanos)
        .forEach(reply -> voters.add(reply.src()));
    return voters;
  }

  boolean isMajority(Set<String> nodes) {
    return 2 * nodes.size() > nodeCount();
  }

  int nodeCount() {
    return record.nodes().size();
  }
}
