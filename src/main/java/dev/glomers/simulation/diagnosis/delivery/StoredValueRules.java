package dev.glomers.simulation.diagnosis.delivery;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Numbers;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Follows a client's value through a key-value store, for nodes that keep a list or a set there. A
 * store reports the true value of each key, so these rules need not guess at its state.
 */
public record StoredValueRules(RunRecord record, ValueSearch search) {
  /** Finds that an acknowledged value was erased from the store, or never got into it. */
  public Optional<Finding> findLoss(ClientValue value) {
    Optional<ClientCall> write = search.writerOf(value).filter(ClientCall::isOk);
    if (write.isEmpty()) {
      return Optional.empty();
    }
    List<StoreCall> changes =
        record.storeCalls().stream()
            .filter(call -> call.changedValue() && call.reply().id() > write.get().request().id())
            .toList();
    Set<String> holdingKeys = new HashSet<>();
    StoreCall erasure = null;
    for (StoreCall change : changes) {
      if (isListed(value, change, change.valueAfter())) {
        holdingKeys.add(change.location());
      } else if (holdingKeys.remove(change.location())
          && erasure == null
          && holdingKeys.isEmpty()) {
        erasure = change;
      }
    }
    if (erasure != null) {
      return Optional.of(erased(value, erasure));
    }
    // If peers exchange values, the store need not be where they belong.
    if (!holdingKeys.isEmpty() || search.carriersOf(value).anyMatch(record::isBetweenNodes)) {
      return Optional.empty();
    }
    return record.storeCallsDuring(write.get()).stream()
        .filter(call -> call.isRefusedCas() && isListed(value, call, call.proposal()))
        .reduce((earlier, later) -> later)
        .map(
            cas ->
                ignoredRefusal(cas, write.get())
                    .and("No write ever put " + value + " into the store."));
  }

  /** Returns whether the contents of a key are a collection that includes a value. */
  private static boolean isListed(ClientValue value, StoreCall call, JsonTree contents) {
    JsonTree tree = contents.unquoted();
    boolean isCollection =
        tree.descendants().stream().anyMatch(JsonTree::isArray)
            || Numbers.in(tree.text()).size() > 1
            || (tree.isObject()
                && value.namesKey(plainKey(call).toString())
                && !tree.get("0").isMissing());
    return isCollection && value.isStoredAs(plainKey(call), tree);
  }

  /** Returns a key's name, or only its number if that is all that varies, as in "log.9". */
  private static Json plainKey(StoreCall call) {
    List<Integer> numbers = call.keyNumbers();
    return numbers.size() == 1 ? Json.of(numbers.get(0).toString()) : call.access().key();
  }

  private Finding erased(ClientValue value, StoreCall erasure) {
    StoreCall overwritten = Objects.requireNonNull(erasure.previousChange());
    if (erasure.valueAfter().integer().isPresent()) {
      return Finding.of(
              Mistake.STORE_KEY_COLLISION,
              "%s replaced the list at %s, which held %s, with the number %s."
                  .formatted(erasure.node(), erasure.location(), value, erasure.valueAfter()))
          .withRemedy("Keep a list, and a counter or a committed offset, under different keys.")
          .citing(overwritten.request(), erasure.request());
    }
    List<StoreCall> reads =
        record.storeCalls().stream()
            .filter(
                call ->
                    call.isRead()
                        && call.node().equals(erasure.node())
                        && call.hasSameLocation(erasure))
            .filter(call -> call.reply().arrivedNanos() <= erasure.request().timeNanos())
            .toList();
    // The write was built on an earlier read if it extends what that read returned.
    String written = erasure.valueAfter().toString();
    boolean extendsAnOldRead =
        reads.stream()
            .filter(read -> !isListed(value, read, read.result()))
            .anyMatch(
                read -> Numbers.in(written).containsAll(Numbers.in(read.result().toString())));
    boolean neverGrows = alwaysErases(erasure);
    if (erasure.isPlainWrite() && extendsAnOldRead && !neverGrows) {
      return lostUpdate(erasure, overwritten).and("That erased " + value + ".");
    }
    Optional<StoreCall> refused =
        record.storeCalls().stream()
            .filter(
                call ->
                    call.isRefusedCas()
                        && call.node().equals(erasure.node())
                        && call.hasSameLocation(erasure))
            .filter(
                call ->
                    call.reply().id() < erasure.request().id()
                        && call.proposal().toString().equals(erasure.proposal().toString()))
            .findFirst();
    Finding finding =
        Finding.of(
                Mistake.OVERWRITES_NEWER_VALUE,
                "%s replaced the list at %s with one that lacks %s, which had been acknowledged."
                    .formatted(erasure.node(), erasure.location(), value))
            .withRemedy("Build the new contents from all that the store holds. " + Remedies.DECODE)
            .citing(overwritten.request(), erasure.request());
    if (refused.isEmpty() || neverGrows) {
      return finding;
    }
    return finding
        .and("It had repeated a refused cas with a new from, but with the same to.")
        .withRemedy(
            "After a refused cas, compute the new contents again from the value that you read.")
        .citing(refused.get().request());
  }

  /** Returns whether no change of a key ever made its contents longer than the first did. */
  private boolean alwaysErases(StoreCall erasure) {
    List<Integer> sizes =
        record.storeCalls().stream()
            .filter(call -> call.changedValue() && call.hasSameLocation(erasure))
            .map(call -> Numbers.in(call.valueAfter().toString()).size())
            .toList();
    return sizes.size() > 2 && sizes.stream().allMatch(size -> size <= sizes.get(0));
  }

