package dev.glomers.runtime.host;

import dev.glomers.runtime.MessageBus;
import org.jspecify.annotations.Nullable;

/** Carries a node's encoded messages to stdout or to the simulated network. */
public interface Transport {
  /**
   * Sends one message. The caller may reuse the array as soon as this method returns.
   *
   * @param dest the id of the receiver, which the line also contains
   * @param line a buffer that begins with the message, as one line of JSON with its line break
   * @param length the number of bytes to send from the start of the buffer
   */
  void send(String dest, byte[] line, int length);

  /**
   * Sends a message that may have a deadline, which has not passed yet. A transport that queues
   * messages must consult the deadline again when the message leaves the queue.
   */
  default void send(String dest, byte[] line, int length, @Nullable ReplyDeadline deadline) {
    send(dest, line, length);
  }

  /** Records the reason that the challenge passed to {@link MessageBus#because}. */
  default void recordSendReason(String reason) {}
}
