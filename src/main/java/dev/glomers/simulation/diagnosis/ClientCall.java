package dev.glomers.simulation.diagnosis;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.workload.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request of a client together with the node's reply. Most operations consist of one call, but a
 * poll of the Kafka workload also commits the offsets that it receives.
 *
 * @param body the request's body
 * @param operation the operation that sent the request, or null for {@code init} and {@code
 *     topology}
 */
record ClientCall(TracedMessage request, JsonTree body, @Nullable Operation operation) {
  String node() {
    return request.dest();
  }

  String type() {
    return request.type();
  }

  boolean hasType(String type) {
    return request.hasType(type);
  }

  long startNanos() {
    return request.timeNanos();
  }

  /** Returns when the node replied, even if that was too late, or {@link TracedMessage#NEVER}. */
  long endNanos() {
    return request.reply().map(TracedMessage::timeNanos).orElse(TracedMessage.NEVER);
  }

  /** Returns when the client stopped waiting, because it had a reply or had timed out. */
  long deadlineNanos() {
    return operation != null && operation.hasEnded()
        ? Math.min(endNanos(), operation.completedAtNanos())
        : endNanos();
  }

  /** Returns whether the node replied while the client was still waiting. */
  boolean wasAnswered() {
    return request.reply().isPresent() && endNanos() == deadlineNanos();
  }

  /** Returns whether the client gave up. A call that was pending when the run ended did not. */
  boolean timedOut() {
    return !wasAnswered() && (operation == null || operation.failedWith(ErrorCode.TIMEOUT));
  }

  boolean isOk() {
    return wasAnswered() && reply().hasType(type() + "_ok");
  }

  /** Returns whether the node replied with an error while the client was still waiting. */
  boolean gotError() {
    return wasAnswered() && request.wasRefused();
  }

  /** Returns whether a reply of lin-kv reports, as it may, a missing key or another value. */
  boolean gotRegularRefusal() {
    if (!gotError() || body.get("key").isMissing() || !(hasType("read") || hasType("cas"))) {
      return false;
    }
    return result("code").isInteger(ErrorCode.KEY_DOES_NOT_EXIST.code())
        || (hasType("cas") && result("code").isInteger(ErrorCode.PRECONDITION_FAILED.code()));
  }

  /** Returns whether the call was made after the faults had ended. */
  boolean isFinal() {
    return operation != null && operation.isFinal();
  }

  /** Returns the reply of a call that has one. */
  TracedMessage reply() {
    return request.reply().orElseThrow();
  }

  /** Returns a field of the reply of a call that has one. */
  JsonTree result(String field) {
    return reply().body().get(field);
  }

  /** Returns whether a message was sent after the request, and before the reply or the timeout. */
  boolean spans(TracedMessage message) {
    return message.id() > request.id()
        && (wasAnswered() ? message.id() < reply().id() : message.timeNanos() <= deadlineNanos());
  }

  /** Returns whether the node had replied to this call before the other call was sent. */
  boolean precedes(ClientCall other) {
    return request.reply().isPresent() && reply().id() < other.request.id();
  }

  boolean overlaps(ClientCall other) {
    return !precedes(other) && !other.precedes(this);
  }

  /** Returns the request and, if there is one, the reply. */
  List<TracedMessage> messages() {
    return request.withReply();
  }
}
