package dev.glomers.simulation.diagnosis.linkv;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.DataRules;
import dev.glomers.simulation.diagnosis.Event;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.Symptoms;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.NoCommunicationRule;
import dev.glomers.simulation.diagnosis.delivery.StoredValueRules;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.linkv.Counterfactual;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Explains a history of {@code lin-kv} that is not linearizable.
 *
 * <p>Clients write the same few values again and again, so a value does not identify its write.
 * Each rule therefore picks suspect calls by their messages, and then tests its explanation on the
 * checker: the key's history must become linearizable once the suspects are accounted for.
 */
public record RegisterRules(RunRecord record, RequestRoutes routes) implements DataRules {
  /** A node that commits a write within this time after a read counts as the leader at the read. */
  private static final long LEADERSHIP_NANOS = 1_000_000_000;

  @Override
  public Optional<Finding> findMistake(Anomaly anomaly) {
    Optional<ClientCall> unexplained =
        anomaly.evidence().operations().stream().findFirst().flatMap(record::firstCallOf);
    if (unexplained.isEmpty()) {
      return Optional.empty();
    }
    ClientCall call = unexplained.get();
    List<ClientCall> calls =
        record.clientCalls().stream()
            .filter(
                other ->
                    other.operation() != null
                        && RequestRoutes.keyOf(other) == RequestRoutes.keyOf(call))
            .toList();
    Case history =
        new Case(call, calls, new Counterfactual(record.history(), RequestRoutes.keyOf(call)));
    RaftHistory raft = new RaftHistory(record);
    RaftReplyRules raftRules = new RaftReplyRules(record, raft, call);
    StateMachineRules stateMachine = new StateMachineRules(record, call);
    List<ClientCall> missed = missedWrite(anomaly, history).stream().toList();
    return Finding.first(
            stateMachine::findString,
            () -> findMissingReplication(anomaly),
            () -> findStaleStore(history),
            new RaftSafetyRules(record, raft, call)::findBrokenRule,
            () -> findLocalRead(history, missed, raftRules),
            () -> findFollowerRead(history),
            () -> stateMachine.find(hasOneCopy(raft, call)),
            () -> findEffectiveRefusal(history),
            () -> findRepetition(history),
            () -> Finding.firstAmong(missed, raftRules::findEarlyReply),
            () ->
                Finding.firstAmong(missed, write -> explainMissedWrite(write, call))
                    .filter(unused -> record.storeCalls().isEmpty()))
        .map(finding -> finding.withDetails(Symptoms.linesOf(anomaly)));
  }

  /**
   * The history of the key that is not linearizable.
   *
   * @param unexplained the first call whose result no order of the calls explains
   */
  private record Case(ClientCall unexplained, List<ClientCall> calls, Counterfactual checker) {
    Counterfactual untilUnexplained() {
      return checker.until(Objects.requireNonNull(unexplained.operation()));
    }
  }

  private static Set<Operation> operationsOf(List<ClientCall> calls) {
    return calls.stream()
        .map(call -> Objects.requireNonNull(call.operation()))
        .collect(Collectors.toSet());
  }

  /** Returns whether one node, one store or one leader has decided all operations. */
  private boolean hasOneCopy(RaftHistory raft, ClientCall wrong) {
    boolean usesOnlyLinKv =
        !record.storeCalls().isEmpty()
            && record.peerMessages().isEmpty()
            && record.storeCalls().stream().allMatch(call -> call.store().equals("lin-kv"));
    return record.transcript().kills().isEmpty()
        && (record.nodes().size() == 1
            || ((usesOnlyLinKv || raft.leaderships().size() == 1) && !routes.decidedAlone(wrong)));
  }

  private Optional<Finding> findMissingReplication(Anomaly anomaly) {
    boolean involvesSeveralNodes =
        anomaly.evidence().operations().stream().map(Operation::node).distinct().count() > 1;
    return involvesSeveralNodes ? NoCommunicationRule.find(record) : Optional.empty();
  }

  private Optional<Finding> findStaleStore(Case history) {
    return record.storeCallsDuring(history.unexplained).stream()
        .filter(
            call ->
                call.isStale()
                    && call.previousChange() != null
                    && call.access()
                        .key()
                        .equals(Json.of(RequestRoutes.keyOf(history.unexplained))))
        .findFirst()
        .map(
            call ->
                StoredValueRules.staleRead(call)
                    .withRemedy(
                        "Only lin-kv is linearizable. The other stores may serve old values."));
  }