  /** Finds that a read lacks a value because the store answered from an outdated copy. */
  public Optional<Finding> findStaleRead(ClientValue value, ClientCall read) {
    List<StoreCall> holding =
        record.storeCallsDuring(read).stream()
            .filter(call -> call.isRead() && holds(call, call.valueAfter(), value))
            .toList();
    boolean allAreStale = holding.stream().noneMatch(call -> holds(call, call.result(), value));
    return holding.stream()
        .filter(call -> allAreStale && call.previousChange() != null)
        .findFirst()
        .map(StoredValueRules::staleRead);
  }

  /**
   * Returns whether the contents of a key include a value. A key with a made-up name counts if the
   * request that wrote the value also wrote that key.
   */
  private boolean holds(StoreCall call, JsonTree contents, ClientValue value) {
    StoreCall change = call.previousChange();
    boolean wasWrittenForValue =
        change != null
            && search
                .writerOf(value)
                .filter(
                    write -> write.node().equals(change.node()) && write.spans(change.request()))
                .isPresent();
    return value.isStoredAs(plainKey(call), contents)
        || (wasWrittenForValue
            && contents.elements().stream().anyMatch(element -> element.isInteger(value.value())));
  }

  /** Finds a node that keeps its data in a store, but answered a read without asking that store. */
  public Optional<Finding> findAnswerFromMemory(ClientValue value, ClientCall read) {
    boolean askedNobody =
        record.peerMessages().isEmpty()
            && record.messagesDuring(read).stream()
                .noneMatch(message -> message.src().equals(read.node()) && message.isToStore());
    return search
        .writerOf(value)
        .filter(write -> askedNobody && write.isOk() && write.precedes(read))
        .flatMap(
            write ->
                record.storeCallsDuring(write).stream()
                    .filter(
                        call ->
                            call.changedValue()
                                && !call.valueAfter().integer().isPresent()
                                && Numbers.in(call.valueAfter().toString()).contains(value.value()))
                    .findFirst())
        .map(
            stored ->
                Finding.of(
                        Mistake.STALE_LOCAL_READ,
                        ("%s had stored %s, but %s later answered a %s from its own"
                                + " memory, without asking the store.")
                            .formatted(stored.node(), value, read.node(), read.type()))
                    .withRemedy(
                        "A cached copy goes out of date whenever another handler or node writes."
                            + " Read the store for each request.")
                    .citing(stored.request())
                    .citing(read.messages()));
  }

  /** Finds that a reply lacks a value which the store had just given to the node. */
  public Optional<Finding> findUnusedRead(ClientValue value, ClientCall read) {
    boolean isAlone = record.concurrentCalls(read).isEmpty();
    return record.storeCallsDuring(read).stream()
        .filter(call -> isAlone && call.isRead() && isListed(value, call, call.result()))
        .findFirst()
        .map(
            call ->
                Finding.of(
                        Mistake.VALUE_NOT_RETURNED,
                        "%s read %s from the store, but its reply to the client lacks that value."
                            .formatted(read.node(), value))
                    .withRemedy(
                        "Check how the node finds a key in what it reads. " + Remedies.DECODE)
                    .citing(read.messages())
                    .citing(call.reply()));
  }

  public static Finding lostUpdate(StoreCall write, StoreCall overwritten) {
    return Finding.of(
            Mistake.LOST_UPDATE,
            ("%s read %s and then wrote it without cas, and so replaced a write of %s"
                    + " that it had not seen.")
                .formatted(
                    write.node(),
                    write.location(),
                    overwritten.node().equals(write.node())
                        ? "another of its handlers"
                        : overwritten.node()))
        .withRemedy(Remedies.USE_CAS)
        .citing(overwritten.request(), write.request());
  }

  public static Finding ignoredRefusal(StoreCall cas, ClientCall call) {
    return Finding.of(
            Mistake.IGNORES_REFUSED_CAS,
            ("%s refused the cas that %s sent for %s, and the node acknowledged the"
                    + " request all the same.")
                .formatted(
                    cas.store(), cas.node(), call.hasType("add") ? "an add" : "a " + call.type()))
        .withRemedy(Remedies.REPEAT_CAS)
        .citing(call.messages())
        .citing(cas.messages());
  }

  public static Finding staleRead(StoreCall stale) {
    StoreCall missed = Objects.requireNonNull(stale.previousChange());
    JsonTree result = stale.result();
    String claim =
        "%s trusted a stale reply: the store %s that %s was %s, but %s had set it to %s at %s."
            .formatted(
                stale.node(),
                stale.isRead() ? "said" : "confirmed",
                stale.location(),
                result.isMissing() ? "missing" : Phrases.abbreviate(result.toString()),
                missed.node(),
                Phrases.abbreviate(missed.valueAfter().toString()),
                Phrases.time(missed.reply().timeNanos()));
    String remedy =
        stale.store().equals("seq-kv")
            ? Remedies.FRESH_READ
            : "lww-kv may lose writes and serve old values. Repeat the read, or use another store.";
    return Finding.of(Mistake.STALE_STORE_READ, claim)
        .withRemedy(remedy)
        .citing(missed.request())
        .citing(stale.messages());
  }
}
