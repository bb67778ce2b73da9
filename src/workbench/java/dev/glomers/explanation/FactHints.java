package dev.glomers.explanation;

import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.focus.ValuePath;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.workload.Gravity;
import java.util.List;
import java.util.Optional;

/**
 * The hints that follow from facts. A fact is true, but it need not be the reason for the anomaly:
 * correct nodes also lose messages and receive retries. Each hint is about one mistake, and appears
 * only if that mistake can cause the anomaly's {@link Symptom}, and if the fact's messages show
 * what the hint presumes.
 */
final class FactHints {
  private static final String RETRY =
      "A message can be lost at any time. Use a timeout, and retry until the receiver"
          + " acknowledges.";

  /** The ways in which an anomaly of any workload shows to the clients. */
  private enum Symptom {
    /** A call got an error, a late reply or no reply. */
    FAILED_CALL,

    /** Data is still missing after the nodes have had time to converge. */
    LOSS,

    /** A reply lacks a value that it had to have at once, so a later delivery would not help. */
    OMISSION,

    /** Two calls got the same result, which had to be unique. */
    COLLISION,

    /** The anomaly is of any other sort, such as a wrong number or a malformed reply. */
    OTHER
  }

  private final Focus focus;
  private final Symptom symptom;

  FactHints(Focus focus, ValuePath path) {
    this.focus = focus;
    symptom = symptomOf(focus, path);
  }

  private static Symptom symptomOf(Focus focus, ValuePath path) {
    if (focus.gravity() == Gravity.MISSING_DATA) {
      return Symptom.LOSS;
    }
    if (!focus.collidingCalls().isEmpty()) {
      return Symptom.COLLISION;
    }
    if (focus.evidence().subjectValue().isPresent() && path.target().isPresent()) {
      return Symptom.OMISSION;
    }
    if (focus.isReplyMissing() || focus.failingCall().filter(Call::hasFailed).isPresent()) {
      return Symptom.FAILED_CALL;
    }
    return Symptom.OTHER;
  }

  /** Returns the hint of the first fact that bears on the anomaly. */
  Optional<String> choose(List<Fact> facts) {
    return facts.stream().flatMap(fact -> hintFor(fact).stream()).findFirst();
  }

  private Optional<String> hintFor(Fact fact) {
    return switch (fact.kind()) {
      case LOGGED_ERROR ->
          when(
              shows(Symptom.FAILED_CALL, Symptom.LOSS),
              "An uncaught error ends the handler or the loop in which it occurs, so fix it first.");
      case MISADDRESSED_REPLY ->
          when(
              focus.isReplyMissing(),
              "A reply goes to the request's src, and has the request's msg_id as its in_reply_to.");
      case HUGE_NUMBER ->
          when(
              shows(Symptom.COLLISION) && focus.run().hasGoSource(),
              "The Reply of Maelstrom's Go library rounds such numbers. Send a string.");
      case FLOOD ->
          when(
              shows(Symptom.FAILED_CALL, Symptom.LOSS) || !focus.gravity().isAboutData(),
              "Look for a message that is forwarded or retried without end.");
      case KILLED ->
          Optional.of("A kill erases a node's memory. Store data durably before you reply.");
      case RECEIVER_KILLED ->
          Optional.of(
              "A killed node loses its memory, and misses messages. After its restart, it must"
                  + " catch up from its peers.");
      case NO_COMMUNICATION ->
          shows(Symptom.COLLISION)
              ? Optional.of(
                  "Each node chose this value alone. The nodes must either coordinate, or choose"
                      + " from sets of values that cannot overlap.")
              : when(
                  shows(Symptom.LOSS, Symptom.OMISSION),
                  "Nodes share no memory, so they must pass data to each other or through a store.");
      case REFUSED_REPEATEDLY ->
          when(
              isCasConflict(cited(fact)),
              "A retry needs a fresh read, and can still starve if many handlers compete for one"
                  + " key.");

      case OVERWRITE ->
          Optional.of(
              "A plain write replaces whatever was stored in the meantime. Use cas, and start again"
                  + " when it fails.");
      case STALE_REPLY -> Optional.of(forStaleReply(cited(fact).src()));
      case ERROR_PASSED_ON -> forErrorPassedOn(cited(fact));
      case BACKLOG ->
          when(
              shows(Symptom.LOSS),
              "The nodes must catch up before the final reads. Send a peer all that it lacks at"
                  + " once, and keep the pauses between retries short: at most about 5 s, and"
                  + " less if a value needs several hops.");
      case VALUE_DROPPED -> when(shows(Symptom.LOSS), RETRY);
      case DROPPED_FOR_GOOD ->
          shows(Symptom.FAILED_CALL)
              ? Optional.of(
                  "A message can be lost at any time. Use a timeout, and retry. If the client does not"
                      + " need the answer, reply first, and retry in the background.")
              : when(shows(Symptom.LOSS), RETRY);
      case VALUE_NOT_SENT ->
          when(shows(Symptom.LOSS), "Look at how the nodes decide what to send, and to whom.");
      case VALUE_RECEIVED ->
          when(
              shows(Symptom.LOSS, Symptom.OMISSION),
              "Look at what the node does with the value after it arrives, and at how it builds the"
                  + " reply.");
      case THROWN_EXCEPTION, UNANSWERED, VALUE_LATE, TRAFFIC -> Optional.empty();
    };
  }

  private static String forStaleReply(String store) {
    return store.equals("seq-kv")
        ? "seq-kv may answer from the past. Write a unique value before a read that must be recent."
        : store + " may answer from the past. Use lin-kv for a read that must be recent.";
  }

  private static Optional<String> forErrorPassedOn(RecordedMessage error) {
    if (error.access().isPresent() && error.isError(ErrorCode.KEY_DOES_NOT_EXIST)) {
      return Optional.of(
          error.access().get().newest() == null
              ? "A key does not exist until it is written. Treat that error as an empty value."
              : "The key exists, but this store may answer from a time before it was written."
                  + " Handle error 20 like any other stale read.");
    }
    return when(
        isCasConflict(error), "A refused cas is normal. Read again and retry instead of failing.");
  }

  private static Optional<String> when(boolean applies, String hint) {
    return applies ? Optional.of(hint) : Optional.empty();
  }

  private boolean shows(Symptom... symptoms) {
    return List.of(symptoms).contains(symptom);
  }

  /** Returns the first message that a fact speaks of. */
  private RecordedMessage cited(Fact fact) {
    return focus.run().message(fact.messageIds().get(0)).orElseThrow();
  }

  private static boolean isCasConflict(RecordedMessage reply) {
    return reply.access().isPresent() && reply.isError(ErrorCode.PRECONDITION_FAILED);
  }
}