  /** Finds that the reads which a node answered alone are all that is wrong with the history. */
  private Optional<Finding> findLocalRead(
      Case history, List<ClientCall> writes, RaftReplyRules raftRules) {
    List<ClientCall> local =
        history.calls.stream()
            .filter(call -> onlyReads(call) && routes.decidedAlone(call))
            .toList();
    if (record.nodes().size() < 2 || !local.contains(history.unexplained)) {
      return Optional.empty();
    }
    // A node's copy cannot lack a write that the node itself decided, unless it forgot the write.
    String reader = history.unexplained.node();
    boolean missedAnotherNodesWrite =
        !writes.isEmpty() && !routes.deciderOf(writes.get(0)).equals(reader);
    // A node that goes on to commit writes is the rightful leader, and so may read its own copy.
    long readNanos = history.unexplained.startNanos();
    boolean isLeader = routes.decidesWrites(reader, readNanos, readNanos + LEADERSHIP_NANOS);
    if (!missedAnotherNodesWrite
        || record.transcript().wasKilledOrPaused(reader)
        || !history.checker.isLinearizableWithout(operationsOf(local))) {
      return Optional.empty();
    }
    Finding finding = localRead(history.unexplained);
    return Finding.first(
        () -> raftRules.findEarlyReply(writes.get(0)),
        () -> raftRules.explainLocalRead(finding, writes.get(0)),
        () -> Optional.of(finding).filter(unused -> !isLeader));
  }

  /** Returns whether a call was answered and changed nothing: a read, or a cas that failed. */
  private static boolean onlyReads(ClientCall call) {
    return call.hasType("read") ? call.wasAnswered() : call.gotRegularRefusal();
  }

  /** Finds one local read, at a node that never leads, which makes a later call look wrong. */
  private Optional<Finding> findFollowerRead(Case history) {
    Set<String> followers =
        record.nodes().stream()
            .filter(node -> !routes.decidesWrites(node))
            .collect(Collectors.toSet());
    List<ClientCall> local =
        history.calls.stream()
            .filter(
                call ->
                    call.hasType("read")
                        && call.wasAnswered()
                        && followers.contains(call.node())
                        && routes.decidedAlone(call))
            .toList();
    if (local.isEmpty()
        || followers.size() == record.nodes().size()
        || !history.checker.isLinearizableWithout(operationsOf(local))) {
      return Optional.empty();
    }
    return local.stream()
        .filter(read -> !history.unexplained.precedes(read))
        .filter(
            read -> history.untilUnexplained().isLinearizableWithout(operationsOf(List.of(read))))
        .findFirst()
        .map(RegisterRules::localRead);
  }

  private static Finding localRead(ClientCall read) {
    return Finding.of(
            Mistake.STALE_LOCAL_READ,
            ("%s answered a %s from its own copy, without hearing from any other node,"
                    + " and that copy was out of date.")
                .formatted(read.node(), read.type()))
        .withRemedy(
            "A follower lags behind, and a leader may have been replaced without knowing it. Put"
                + " reads into the log, or confirm with a majority before you reply.")
        .citing(read.messages());
  }

  /** Finds a write that its node refused for good, although the node had passed it on. */
  private Optional<Finding> findEffectiveRefusal(Case history) {
    List<ClientCall> suspects =
        history.calls.stream()
            .filter(
                call ->
                    !call.hasType("read") && Objects.requireNonNull(call.operation()).isRefused())
            .filter(call -> !history.unexplained.precedes(call))
            .filter(
                call ->
                    !call.gotRegularRefusal()
                        && (record.serverMessages().isEmpty() || routes.wasAcceptedElsewhere(call)))
            .toList();
    return culpritAmong(suspects, history)
        .map(
            call ->
                Finding.of(
                        Mistake.REFUSED_WRITE_TOOK_EFFECT,
                        ("%s refused a %s with error %s, which promises that it has no"
                                + " effect, but it took effect.")
                            .formatted(call.node(), call.type(), call.result("code")))
                    .and(
                        routes.copiesOf(call).isEmpty() ? "" : "The node had already passed it on.")
                    .withRemedy(
                        "Once a request has been passed on or logged, its outcome is unknown. Reply"
                            + " with error 0 or 13, or not at all.")
                    .citing(call.messages())
                    .citing(routes.copiesOf(call).stream().limit(2).toList()));
  }

