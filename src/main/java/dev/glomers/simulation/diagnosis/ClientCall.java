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
public record ClientCall(TracedMessage request, JsonTree body, @Nullable Operation operation) {
  public String node() {
    return request.dest();
  }

  public String type() {
    return request.type();
  }

  public boolean hasType(String type) {
    return request.hasType(type);
  }

  public long startNanos() {
    return request.timeNanos();
  }

  /** Returns when the node replied, even if that was too late, or {@link TracedMessage#NEVER}. */
  public long endNanos() {
    return request.reply().map(TracedMessage::timeNanos).orElse(TracedMessage.NEVER);
  }

  /** Returns when the client stopped waiting, because it had a reply or had timed out. */
  public long deadlineNanos() {
    return operation != null && operation.hasEnded()
        ? Math.min(endNanos(), operation.completedAtNanos())
        : endNanos();
  }

  /** Returns whether the node replied while the client was still waiting. */
  public boolean wasAnswered() {
    return request.reply().isPresent() && endNanos() == deadlineNanos();
  }

  /** Returns whether the client gave up. A call that was pending when the run ended did not. */
  public boolean timedOut() {
    return !wasAnswered() && (operation == null || operation.failedWith(ErrorCode.TIMEOUT));
  }

  public boolean isOk() {
    return wasAnswered() && reply().hasType(type() + "_ok");
  }

  /** Returns whether the node replied with an error while the client was still waiting. */
  public boolean gotError() {
    return wasAnswered() && request.wasRefused();
  }

  /** Returns whether a reply of lin-kv reports, as it may, a missing key or another value. */
  public boolean gotRegularRefusal() {
    if (!gotError() || body.get("key").isMissing() || !(hasType("read") || hasType("cas"))) {
      return false;
    }
    return result("code").isInteger(ErrorCode.KEY_DOES_NOT_EXIST.code())
        || (hasType("cas") && result("code").isInteger(ErrorCode.PRECONDITION_FAILED.code()));
  }

  /** Returns whether the call was made after the faults had ended. */
  public boolean isFinal() {
    return operation != null && operation.isFinal();
  }

  /** Returns the reply of a call that has one. */
  public TracedMessage reply() {
    return request.reply().orElseThrow();
  }

  /** Returns a field of the reply of a call that has one. */
  public JsonTree result(String field) {
    return reply().body().get(field);
  }

  /** Returns whether a message was sent after the request, and before the reply or the timeout. */
  public boolean spans(TracedMessage message) {
    return message.id() > request.id()
        && (wasAnswered() ? message.id() < reply().id() : message.timeNanos() <= deadlineNanos());
  }

  /** Returns whether the node had replied to this call before the other call was sent. */
  public boolean precedes(ClientCall other) {
    return request.reply().isPresent() && reply().id() < other.request.id();
  }

  public boolean overlaps(ClientCall other) {
    return !precedes(other) && !other.precedes(this);
  }

  /** Returns the request and, if there is one, the reply. */
  public List<TracedMessage> messages() {
    return request.withReply();
  }
}
