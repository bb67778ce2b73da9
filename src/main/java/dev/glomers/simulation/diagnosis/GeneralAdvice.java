package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.Evidence;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What each kind of anomaly means and which mistake usually causes it. The diagnosis falls back on
 * this advice when the run's messages reveal nothing more specific.
 */
final class GeneralAdvice {
  private record Advice(String meaning, String remedy) {}

  /**
   * The kinds whose evidence names a line of the node's code, and has the remedy as its details.
   */
  private static final Set<String> SELF_EXPLAINING_KINDS = Set.of("blocked", "not-a-reply");

  private static final Advice POLL_SKIPPED =
      new Advice(
          "A poll skipped a message of the log.",
          "A poll must begin at the requested offset, not after it, and stop before a message that"
              + " the node does not have yet.");

  private static final Advice WRITE_LOST =
      new Advice(
          "An acknowledged write is gone.",
          "Does the write reach all nodes, and can an older state replace it?");

  private static final Advice VALUE_INVENTED =
      new Advice(
          "A read returned a value that nobody wrote to that key.",
          "Are keys, or offsets and values, mixed up?");

  private static final Advice ZERO_FOR_MISSING_KEY =
      new Advice(
          "A node returned 0 for a key, but nobody had written 0.",
          "Return null for a key that has no value.");

  private static final Advice DUPLICATE_IN_READ =
      new Advice(
          "A read returned the same value twice.",
          "A value may reach a node more than once: keep the values in a set, and check and add"
              + " under one lock.");

  private static final Advice DUPLICATE_IN_LOG =
      new Advice(
          "One message of a log was shown at two offsets.",
          "Do send and poll count offsets in the same way, on every node? Is a repeated message"
              + " appended again?");

  private static final Advice NOT_SERIALIZABLE =
      new Advice(
          "No order of the transactions explains what they read.",
          "Can a transaction run on a state that lacks a transaction which has already committed?");

  private GeneralAdvice() {}

  /** Returns the advice for an anomaly, or only its description if there is no advice. */
  static Cause explain(Anomaly anomaly) {
    Evidence evidence = anomaly.evidence();
    if (evidence instanceof ProtocolViolation violation) {
      return ProtocolAdvice.explain(violation);
    }
    if (SELF_EXPLAINING_KINDS.contains(anomaly.kind())) {
      String remedy = String.join(" ", evidence.details());
      return new Cause(anomaly.kind(), evidence.summary(), remedy, List.of());
    }
    List<String> allLines =
        Stream.concat(Stream.of(evidence.summary()), evidence.details().stream()).toList();
    return adviceFor(anomaly.kind(), evidence)
        .map(advice -> new Cause(anomaly.kind(), advice.meaning(), advice.remedy(), allLines))
        .orElseGet(() -> new Cause(anomaly.kind(), evidence.summary(), "", evidence.details()));
  }

  private static Optional<Advice> adviceFor(String kind, Evidence evidence) {
    // Several workloads share the kinds below, which mean something different in each.
    return switch (kind) {
      case "duplicate" -> {
        if (involvesLog(evidence)) {
          yield Optional.of(DUPLICATE_IN_LOG);
        }
        yield involves(evidence, "read") ? Optional.of(DUPLICATE_IN_READ) : Optional.empty();
      }
      case "lost-write" -> Optional.of(involvesLog(evidence) ? POLL_SKIPPED : WRITE_LOST);
      case "never-written" -> {
        boolean isZero = evidence.subjectValue().equals(OptionalLong.of(0));
        yield Optional.of(isZero ? ZERO_FOR_MISSING_KEY : VALUE_INVENTED);
      }
      default -> adviceFor(kind);
    };
  }

  private static boolean involvesLog(Evidence evidence) {
    return involves(evidence, "send") || involves(evidence, "poll");
  }

  private static boolean involves(Evidence evidence, String operationName) {
    return evidence.operations().stream()
        .anyMatch(operation -> operation.name().equals(operationName));
  }

