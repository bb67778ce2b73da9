package dev.glomers.simulation.diagnosis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Explains a client's request that failed while a store refused the node's requests repeatedly. */
record RetryRules(RunRecord record, ClientCall call) {
  /** The fewest refusals for one key during one client request that count as a loop. */
  private static final int MIN_REFUSALS = 5;

  Optional<Finding> find() {
    return findLoop().or(this::findLostRaces);
  }

  /** Finds that the node tried to store the client's value repeatedly, and lost each race. */
  private Optional<Finding> findLostRaces() {
    List<StoreCall> attempts =
        record.storeCallsDuring(call).stream()
            .filter(
                cas ->
                    cas.request().hasType("cas") && cas.proposal().unquoted().integer().isEmpty())
            .filter(
                cas ->
                    ClientValue.writtenBy(call).stream()
                        .anyMatch(
                            value ->
                                value.isStoredAs(cas.access().key(), cas.proposal())
                                    && !value.isStoredAs(
                                        cas.access().key(), JsonTree.of(cas.access().expected()))))
            .toList();
    boolean allWereOvertaken =
        attempts.size() > 1 && attempts.stream().allMatch(RetryRules::wasOvertaken);
    boolean eachReadAgain =
        attempts.stream().map(cas -> String.valueOf(cas.access().expected())).distinct().count()
            == attempts.size();
    return allWereOvertaken && eachReadAgain
        ? Optional.of(contention(attempts, attempts.size()))
        : Optional.empty();
  }

  /** Looks at the key for which the store refused the node most often while the client waited. */
  private Optional<Finding> findLoop() {
    Map<String, List<StoreCall>> callsByLocation = new LinkedHashMap<>();
    for (StoreCall storeCall : record.storeCallsDuring(call)) {
      callsByLocation
          .computeIfAbsent(storeCall.location(), unused -> new ArrayList<>())
          .add(storeCall);
    }
    long answeredMeanwhile =
        record.concurrentCalls(call).stream().filter(ClientCall::wasAnswered).count();
    return callsByLocation.values().stream()
        // Refusals that the node's other requests can account for need not be retries for this one.
        .filter(
            calls ->
                refusals(calls).size() >= MIN_REFUSALS + answeredMeanwhile
                    && concernsCall(calls.get(0)))
        .max(Comparator.comparingInt(calls -> refusals(calls).size()))
        .flatMap(calls -> Finding.first(() -> findHopeless(calls), () -> findContention(calls)));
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

  /** Finds a request that the node repeated unchanged, and that the store refused every time. */
  private Optional<Finding> findHopeless(List<StoreCall> calls) {
    List<StoreCall> refused = refusals(calls);
    boolean hasCas = refused.stream().anyMatch(StoreCall::isRefusedCas);
    StoreCall last =
        refused.stream()
            .filter(storeCall -> storeCall.isRefusedCas() == hasCas)
            .reduce((earlier, later) -> later)
            .orElseThrow();
    // Only attempts that began after the first refusal had arrived can be retries.
    List<StoreCall> same = refused.stream().filter(other -> isSameRequest(other, last)).toList();
    long firstRefusalNanos = same.get(0).reply().arrivedNanos();
    long retries =
        same.stream().filter(other -> other.request().timeNanos() >= firstRefusalNanos).count();
    // A node that polls for a missing key, or for a lock that others take in turn, may be right.
    boolean othersSucceed =
        record.storeCalls().stream()
            .filter(other -> other.changedValue() && isSameRequest(other, last))
            .anyMatch(other -> other.reply().id() > same.get(0).reply().id());
    boolean isWaitingForKey = last.isRead() && !hasStalled();
    if (retries < MIN_REFUSALS || othersSucceed || isWaitingForKey || last.isStale()) {
      return Optional.empty();
    }
    String repeated =
        "It sent the same %s for %s %d times, and each was refused"
            .formatted(last.request().type(), last.location(), same.size());
    Finding finding =
        last.before() == null
            ? Finding.of(Mistake.HOPELESS_RETRY, repeated + " because the key does not exist.")
                .withRemedy(
                    "A key does not exist until it is written. Treat error 20 as an empty value,"
                        + " and pass create_if_not_exists with the cas.")
            : Finding.of(
                    Mistake.HOPELESS_RETRY,
                    "%s because it expects %s, but the key holds %s."
                        .formatted(
                            repeated,
                            Phrases.abbreviate(String.valueOf(last.access().expected())),
                            Phrases.abbreviate(last.valueBefore().toString())))
                .withRemedy(
                    "Read the key again before each attempt, and pass exactly the value that you"
                        + " read as from. If the key is a lock, release it on every path.");
    return Optional.of(finding.citing(call.request()).citing(last.messages()));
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

  /** Finds that most attempts to change a key lost a race: each expected a value that was real. */
  private Optional<Finding> findContention(List<StoreCall> calls) {
    List<StoreCall> attempts =
        calls.stream().filter(storeCall -> storeCall.request().hasType("cas")).toList();
    List<StoreCall> overtaken = attempts.stream().filter(RetryRules::wasOvertaken).toList();
    if (overtaken.size() < MIN_REFUSALS || 2 * overtaken.size() < attempts.size()) {
      return Optional.empty();
    }
    return Optional.of(contention(overtaken, attempts.size()));
  }

  private Finding contention(List<StoreCall> overtaken, int attempts) {
    StoreCall last = overtaken.get(overtaken.size() - 1);
    String claim =
        ("While the client waited, the store refused %d of the node's %d cas requests for %s,"
                + " because another write had changed the key first.")
            .formatted(overtaken.size(), attempts, last.location());
    return Finding.of(Mistake.CONTENTION, claim)
        .withRemedy(
            "Too many handlers compete for one key. Let one handler of a node write at a time,"
                + " combine waiting updates into one cas, or give each key one owner.")
        .citing(call.request(), Objects.requireNonNull(last.previousChange()).request())
        .citing(last.messages());
  }

  private static boolean wasOvertaken(StoreCall cas) {
    if (!cas.isRefusedCas()) {
      return false;
    }
    for (StoreCall change = cas.previousChange();
        change != null;
        change = change.previousChange()) {
      if (Objects.equals(change.before(), cas.access().expected()) || change.before() == null) {
        return change.before() != null
            || Objects.equals(change.access().expected(), cas.access().expected());
      }
    }
    return false;
  }
}
