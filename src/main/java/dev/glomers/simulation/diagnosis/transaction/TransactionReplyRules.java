package dev.glomers.simulation.diagnosis.transaction;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.RunRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Explains a {@code txn_ok} whose steps do not mirror those of its request. One reply shows how the
 * steps differ, and the other replies of the run show when they do.
 */
public final class TransactionReplyRules {
  /** The fewest replies from which the rules conclude that something happens always or never. */
  private static final int MIN_REPLIES = 3;

  /** The requested and the returned steps of one call. */
  private record Reply(ClientCall call, List<TransactionStep> asked, List<TransactionStep> got) {
    static Reply of(ClientCall call) {
      return new Reply(call, TransactionStep.requestedBy(call), TransactionStep.returnedBy(call));
    }

    boolean isRight() {
      return mirrors(got, asked);
    }

    /** Returns whether the reply has exactly those requested steps that match a condition. */
    boolean hasOnly(Predicate<TransactionStep> condition) {
      return mirrors(got, asked.stream().filter(condition).toList());
    }

    /** Returns the requested steps that the reply lacks, in whichever order it has the others. */
    List<TransactionStep> missing() {
      List<TransactionStep> missing = new ArrayList<>(asked);
      for (TransactionStep step : got) {
        missing.stream().filter(step::repeats).findFirst().ifPresent(missing::remove);
      }
      return missing;
    }

    /** Returns the returned steps that repeat no requested step. */
    List<TransactionStep> foreign() {
      return got.stream().filter(step -> asked.stream().noneMatch(step::repeats)).toList();
    }
  }

  private final RunRecord record;
  private final Reply first;
  private final List<Reply> replies;

  private TransactionReplyRules(ClientCall call, RunRecord record) {
    this.record = record;
    this.first = Reply.of(call);
    this.replies =
        record.clientCalls("txn").stream()
            .filter(TransactionReplyRules::hasTxnOk)
            .map(Reply::of)
            .toList();
  }

  /** Explains the first call with a malformed reply, if the defect lies in the reply's steps. */
  public static Optional<Finding> explain(ClientCall call, RunRecord record) {
    if (!call.hasType("txn") || !hasTxnOk(call) || call.result("txn").isMissing()) {
      return Optional.empty();
    }
    TransactionReplyRules rules = new TransactionReplyRules(call, record);
    return Finding.first(rules::findWrongEncoding, rules::findWrongSteps, rules::findWrongResult)
        .map(finding -> finding.citing(call.messages()));
  }

  private static boolean hasTxnOk(ClientCall call) {
    return call.request().reply().filter(reply -> reply.hasType("txn_ok")).isPresent();
  }

  private static boolean mirrors(List<TransactionStep> got, List<TransactionStep> asked) {
    return got.size() == asked.size()
        && IntStream.range(0, got.size()).allMatch(i -> got.get(i).repeats(asked.get(i)));
  }

  private Optional<Finding> findWrongEncoding() {
    JsonTree txn = first.call.result("txn");
    if (txn.isString()) {
      return found(
          "has a string in txn, instead of an array.",
          "Put the steps themselves into the body, and encode the message only once. Go encodes a"
              + " []byte as base64.");
    }
    if (txn.isObject() || txn.get(0).isObject()) {
      return found(
          "encodes its steps as objects, instead of arrays.",
          "Turn each step back into an array such as [\"r\", 1, 3]. In Go, build a []any or give"
              + " the struct a MarshalJSON with a value receiver.");
    }
    if (txn.get(0).isString() || txn.get(0).integer().isPresent()) {
      return found(
          "has plain values in txn, instead of one array for each step.",
          "Add each step to the result as one element, such as [\"r\", 1, 3], and do not spread"
              + " it.");
    }
    if (txn.get(0).get(0).isArray()) {
      return found("nests its steps one array too deeply.", "txn is a plain list of the steps.");
    }
    return Optional.empty();
  }

