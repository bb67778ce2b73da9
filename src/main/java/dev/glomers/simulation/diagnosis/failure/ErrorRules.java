package dev.glomers.simulation.diagnosis.failure;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Event;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.TrafficRules;
import dev.glomers.simulation.diagnosis.linkv.RaftRules;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Explains why a node replied to a client's request with an error. */
record ErrorRules(RunRecord record, ClientCall call) {
  Finding explain() {
    return Finding.first(
            this::findForwardedStoreError,
            this::findWrongAbortCode,
            this::findMissingHandler,
            () -> RaftRules.explainFailedCall(call, record),
            () -> new RpcRules(record, call).find().map(found -> found.after(replied())),
            this::findRefusalOfEverything,
            this::findFailedHandler)
        .orElseGet(() -> Finding.of(Mistake.UNPROVEN, replied()).and(describeFrequency()))
        .citing(call.messages());
  }

  /**
   * Finds a store's error that the node passed on: the client's error has the same code, or quotes
   * the store's text.
   */
  private Optional<Finding> findForwardedStoreError() {
    String text = call.result("text").text();
    List<StoreCall> refused =
        record.storeCallsDuring(call).stream()
            .filter(storeCall -> storeCall.request().wasRefused())
            .filter(
                storeCall -> {
                  JsonTree error = storeCall.reply().body();
                  return error.get("code").isInteger(code())
                      || text.contains(error.get("text").text());
                })
            .toList();
    if (refused.isEmpty()) {
      return Optional.empty();
    }
    StoreCall source = refused.get(refused.size() - 1);
    // With several requests in progress, the messages do not say which of them made a call.
    boolean isCertainSource =
        record.concurrentCalls(call).isEmpty()
            || (refused.stream().allMatch(source::hasSameLocation)
                && record.concurrentCalls(call).stream()
                    .allMatch(other -> other.hasType(call.type())));
    boolean keyIsMissing =
        source.reply().body().get("code").isInteger(ErrorCode.KEY_DOES_NOT_EXIST.code());
    String remedy =
        keyIsMissing
            ? "A key does not exist until it is written. Treat that error as an empty value, and"
                + " pass create_if_not_exists with a cas."
            : "A cas fails whenever another write was quicker. Read again and repeat it."
                + (call.hasType("txn")
                    ? " To abort a transaction instead, reply with error 30."
                    : "");
    String claim =
        isCertainSource
            ? "%s That is the error with which the store refused its %s of %s."
                .formatted(replied(), source.request().type(), source.location())
            : "%s The store had just refused the node with the same error.".formatted(replied());
    return Optional.of(
        Finding.of(Mistake.FORWARDED_STORE_ERROR, claim)
            .withRemedy(remedy)
            .citing(source.messages()));
  }

  /** Finds a transaction that aborted after a conflict, but not with the code for conflicts. */
  private Optional<Finding> findWrongAbortCode() {
    if (!call.hasType("txn") || code() == ErrorCode.TXN_CONFLICT.code()) {
      return Optional.empty();
    }
    return record.storeCallsDuring(call).stream()
        .filter(StoreCall::isRefusedCas)
        .findFirst()
        .map(
            cas ->
                Finding.of(
                        Mistake.FORWARDED_STORE_ERROR,
                        "%s The store had refused its cas of %s."
                            .formatted(replied(), cas.location()))
                    .withRemedy(
                        "Repeat the transaction, or abort it with error 30, which clients accept.")
                    .citing(cas.messages()));
  }

  private Optional<Finding> findMissingHandler() {
    if (code() != ErrorCode.NOT_SUPPORTED.code()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(Mistake.REFUSES_REQUESTS, replied())
            .withRemedy("Give the node a handler for " + call.type() + "."));
  }

