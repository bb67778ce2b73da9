package dev.glomers.support.error;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Objects;

/** Recognizes the error of a write to a pipe that its reader has closed. */
public final class BrokenPipe {
  private BrokenPipe() {}

  /**
   * Returns whether a broken pipe has caused an exception. Java reports only the operating system's
   * message, in the user's language, so this method breaks a pipe of its own to learn that message.
   */
  public static boolean hasCaused(IOException failure) {
    try {
      Pipe pipe = Pipe.open();
      pipe.source().close();
      try (Pipe.SinkChannel sink = pipe.sink()) {
        sink.write(ByteBuffer.allocate(1));
      }
      return false;
    } catch (IOException brokenPipe) {
      return Objects.equals(brokenPipe.getMessage(), failure.getMessage());
    }
  }
}