  private Optional<Finding> findWrongSteps() {
    if (first.isRight()) {
      return Optional.empty();
    }
    if (always(reply -> reply.got.isEmpty())) {
      return found(
          "has no steps, and neither has any other reply.",
          "Check that the request's steps are decoded (in Go: an exported field), and that the list"
              + " which collects the results is the one that you send, after the last step.");
    }
    return Finding.first(
        this::findPlaceholders,
        this::findChangedStep,
        this::findFixedSelection,
        this::findStepsOfAnotherCall,
        this::findMiscountedSteps);
  }

  private Optional<Finding> findPlaceholders() {
    long empty = first.got.stream().filter(step -> step.name().isEmpty()).count();
    if (empty == 0
        || first.got.stream().anyMatch(step -> step.json().get(0).integer().isPresent())) {
      return Optional.empty();
    }
    if (first.missing().isEmpty()) {
      return found(
          "has %s in addition to the requested steps."
              .formatted(Phrases.count(empty, "empty step")),
          "The result is created with a length and then appended to. In Go, use make([]T, 0, n).");
    }
    return found(
        "has an empty step in place of %s.".formatted(first.missing().get(0)),
        "The code for this kind of step must put the step into the result, also for a missing"
            + " key.");
  }

  /** Finds a reply that has all steps in their places, but has changed a part of one. */
  private Optional<Finding> findChangedStep() {
    if (first.got.size() != first.asked.size() || first.foreign().isEmpty()) {
      return Optional.empty();
    }
    TransactionStep got = first.foreign().get(0);
    TransactionStep asked = first.asked.get(first.got.indexOf(got));
    String claim = "has %s in place of %s: ".formatted(got, asked);
    if (got.key() != asked.key()) {
      return got.json().get(1).text().equals(asked.json().get(1).text())
          ? found(claim + "the key has become a string.", "Return the key as it arrived.")
          : Optional.empty();
    }
    if (!got.name().equals(asked.name())) {
      return found(claim + "the step has another name.", "Return the name as it arrived.");
    }
    return found(
        claim + "the value of a write has changed.",
        "Only a read is filled in. Return a write or an append exactly as it arrived, with its own"
            + " number, and not with the key's contents or null.");
  }

  /** Finds that all replies keep the same selection of their steps, or the same wrong order. */
  private Optional<Finding> findFixedSelection() {
    if (always(reply -> reply.hasOnly(TransactionStep::isRead))) {
      return found(
          "lacks the writes: every reply has only the reads.",
          "Put the writes into the result too, unchanged and in their places.");
    }
    if (always(reply -> reply.hasOnly(step -> !step.isRead()))) {
      return found(
          "lacks the reads: every reply has only the writes.",
          "Put each read into the result, with null if its key is missing.");
    }
    if (always(reply -> mirrors(reply.got, reply.asked.subList(0, 1)))) {
      return found(
          "ends after the first step, and so does every other reply.",
          "The node replies too early. Look for a return or a reply inside the loop over the steps,"
              + " or for later steps that run asynchronously and are not awaited.");
    }
    if (always(reply -> mirrors(reply.got, lastSteps(reply.asked, 1)))) {
      return found(
          "has only the last step, and so has every other reply.",
          "Create the result before the loop over the steps, and add each step to it.");
    }
    if (always(reply -> reply.got.size() == reply.asked.size() && reply.missing().isEmpty())) {
      return found(
          "has the right steps in another order.",
          "Keep each step in its place. Do not group the steps by kind or key, or collect them"
              + " from a map or from tasks that run in parallel.");
    }
    boolean omitsEmptyReads =
        always(
            reply ->
                reply.got.size() + reply.missing().size() == reply.asked.size()
                    && reply.missing().stream().allMatch(TransactionStep::isRead)
                    && reply.got.stream().noneMatch(step -> step.value().isNull()));
    return omitsEmptyReads
        ? found(
            "lacks the read %s. Replies lack only reads, and none has a read with the result null."
                .formatted(first.missing().get(0)),
            "A read of a missing key belongs in the result too, with null as its value.")
        : Optional.empty();
  }

  private static List<TransactionStep> lastSteps(List<TransactionStep> steps, int count) {
    return steps.subList(steps.size() - count, steps.size());
  }

