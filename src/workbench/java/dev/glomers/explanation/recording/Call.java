package dev.glomers.explanation.recording;

import dev.glomers.history.Operation;
import dev.glomers.protocol.ErrorCode;
import java.util.Optional;

/**
 * A client's request, or a node's forwarded copy of one, together with the reply. Most operations
 * consist of one call, but a poll of the Kafka workload also commits the offsets that it receives.
 */
public record Call(RecordedMessage request) {
  public String node() {
    return request.dest();
  }

  public String type() {
    return request.type();
  }

  public Optional<RecordedMessage> reply() {
    return request.reply();
  }

  /** Returns whether the client gave up. A call that was pending when the run ended did not. */
  public boolean timedOut() {
    return request
        .operation()
        .filter(operation -> operation.failedWith(ErrorCode.TIMEOUT))
        .filter(operation -> replyNanos() > operation.completedAtNanos())
        .isPresent();
  }

  /** Returns whether the request has any data. A request without data cannot be a write. */
  public boolean hasPayload() {
    return !request.payload().isEmpty();
  }

  /** Returns whether the node has not replied, or has replied with an error. */
  public boolean hasFailed() {
    return reply().filter(reply -> !reply.isError()).isEmpty();
  }

  /** Returns when the client stopped waiting, or {@link RecordedMessage#NEVER} if it never did. */
  public long endNanos() {
    return timedOut() ? request.operation().orElseThrow().completedAtNanos() : replyNanos();
  }

  private long replyNanos() {
    return reply().map(RecordedMessage::sentNanos).orElse(RecordedMessage.NEVER);
  }

  /** Returns whether the call belongs to the main phase, which ends at the test's time limit. */
  public boolean isOfMainPhase() {
    return request.operation().filter(operation -> !operation.isFinal()).isPresent();
  }

  public boolean belongsTo(Operation operation) {
    return request.operation().filter(operation::equals).isPresent();
  }

  /** Returns whether a message was sent before the reply, or before the client gave up. */
  public boolean endsAfter(RecordedMessage message) {
    return (timedOut() || reply().isEmpty())
        ? message.sentNanos() <= endNanos()
        : message.id() < reply().get().id();
  }

  /** Returns whether a message was sent while the client was waiting. */
  public boolean spans(RecordedMessage message) {
    return message.id() > request.id() && endsAfter(message);
  }

  /** Returns whether a message reached this call's node before the call ended. */
  public boolean endsAfterArrivalOf(RecordedMessage message) {
    return message.dest().equals(node())
        && message.hasArrived()
        && reply().map(message::arrivedBefore).orElse(message.arrivedNanos() <= endNanos());
  }
}
