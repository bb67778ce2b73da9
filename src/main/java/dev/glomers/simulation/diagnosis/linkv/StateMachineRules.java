package dev.glomers.simulation.diagnosis.linkv;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.workload.linkv.Counterfactual;
import dev.glomers.simulation.workload.linkv.RegisterVariant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds a mistake in how the nodes of {@code lin-kv} carry out a read, a write or a cas. A {@link
 * RegisterVariant} is named if it explains the results on all keys, and no other variant does.
 *
 * @param wrong the first call whose result a correct register does not explain
 */
record StateMachineRules(RunRecord record, ClientCall wrong) {
  /** Clients guess the value in a cas, so a correct node refuses some of this many. */
  private static final int MIN_UNCHECKED_CAS = 5;

  /** A fault of the replication can look like a variant once, but hardly this many times. */
  private static final int MIN_WRONG_RESULTS = 3;

  /**
   * Returns the mistake, if the run proves one.
   *
   * @param hasOneCopy whether a single copy of the data has decided all operations
   */
  Optional<Finding> find(boolean hasOneCopy) {
    return Finding.first(this::findUncheckedCas, () -> findVariant(hasOneCopy))
        .map(finding -> finding.citing(wrong.messages()));
  }

  Optional<Finding> findString() {
    if (!wrong.isOk() || !wrong.result("value").isString()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.GARBLED_VALUE,
                "%s returned the string %s, but clients write only integers."
                    .formatted(wrong.node(), wrong.result("value")))
            .withRemedy(
                "Look for where a write turns its value into text, for the log or for the map."
                    + " Store the number that arrived, or convert it back.")
            .citing(wrong.messages()));
  }

  /** Finds a cas that succeeded on the wrong value, in a run in which no cas fails that test. */
  private Optional<Finding> findUncheckedCas() {
    if (!wrong.hasType("cas")
        || !wrong.isOk()
        || anyGot("cas", ErrorCode.PRECONDITION_FAILED)
        || record.successfulCalls("cas").size() < MIN_UNCHECKED_CAS) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.CAS_DOES_NOT_COMPARE,
                ("A cas succeeded although the key held another value, and none of %d"
                        + " was ever refused for that reason.")
                    .formatted(record.clientCalls("cas").size()))
            .withRemedy(
                "Compare from with the key's value, and reply with error 22 if they differ. With a"
                    + " log, reply with the result of applying the entry."));
  }

  private Optional<Finding> findVariant(boolean hasOneCopy) {
    List<Counterfactual> keys = Counterfactual.ofEachKey(record.history());
    // Most variants fail on this short part of the history, which saves the search of all keys.
    Counterfactual start =
        new Counterfactual(record.history(), RequestRoutes.keyOf(wrong))
            .until(Objects.requireNonNull(wrong.operation()));
    List<RegisterVariant> variants =
        Arrays.stream(RegisterVariant.values())
            .filter(this::fitsReplies)
            .filter(start::isLinearizableAs)
            .filter(variant -> keys.stream().allMatch(key -> key.isLinearizableAs(variant)))
            .toList();
    if (variants.size() != 1
        || (!hasOneCopy
            && keys.stream().mapToInt(key -> key.countWrongResults(MIN_WRONG_RESULTS)).sum()
                < MIN_WRONG_RESULTS)) {
      return Optional.empty();
    }
    return Optional.of(describe(variants.get(0)).and("That explains every result of the run."));
  }

  /** Returns whether the run lacks the replies that a variant would never give. */
  private boolean fitsReplies(RegisterVariant variant) {
    boolean someCasSucceeded = !record.successfulCalls("cas").isEmpty();
    boolean casReportsMissingKeys = anyGot("cas", ErrorCode.KEY_DOES_NOT_EXIST);
    boolean missingKeysReadAsZero = readsZero() && !readsMissing();
    return switch (variant) {
      case CAS_NEVER_MATCHES -> !someCasSucceeded && record.clientCalls("cas").size() > 2;
      case CAS_MISSES_KEY -> !anyGot("cas", ErrorCode.PRECONDITION_FAILED);
      case CAS_COMPARES_MISSING_KEY -> !casReportsMissingKeys && readsMissing();
      case CAS_CREATES_KEY -> !casReportsMissingKeys && readsMissing() && wrong.isOk();
      case ZERO_EQUALS_MISSING ->
          missingKeysReadAsZero
              ? wrong.isOk()
              : !readsZero() && hasWrittenZero() && reportsMissingKey(wrong);
      // A write that is lost when the leader changes looks like one that a late cas has replaced.
      case CAS_IS_NOT_ATOMIC -> record.peerMessages().isEmpty();
      case WRITE_STORES_NOTHING, CAS_STORES_NOTHING, REFUSED_CAS_STORES -> true;
    };
  }

  private Finding describe(RegisterVariant variant) {
    return switch (variant) {
      case WRITE_STORES_NOTHING ->
          Finding.of(
                  Mistake.VALUE_NOT_RETURNED,
                  "Writes are acknowledged, but every key stays missing for reads and for cas.")
              .withRemedy(
                  "Check that a write reaches the map that reads use, that a new state replaces the"
                      + " old one, and that both use the same type for the key.");
      case CAS_STORES_NOTHING ->
          wrongCas(
              "A cas that succeeds leaves the old value in place.",
              "After the comparison, store the field to, wherever a write stores its value.");
      case REFUSED_CAS_STORES ->
          Finding.of(
                  Mistake.REFUSED_WRITE_TOOK_EFFECT,
                  "A cas that is refused with error 22 stores its new value all the same.")
              .withRemedy("Return after the error, and compare on every node that applies a cas.");
      case CAS_NEVER_MATCHES ->
          wrongCas(
              "No cas ever succeeds, not even when from equals the key's value.",
              "Look at the comparison: is the field from decoded, and do both sides have the same"
                  + " type, rather than a string and a number, or an int and a float?");
      case CAS_MISSES_KEY ->
          wrongCas(
              "A cas reports error 20, a missing key, for keys that exist, and never error 22.",
              "Reply with error 22 if the key holds another value than from. If you do, check how"
                  + " a cas looks its key up.");
      case CAS_COMPARES_MISSING_KEY ->
          wrongCas(
              "A cas of a missing key compares from with a default value, and never reports error"
                  + " 20.",
              "Check first whether the key exists, and reply with error 20 if it does not.");
      case CAS_CREATES_KEY ->
          wrongCas(
              "A cas of a missing key succeeds and creates the key.",
              "Reply with error 20 to a cas of a missing key. Do not pass create_if_not_exists.");
      case ZERO_EQUALS_MISSING ->
          readsZero()
              ? Finding.of(Mistake.GARBLED_VALUE, "The nodes treat a missing key as the value 0.")
                  .withRemedy(
                      "Check whether the key exists, and reply with error 20 if it does not.")
              : Finding.of(
                      Mistake.GARBLED_VALUE, "The nodes treat a key that holds 0 as a missing key.")
                  .withRemedy(
                      "Test whether the key is in the map, and not whether its value is truthy. In"
                          + " Go, omitempty drops a 0 from a message.");
      case CAS_IS_NOT_ATOMIC ->
          Finding.of(
                  Mistake.LOST_UPDATE,
                  "A cas compares and stores in two steps, and another write can take effect in"
                      + " between.")
              .withRemedy(
                  record.storeCalls().isEmpty()
                      ? "Compare and store under one lock. With a log, compare when the entry is"
                          + " applied, and not when the request arrives."
                      : "Pass a cas on to the store as a cas, and not as a read and a write.");
    };
  }

  private static Finding wrongCas(String claim, String remedy) {
    return Finding.of(Mistake.CAS_DOES_NOT_COMPARE, claim).withRemedy(remedy);
  }

  private boolean anyGot(String type, ErrorCode code) {
    return record.clientCalls(type).stream()
        .anyMatch(call -> call.gotError() && call.result("code").isInteger(code.code()));
  }

  private boolean readsZero() {
    return record.successfulCalls("read").stream()
        .anyMatch(read -> read.result("value").isInteger(0));
  }

  private boolean readsMissing() {
    return record.clientCalls("read").stream().anyMatch(StateMachineRules::reportsMissingKey);
  }

  private static boolean reportsMissingKey(ClientCall call) {
    return call.wasAnswered()
        && (call.result("code").isInteger(ErrorCode.KEY_DOES_NOT_EXIST.code())
            || call.result("value").isNull());
  }

  private boolean hasWrittenZero() {
    return record.successfulCalls("write").stream()
            .anyMatch(write -> write.body().get("value").isInteger(0))
        || record.successfulCalls("cas").stream()
            .anyMatch(cas -> cas.body().get("to").isInteger(0));
  }
}