  /** Finds a write that its node passed on more than once, to a server that applied each copy. */
  private Optional<Finding> findRepetition(Case history) {
    List<ClientCall> suspects =
        history.calls.stream()
            .filter(
                call ->
                    !call.hasType("read")
                        && !history.unexplained.precedes(call)
                        && !(call.wasAnswered() && routes.decidedAlone(call))
                        && routes.forwardsOf(call).size() > 1)
            .toList();
    return culpritAmong(suspects, history)
        .map(
            call ->
                Finding.of(
                        Mistake.APPLIED_TWICE,
                        "%s passed one %s on to %s %d times, and it took effect more than once."
                            .formatted(
                                call.node(),
                                call.type(),
                                routes.forwardsOf(call).get(0).dest(),
                                routes.forwardsOf(call).size()))
                    .withRemedy(
                        "A repeated write can undo a later one. Give each request an id and apply"
                            + " it once, or do not send it again.")
                    .citing(call.request())
                    .citing(routes.forwardsOf(call).subList(0, 2)));
  }

  /**
   * Returns a suspect whose extra effect the history needs, provided that extra effects of the
   * suspects make the whole history of the key linearizable.
   */
  private static Optional<ClientCall> culpritAmong(List<ClientCall> suspects, Case history) {
    Counterfactual checker = history.untilUnexplained();
    if (suspects.isEmpty() || !checker.isLinearizableWithExtraEffects(operationsOf(suspects))) {
      return Optional.empty();
    }
    // The latest suspects are the likeliest, so the earliest are cleared first.
    List<ClientCall> needed = new ArrayList<>(suspects);
    for (ClientCall suspect : suspects) {
      needed.remove(suspect);
      if (!checker.isLinearizableWithExtraEffects(operationsOf(needed))) {
        needed.add(suspect);
      }
    }
    return needed.stream().findFirst();
  }

  /**
   * Returns a write that was acknowledged before the unexplained call, and that the call missed.
   */
  private Optional<ClientCall> missedWrite(Anomaly anomaly, Case history) {
    ClientCall later = history.unexplained;
    Predicate<ClientCall> isEarlierWrite =
        call -> !call.hasType("read") && call.isOk() && call.precedes(later);
    boolean missedAllWrites =
        later.gotError() && later.result("code").isInteger(ErrorCode.KEY_DOES_NOT_EXIST.code());
    return anomaly.evidence().operations().stream()
        .flatMap(operation -> record.firstCallOf(operation).stream())
        .filter(isEarlierWrite)
        .findFirst()
        .or(
            () ->
                history.calls.stream()
                    .filter(call -> missedAllWrites)
                    .filter(isEarlierWrite)
                    .findFirst());
  }

  /** Finds that the node which decided a later call had never received an acknowledged write. */
  private Optional<Finding> explainMissedWrite(ClientCall write, ClientCall later) {
    String decider = routes.deciderOf(later);
    String claim =
        "%s acknowledged a %s, but a later %s that %s decided did not see it."
            .formatted(write.node(), write.type(), later.type(), decider);
    Optional<Event.Kill> kill = record.firstKill(decider, write.startNanos(), later.startNanos());
    List<TracedMessage> copies =
        record.peerMessages().stream()
            .filter(
                message ->
                    message.id() > write.request().id() && message.timeNanos() <= later.endNanos())
            .filter(
                message ->
                    RequestRoutes.contains(message, write)
                        || RequestRoutes.containsResultOf(message, write))
            .toList();
    String leader = routes.deciderOf(write);
    Set<String> holders = new TreeSet<>(List.of(leader));
    copies.stream()
        .filter(copy -> copy.arrivedNanos() <= later.endNanos())
        .forEach(copy -> holders.add(copy.dest()));
    Finding finding;
    if (kill.isPresent() && decider.equals(leader)) {
      finding =
          Finding.of(Mistake.LOST_IN_KILL, claim)
              .and("That node had been killed in between.")
              .withRemedy(Remedies.PERSIST)
              .citing(kill.get());
    } else if (!holders.contains(decider)
        && routes.decidesWrites(decider)
        && copies.stream().anyMatch(copy -> copy.src().equals(leader))) {
      boolean hadMajority = 2 * holders.size() > record.nodes().size();
      finding =
          Finding.of(Mistake.DECIDES_WITHOUT_WRITE, claim)
              .and("Only %s had received the write.".formatted(Phrases.nodeList(holders)))
              .withRemedy(
                  hadMajority
                      ? "A node that lacks a committed write must not lead. Vote only for a"
                          + " candidate whose log is at least as new as your own, and let a"
                          + " leader confirm with a majority that it still leads."
                      : "Reply to a write only when a majority of the nodes has stored it.")
              .citing(
                  copies.stream().filter(copy -> copy.dest().equals(decider)).limit(1).toList());
    } else {
      return Optional.empty();
    }
    return Optional.of(finding.citing(write.messages()).citing(later.messages()));
  }
}
