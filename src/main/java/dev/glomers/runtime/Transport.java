package dev.glomers.runtime;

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

  /** Records the reason that the challenge passed to {@link MessageBus#because}. */
  default void recordSendReason(String reason) {}
}