  private static Optional<Advice> adviceFor(String kind) {
    return switch (kind) {
      case "wrong-echo" ->
          advice(
              "A node did not send back what it was sent.",
              "Copy echo from the request into the reply, unchanged.");
      case "duplicate-elements" ->
          advice("A list has an element twice.", "Is a repeated message applied again?");
      case "phantom" ->
          advice(
              "A read returned a value that no client had added.",
              "Are values kept as they came, not as strings or fractions? Does a list begin with"
                  + " zeros?");
      case "refused", "G1a", "dirty-update" ->
          advice(
              "A node refused a write with an error, and yet the write took effect.",
              "Change nothing until the write is sure to succeed.");
      case "never-added" ->
          advice("A read shows a sum that the adds cannot give.", "Is an add counted twice?");
      case "never-sent" -> Optional.of(VALUE_INVENTED);
      case "poll-skip", "int-poll-skip" -> Optional.of(POLL_SKIPPED);
      case "nonmonotonic-poll" ->
          advice(
              "A poll returned messages from before the requested offset.",
              "Begin at that offset, and show each message with the offset that its send was"
                  + " given.");
      case "int-nonmonotonic-poll" ->
          advice(
              "The offsets in one poll do not ascend.",
              "Sort the messages by offset, and show each once.");
      case "nonmonotonic-send", "inconsistent-offsets" ->
          advice(
              "A log's offsets are not given out once each, in order.",
              "Do send and poll count offsets in the same way, on every node?");
      case "unseen", "unreached" ->
          advice(
              "The last polls lack a message whose send was acknowledged.",
              "Does a poll go on past a gap in the offsets, up to the last message? Does it include"
                  + " the messages that were sent to other nodes?");
      case "commit-skip" ->
          advice(
              "A committed offset lies beyond a message that no poll had shown.",
              "Is 0 listed for a key without a commit? Leave such keys out.");
      case "commit-beyond" ->
          advice(
              "A node lists an offset as committed that no client had committed.",
              "List what commit_offsets was given, not the end of the log, and leave other keys"
                  + " out.");
      case "commit-went-back" ->
          advice(
              "A committed offset went back.",
              "Keep one offset for each key, shared by all clients, and let it only grow: neither a"
                  + " commit nor a kill may lower or drop it.");
      case "lost-commit" ->
          advice(
              "A node does not know of a commit that was acknowledged.",
              "Do commits reach all nodes, and does the greatest offset win?");
      case "internal", "future-read" ->
          advice(
              "A read does not fit the earlier steps of its own transaction.",
              "Carry out the steps in their order, so that each sees the steps before it, and let"
                  + " nothing else write meanwhile.");
      case "G1b", "fractured-read" ->
          advice(
              "A transaction saw only a part of another transaction.",
              "Apply all writes of a transaction in one step, on other nodes too.");
      case "G0", "cyclic-versions", "incompatible-order" ->
          advice(
              "Writes took effect in different orders for different keys or nodes.",
              "Give transactions one order on which all nodes agree.");
      case "G1c" ->
          advice(
              "Transactions saw each other's writes in a cycle.",
              "Show a transaction's writes only once it has committed.");
      case "lost-update" ->
          advice(
              "Two transactions read the same value, and both replaced it.",
              "One of them must wait for the other, or fail.");
      case "G2" -> Optional.of(NOT_SERIALIZABLE);
      case "read-your-writes", "causal", "went-back" ->
          advice(
              "A client read something older than what it had already seen.",
              "Can an older state replace a newer one?");
      case "nonlinearizable", "nonlinearizable-refusal" ->
          advice(
              "A node returned a value that the key cannot have had at that time.",
              "Does the node reply from its own copy, or before a majority has the write?");
      case "lost", "missing", "lost-append", "lost-add" -> Optional.of(WRITE_LOST);
      case "diverged", "wrong-sum" ->
          advice(
              "The nodes do not agree at the end.",
              "Does each write reach all nodes, and count once?");
      default -> isQualifiedCycle(kind) ? Optional.of(NOT_SERIALIZABLE) : Optional.empty();
    };
  }

  /** Returns whether a kind is one of Elle's longer names for cycles, such as G1c-realtime. */
  private static boolean isQualifiedCycle(String kind) {
    return kind.startsWith("G") && kind.contains("-");
  }

  private static Optional<Advice> advice(String meaning, String remedy) {
    return Optional.of(new Advice(meaning, remedy));
  }
}
