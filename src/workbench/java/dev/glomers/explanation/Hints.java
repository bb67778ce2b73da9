package dev.glomers.explanation;

import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.focus.ValuePath;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.network.ThreadDump.Activity;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.evidence.CommonAnomalies;
import dev.glomers.workload.evidence.ProtocolViolation;
import dev.glomers.workload.transaction.TransactionAnomalies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses the one hint of an explanation. A hint says what usually helps, and appears only if the
 * run proves its premise. A pause supplies the hint first, then a blocked thread, then a missing
 * handler, then a violation of the protocol, then a lost set-up, then a fact, and last the kind of
 * the anomaly. Many explanations have no hint, which is better than a hint about another bug.
 *
 * <p>A hint uses the terms of a language only if the run shows that the node is written in it.
 */
final class Hints {
  static final String TOO_MANY_MESSAGES =
      "Send fewer messages of the most frequent type: batch values, send the batches less often,"
          + " or use fewer paths.";
  static final String TOO_SLOW = "Use fewer hops, or wait less before each hop.";
  private static final String AFTER_PAUSE =
      "The test paused this node while the client waited. To survive a pause, a node must notice"
          + " the gap in time, and then withhold the replies whose clients may have timed out.";
  private static final String STORM =
      "Pass a value or a request on only if this node has not done so before, and start a repeating"
          + " timer only once.";
  private static final String LATE_ANSWER =
      "If the client does not need what the handler waits for, reply first, and retry in the"
          + " background. Otherwise give up before the client's timeout.";
  private static final String DIVERGED =
      "Every node must learn of every write. The result must not depend on the order in which a"
          + " node receives the writes.";

  /**
   * The facts that say that a message was never sent, for which a blocked thread can be the reason.
   */
  static final Set<Fact.Kind> SILENCE =
      Set.of(Fact.Kind.NO_COMMUNICATION, Fact.Kind.VALUE_NOT_SENT);

  private Hints() {}

  /** Returns the hint, or an empty text if there is none. */
  static String choose(
      Focus focus, ValuePath path, AnomalyKind kind, List<Fact> facts, Waits waits) {
    if (focus.isReplyDelayedByPause()) {
      return AFTER_PAUSE;
    }
    List<Fact.Kind> factKinds = facts.stream().map(Fact::kind).toList();
    List<String> hints =
        new ArrayList<>(List.of(forWaits(focus, factKinds, waits), forMissingHandler(focus)));
    if (focus.evidence() instanceof ProtocolViolation violation) {
      hints.add(new ProtocolHints(focus.run(), violation.node()).hintFor(violation));
    }
    hints.add(kind.equals(CommonAnomalies.STORM) ? STORM : "");
    hints.add(forLostSetUp(focus, path, factKinds));
    facts.stream().map(new FactHints(focus, path)::hintFor).forEach(hints::add);
    hints.add(kind.equals(CommonAnomalies.LATE_ANSWER) ? LATE_ANSWER : "");
    // Counters and transactions each declare a kind with this name.
    hints.add(kind.name().equals(TransactionAnomalies.DIVERGED.name()) ? DIVERGED : "");
    return hints.stream().filter(hint -> !hint.isEmpty()).findFirst().orElse("");
  }

  private static String forMissingHandler(Focus focus) {
    Predicate<RecordedMessage> isNotSupported = reply -> reply.isError(ErrorCode.NOT_SUPPORTED);
    List<Call> calls = focus.run().calls();
    return focus
        .failingCall()
        .filter(call -> call.reply().filter(isNotSupported).isPresent())
        .filter(
            call ->
                calls.stream().allMatch(any -> any.hasFailed() || !any.type().equals(call.type())))
        // An error that the node has only passed on is about another request than the client's.
        .filter(
            call ->
                focus.messagesDuring(call).stream()
                    .filter(call::endsAfterArrivalOf)
                    .noneMatch(isNotSupported))
        .map(call -> "Write the handler of " + call.type() + ".")
        .orElse("");
  }

  /**
   * Finds a node that has received the undelivered value after a restart, and so without set-up.
   */
  private static String forLostSetUp(Focus focus, ValuePath path, List<Fact.Kind> facts) {
    if (facts.isEmpty() || !SILENCE.containsAll(facts)) {
      return "";
    }
    for (RecordedMessage receipt : path.receipts()) {
      long startNanos = focus.run().lastStartNanos(receipt.dest(), receipt.arrivedNanos());
      Optional<Call> setUp = focus.run().setUpOf(receipt.dest());
      if (setUp.isPresent() && setUp.get().endNanos() < startNanos) {
        return "After its restart, %s got init again, but no second %s. If it takes its neighbors from there, it must store them durably."
            .formatted(receipt.dest(), setUp.get().type());
      }
    }
    return "";
  }

  private static String forWaits(Focus focus, List<Fact.Kind> facts, Waits waits) {
    // Threads also wait in correct nodes. A wait explains only why something was never sent.
    if (!focus.isReplyMissing() && !SILENCE.containsAll(facts)) {
      return "";
    }
    if (waits.hasActivity(Activity.WAITS_ON_NIL_CHANNEL)) {
      return "Create the channel with make before any goroutine uses it.";
    }
    if (waits.hasActivity(Activity.WAITS_FOR_LOCK)) {
      return "Look for a path that keeps the lock: %s, a sleep or a wait for a reply while it is held."
          .formatted(
              focus.run().hasGoSource()
                  ? "a return or continue without Unlock, a second Lock"
                  : "a second call of lock while a guard is still in scope");
    }
    if (waits.hasActivity(Activity.WAITS_TO_SEND)) {
      return "A send blocks until a %s receives. Check that one still does."
          .formatted(waits.threadNoun());
    }
    return "";
  }
}
