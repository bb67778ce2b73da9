package dev.glomers.simulation.diagnosis.failure;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Numbers;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.counter.CounterStore;
import dev.glomers.simulation.diagnosis.counter.RefusedCas;
import dev.glomers.simulation.diagnosis.delivery.ClientValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Explains a client's request that failed while its node repeated a request to a store. */
record RetryRules(RunRecord record, ClientCall call) {
  /** The fewest requests for one key during one client request that count as a loop. */
  private static final int MIN_REPEATS = 5;

  Optional<Finding> find() {
    Map<String, List<StoreCall>> callsByLocation = new LinkedHashMap<>();
    for (StoreCall storeCall : record.storeCallsDuring(call)) {
      callsByLocation
          .computeIfAbsent(storeCall.location(), unused -> new ArrayList<>())
          .add(storeCall);
    }
    List<List<StoreCall>> keys =
        callsByLocation.values().stream()
            .filter(calls -> calls.size() > 1 && concernsCall(calls.get(0)))
            .sorted(Comparator.comparingInt(calls -> -refusals(calls).size()))
            .limit(3)
            .toList();
    return Finding.firstAmong(
            keys,
            calls ->
                Finding.first(
                    () -> findRepeatedSuccess(calls),
                    () -> findUnchangedRetry(calls),
                    () -> findImpossibleCas(calls),
                    () -> findContention(calls)))
        .map(finding -> finding.citing(call.request()));
  }

  /** Returns false if the client's request and the store's key name different keys. */
  private boolean concernsCall(StoreCall storeCall) {
    List<Integer> clientKey = Numbers.in(call.body().get("key").text());
    List<Integer> storeKey = Numbers.in(storeCall.access().key().toString());
    return clientKey.isEmpty() || storeKey.isEmpty() || storeKey.contains(clientKey.get(0));
  }

  private static List<StoreCall> refusals(List<StoreCall> calls) {
    return calls.stream().filter(storeCall -> storeCall.request().wasRefused()).toList();
  }

  private static List<StoreCall> casRequests(List<StoreCall> calls) {
    return calls.stream().filter(storeCall -> storeCall.request().hasType("cas")).toList();
  }

  /** Returns whether there are more refusals than the node's other requests can account for. */
  private boolean isLoop(List<StoreCall> refused) {
    return refused.size()
        >= MIN_REPEATS
            + record.concurrentCalls(call).stream()
                .filter(ClientCall::wasAnswered)
                .filter(
                    other ->
                        other.hasType(call.type()) || refused.stream().anyMatch(StoreCall::isRead))
                .count();
  }