  private Optional<Finding> findStepsOfAnotherCall() {
    List<TransactionStep> foreign = first.foreign();
    List<TransactionStep> others =
        record.clientCalls("txn").stream()
            .filter(other -> other.request().id() < first.call.reply().id())
            .flatMap(other -> TransactionStep.requestedBy(other).stream())
            .toList();
    if (foreign.isEmpty()
        || !foreign.stream().allMatch(step -> others.stream().anyMatch(step::repeats))) {
      return Optional.empty();
    }
    return found(
        "contains %s, which is a step of another transaction.".formatted(foreign.get(0)),
        "Look for a variable that the handlers share for the request or the result, or for a"
            + " result that is matched with the wrong request.");
  }

  /** Describes steps that are left out or repeated, and whether only concurrency provokes that. */
  private Optional<Finding> findMiscountedSteps() {
    List<Reply> wrong =
        replies.stream().filter(reply -> !reply.isRight() && reply.foreign().isEmpty()).toList();
    if (!first.foreign().isEmpty()) {
      return Optional.empty();
    }
    List<TransactionStep> omitted =
        wrong.stream().flatMap(reply -> reply.missing().stream()).toList();
    long repeating =
        wrong.stream()
            .filter(reply -> reply.got.size() + reply.missing().size() > reply.asked.size())
            .count();
    if (omitted.isEmpty() && repeating == 0) {
      return Optional.empty();
    }
    List<String> defects = new ArrayList<>();
    List<String> remedies = new ArrayList<>();
    if (repeating > 0) {
      defects.add("repeat steps");
      remedies.add(
          wrong.size() == replies.size()
              ? "Add each step to the result once, and start from an empty list."
              : "If a transaction is retried after a conflict, start its result again from empty.");
    }
    if (!omitted.isEmpty()) {
      boolean onlyWrites = omitted.stream().noneMatch(TransactionStep::isRead);
      defects.add(onlyWrites ? "leave out writes" : "leave out steps");
      remedies.add(
          "Look for a path that skips %s or ends the loop: the result needs every step."
              .formatted(onlyWrites ? "a write" : "a step"));
    }
    boolean needsConcurrency =
        replies.size() - wrong.size() >= MIN_REPLIES
            && wrong.stream()
                .limit(50)
                .allMatch(reply -> !record.concurrentCalls(reply.call).isEmpty());
    return found(
            "does not have each requested step once. %d of %d replies %s."
                .formatted(wrong.size(), replies.size(), String.join(" or ", defects)),
            String.join(" ", remedies))
        .map(
            finding ->
                finding.and(
                    needsConcurrency ? "Those transactions ran at the same time as others." : ""));
  }

  private Optional<Finding> findWrongResult() {
    if (!first.isRight()) {
      return Optional.empty();
    }
    boolean usesLists =
        replies.stream()
            .flatMap(reply -> reply.asked.stream())
            .anyMatch(step -> step.name().equals("append"));
    for (TransactionStep step : first.got) {
      int size = step.json().elements().size();
      if (size != 3) {
        return found(
            "has the step %s, with %d elements instead of 3.".formatted(step, size),
            "The result of a read replaces the third element, and is null for a missing key.");
      }
      JsonTree value = step.value();
      boolean isLegal =
          usesLists
              ? value.isArray() && value.elements().stream().allMatch(e -> e.integer().isPresent())
              : value.integer().isPresent();
      if (step.isRead() && !value.isNull() && !isLegal) {
        return found(
            "has the read %s, whose result is not %s."
                .formatted(step, usesLists ? "a flat list of numbers" : "a number"),
            "Look at how a value is stored and read back: return what the clients wrote, without a"
                + " wrapper and not as text, and null for a missing key.");
      }
    }
    return Optional.empty();
  }

  private boolean always(Predicate<Reply> condition) {
    return replies.size() >= MIN_REPLIES && replies.stream().allMatch(condition);
  }

  private Optional<Finding> found(String predicate, String remedy) {
    return Optional.of(
        Finding.of(Mistake.BREAKS_PROTOCOL, first.call.node() + "'s reply to txn " + predicate)
            .withRemedy(remedy));
  }
}