  /** Finds that no node accepted any request, or any request of one type. */
  private Optional<Finding> findRefusalOfEverything() {
    List<ClientCall> all =
        record.clientCalls().stream().filter(other -> other.operation() != null).toList();
    boolean refusesAllTypes = all.stream().allMatch(this::gotSameError);
    List<ClientCall> refused =
        refusesAllTypes
            ? all
            : record.clientCalls(call.type()).stream()
                .filter(other -> other.node().equals(call.node()))
                .toList();
    if (call.operation() == null
        || code() == ErrorCode.TIMEOUT.code()
        || !refused.stream().allMatch(this::gotSameError)) {
      return Optional.empty();
    }
    String claim =
        "%s %s refused all %d %s in the same way."
            .formatted(
                replied(),
                refusesAllTypes && record.nodes().size() > 1 ? "The nodes" : "It",
                refused.size(),
                refusesAllTypes ? "requests" : call.type() + " requests");
    if (!refusesAllTypes
        || record.peerMessages().isEmpty()
        || code() != ErrorCode.TEMPORARILY_UNAVAILABLE.code()) {
      return Optional.of(
          Finding.of(Mistake.REFUSES_REQUESTS, claim)
              .withRemedy(
                  call.result("text").text().contains("unmarshal string into Go value of type map")
                      ? "Reply encodes its argument itself: pass it the body, not the bytes that"
                          + " json.Marshal has returned."
                      : "Find the condition under which the handler returns that error."));
    }
    List<TracedMessage> peerMessages = record.peerMessages();
    Map<String, TracedMessage> lastOfEachType = new LinkedHashMap<>();
    peerMessages.forEach(message -> lastOfEachType.put(message.type(), message));
    return Optional.of(
        Finding.of(Mistake.REFUSES_REQUESTS, claim)
            .and("Meanwhile they exchanged only the messages that are listed below.")
            .withRemedy(
                "The nodes never reach the state in which they serve requests. If they elect a"
                    + " leader, check how votes are granted and counted.")
            .citing(lastOfEachType.values().stream().limit(4).toList())
            .withDetails(TrafficRules.countByType(peerMessages)));
  }

  /** Returns whether a call ended like ours. A call that the end of the run cut short may have. */
  private boolean gotSameError(ClientCall other) {
    return other.gotError()
        ? other.result("code").text().equals(call.result("code").text())
        : !other.wasAnswered() && !other.timedOut();
  }

  /** Finds an error by which the node's own library reports that a handler has failed. */
  private Optional<Finding> findFailedHandler() {
    boolean isBug =
        code() == ErrorCode.CRASH.code() || code() == ErrorCode.MALFORMED_REQUEST.code();
    if (!isBug || call.result("text").text().isEmpty()) {
      return Optional.empty();
    }
    List<Event.LoggedError> errors =
        record.transcript().errors().stream()
            .filter(error -> error.node().equals(call.node()))
            .filter(error -> error.timeNanos() >= call.startNanos())
            .filter(error -> error.headline().contains(call.result("text").text()))
            .limit(1)
            .toList();
    return Optional.of(
        Finding.of(Mistake.HANDLER_FAILED, replied())
            .and(describeFrequency())
            .withRemedy("Search the handler of " + call.type() + " for the source of that text.")
            .citing(errors));
  }

  private String describeFrequency() {
    List<ClientCall> sameType = record.clientCalls(call.type());
    long count = sameType.stream().filter(other -> other.gotError() && gotSameError(other)).count();
    return "%d of %d such requests received that error.".formatted(count, sameType.size());
  }

  /** Returns the error's code, or -1 if it has none. */
  private long code() {
    return call.result("code").integer().orElse(-1L);
  }

  private String replied() {
    JsonTree text = call.result("text");
    return "%s replied to %s with %s%s."
        .formatted(
            call.node(),
            call.type(),
            code() < 0 ? "an error without a code" : "error " + code(),
            text.isMissing() ? "" : ": " + Phrases.abbreviate(text.toString()));
  }
}