  /** Finds loops that go on after their cas has succeeded, and may starve other nodes too. */
  private Optional<Finding> findRepeatedSuccess(List<StoreCall> calls) {
    List<StoreCall> successes =
        record.storeCalls().stream()
            .filter(other -> other.changedValue() && other.hasSameLocation(calls.get(0)))
            .filter(other -> other.reply().timeNanos() <= call.deadlineNanos())
            .filter(other -> !other.isPlainWrite() && CounterStore.increment(other) > 0)
            .toList();
    long requests =
        record.clientCalls().stream()
            .filter(
                other -> other.operation() != null && other.startNanos() <= call.deadlineNanos())
            .count();
    // A lease is renewed whether or not a client waits.
    if (successes.size() < MIN_REPEATS + requests
        || !hasStalled()
        || beganBeforeAnyRequest(calls)) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.APPLIED_TWICE,
                ("By then the store had accepted %d cas requests for %s,"
                        + " although clients had sent only %s.")
                    .formatted(
                        successes.size(),
                        calls.get(0).location(),
                        Phrases.count(requests, "request")))
            .withRemedy("Leave the retry loop when the cas succeeds, and then reply.")
            .citing(successes.get(successes.size() - 2).request())
            .citing(successes.get(successes.size() - 1).messages()));
  }

  private boolean beganBeforeAnyRequest(List<StoreCall> calls) {
    ClientCall first = record.clientCalls(call.type()).get(0);
    return record.storeCalls().stream()
        .filter(other -> other.request().id() < first.request().id() && other.before() != null)
        .anyMatch(other -> other.changedValue() && other.hasSameLocation(calls.get(0)));
  }

  /** Finds a request that the node repeated unchanged, and that the store refused every time. */
  private Optional<Finding> findUnchangedRetry(List<StoreCall> calls) {
    List<StoreCall> refused = refusals(calls);
    if (!isLoop(refused)) {
      return Optional.empty();
    }
    List<StoreCall> candidates = casRequests(refused).isEmpty() ? refused : casRequests(refused);
    StoreCall last = candidates.get(candidates.size() - 1);
    List<StoreCall> same = refused.stream().filter(other -> isSameRequest(other, last)).toList();
    StoreCall first = same.get(0);
    // Only attempts that began after the first refusal had arrived can be retries.
    long retries =
        same.stream()
            .filter(other -> other.request().timeNanos() >= first.reply().arrivedNanos())
            .count();
    // A node that polls for a missing key, or for a lock that others take in turn, may be right.
    boolean othersSucceed =
        record.storeCalls().stream()
            .filter(other -> other.changedValue() && isSameRequest(other, last))
            .anyMatch(other -> other.reply().id() > first.reply().id());
    boolean isWaitingForKey = last.isRead() && !hasStalled();
    if (retries < MIN_REPEATS || othersSucceed || isWaitingForKey || last.isStale()) {
      return Optional.empty();
    }
    Finding finding =
        Finding.of(
                Mistake.HOPELESS_RETRY,
                "It sent the same %s for %s %d times, and each was refused."
                    .formatted(last.request().type(), last.location(), same.size()))
            .citing(last.messages());
    if (last.isRead()) {
      return Optional.of(
          finding
              .and("The key does not exist.")
              .withRemedy(
                  "A key does not exist until it is written. Treat error 20 as an empty value, and"
                      + " pass create_if_not_exists with the cas."));
    }
    finding = finding.and("The cas " + RefusedCas.reason(last)).withRemedy(RefusedCas.remedy(last));
    if (isLock(last) || wasTakenOnce(last)) {
      StoreCall taken = Objects.requireNonNull(last.previousChange());
      return Optional.of(
          finding
              .and(
                  "The key works like a lock, which %s took at %s and did not release."
                      .formatted(taken.node(), Phrases.time(taken.request().timeNanos())))
              .withRemedy(
                  "Release the lock on every path, also after an error, and use the same key to"
                      + " take it, to retry and to release it.")
              .citing(taken.request()));
    }
    long rereads =
        calls.stream()
            .filter(other -> other.isRead() && other.reply().id() > first.reply().id())
            .count();
    if (last.before() == null || !valuesHeldBefore(last).contains(last.access().expected())) {
      return Optional.of(finding);
    }
    return Optional.of(
        finding.and(
            2 * rereads < retries
                ? "The node does not read the key again before each attempt."
                : "The node keeps that old value as from."));
  }

  /** Returns whether a key has returned to the value that a cas expects after it had left it. */
  private static boolean isLock(StoreCall cas) {
    for (StoreCall change = cas.previousChange();
        change != null;
        change = change.previousChange()) {
      StoreCall earlier = change.previousChange();
      if (Objects.equals(change.access().newest(), cas.access().expected())
          && earlier != null
          && isSameRequest(earlier, cas)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether nobody ever reads a key, and all requests are the one cas that succeeded once.
   */
  private boolean wasTakenOnce(StoreCall cas) {
    return cas.previousChange() != null
        && record.storeCalls().stream()
            .filter(cas::hasSameLocation)
            .allMatch(
                other ->
                    isSameRequest(other, cas)
                        && other.proposal().toString().equals(cas.proposal().toString()));
  }

  /** Returns whether the node answered no request of this type from this call on. */
  private boolean hasStalled() {
    return record.clientCalls(call.type()).stream()
        .filter(other -> other.node().equals(call.node()))
        .noneMatch(other -> other.startNanos() >= call.startNanos() && other.wasAnswered());
  }

  private static boolean isSameRequest(StoreCall first, StoreCall second) {
    return first.hasSameLocation(second)
        && first.request().hasType(second.request().type())
        && Objects.equals(first.access().expected(), second.access().expected());
  }

  /** Finds attempts that differ from each other, but all expect a value that the key never had. */
  private Optional<Finding> findImpossibleCas(List<StoreCall> calls) {
    List<StoreCall> attempts = casRequests(calls);
    if (!isLoop(attempts) || refusals(attempts).size() < attempts.size()) {
      return Optional.empty();
    }
    StoreCall last = attempts.get(attempts.size() - 1);
    Set<Json> held = valuesHeldBefore(last);
    if (attempts.stream().anyMatch(cas -> held.contains(cas.access().expected()))) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.HOPELESS_RETRY,
                ("The store refused all %d of its cas requests for %s, and none expected a value"
                        + " that the key had ever held. The last one %s")
                    .formatted(attempts.size(), last.location(), RefusedCas.reason(last)))
            .withRemedy(RefusedCas.remedy(last))
            .citing(last.messages()));
  }

  /** Returns all values that a key had until a call, and what the cas that created it expected. */
  private static Set<Json> valuesHeldBefore(StoreCall storeCall) {
    Set<Json> values = new HashSet<>();
    for (StoreCall change = storeCall.previousChange();
        change != null;
        change = change.previousChange()) {
      Optional.ofNullable(change.access().newest()).ifPresent(values::add);
      Optional.ofNullable(change.access().expected()).ifPresent(values::add);
    }
    return values;
  }

  /** Finds that the node read the key again for each attempt, but mostly lost the race for it. */
  private Optional<Finding> findContention(List<StoreCall> calls) {
    // An attempt that carries the client's value is certainly for this call, so two are enough.
    List<StoreCall> own = casRequests(calls).stream().filter(this::carriesClientValue).toList();
    boolean ownAllFailed = own.size() > 1 && refusals(own).size() == own.size();
    List<StoreCall> attempts = ownAllFailed ? own : casRequests(calls);
    // If a node answers no read at all, the attempts may all belong to its other requests.
    boolean answersNoRead =
        call.hasType("read")
            && record.clientCalls("read").stream()
                .noneMatch(read -> read.node().equals(call.node()) && read.wasAnswered());
    if (attempts.isEmpty() || answersNoRead) {
      return Optional.empty();
    }
    Set<Json> held = valuesHeldBefore(attempts.get(attempts.size() - 1));
    List<StoreCall> overtaken =
        refusals(attempts).stream()
            .filter(cas -> cas.previousChange() != null && held.contains(cas.access().expected()))
            .toList();
    long races =
        overtaken.stream().map(cas -> String.valueOf(cas.access().expected())).distinct().count();
    // Attempts to take a lock all expect the same value.
    boolean lostRaces =
        ownAllFailed
            ? races == attempts.size()
            : isLoop(overtaken)
                && 2 * overtaken.size() >= attempts.size()
                && (races >= MIN_REPEATS || isLock(overtaken.get(overtaken.size() - 1)));
    if (!lostRaces) {
      return Optional.empty();
    }
    StoreCall last = overtaken.get(overtaken.size() - 1);
    String claim =
        ("While the client waited, the store refused %d of the node's %d cas requests for %s,"
                + " because another write had changed the key first.")
            .formatted(overtaken.size(), attempts.size(), last.location());
    return Optional.of(
        Finding.of(Mistake.CONTENTION, claim)
            .withRemedy(
                "Too many handlers compete for one key. Let one handler of a node write at a time,"
                    + " combine waiting updates into one cas, or give each key one owner.")
            .citing(Objects.requireNonNull(last.previousChange()).request())
            .citing(last.messages()));
  }

  private boolean carriesClientValue(StoreCall cas) {
    Json key = cas.access().key();
    return cas.proposal().unquoted().integer().isEmpty()
        && ClientValue.writtenBy(call).stream()
            .anyMatch(
                value ->
                    value.isStoredAs(key, cas.proposal())
                        && !value.isStoredAs(key, JsonTree.of(cas.access().expected())));
  }
}
