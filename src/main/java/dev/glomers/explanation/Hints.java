package dev.glomers.explanation;

import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.network.ThreadDump.Activity;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.Gravity;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the one hint of an explanation. A hint says what usually helps; the run does not prove
 * it. A blocked thread supplies the hint first, then a missing handler, then a violation of the
 * protocol, then a fact, and last the kind of the anomaly.
 */
final class Hints {
  static final String TOO_MANY_MESSAGES =
      "Send many values in one message, and send each value along fewer paths.";
  static final String TOO_SLOW = "Use fewer hops, or wait less before each hop.";

  private static final String LOCAL_STATE =
      "No fact points to a message, so look at how the nodes update and read their own state.";

  private Hints() {}

  /** Returns the hint, or an empty text if there is none. */
  static String choose(Focus focus, AnomalyKind kind, List<Fact> facts, Waits waits) {
    return forWaits(waits)
        .or(() -> forMissingHandler(focus))
        .or(() -> ProtocolHints.forEvidence(focus.evidence(), focus.run()))
        .or(() -> kind.hint().filter(unused -> kind.gravity() == Gravity.BROKEN_PROTOCOL))
        .or(() -> facts.stream().flatMap(fact -> fact.kind().hint().stream()).findFirst())
        .or(kind::hint)
        .orElse(kind.gravity().isAboutData() ? LOCAL_STATE : "");
  }

  private static Optional<String> forMissingHandler(Focus focus) {
    return focus
        .failingCall()
        .filter(call -> call.reply().filter(Hints::saysNotSupported).isPresent())
        .map(call -> "Write the handler of " + call.type() + ".");
  }

  private static boolean saysNotSupported(RecordedMessage reply) {
    return reply.isError() && reply.body().get("code").isInteger(ErrorCode.NOT_SUPPORTED.code());
  }

  private static Optional<String> forWaits(Waits waits) {
    if (waits.hasActivity(Activity.WAITS_ON_NIL_CHANNEL)) {
      return Optional.of("Create the channel with make before any goroutine uses it.");
    }
    if (waits.hasActivity(Activity.WAITS_FOR_LOCK)) {
      return Optional.of(
          "Look for a path that keeps the lock: %s, or a wait for a reply while it is held."
              .formatted(
                  waits.isGo()
                      ? "a return or continue without Unlock, a second Lock"
                      : "a second call of lock while a guard is still in scope"));
    }
    if (waits.hasActivity(Activity.WAITS_TO_SEND)) {
      return Optional.of(
          "A send blocks until a %s receives. Check that one still does."
              .formatted(waits.threadNoun()));
    }
    return Optional.empty();
  }
}
