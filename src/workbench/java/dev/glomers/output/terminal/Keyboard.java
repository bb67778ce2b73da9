package dev.glomers.output.terminal;

import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.concurrent.Tasks;
import java.io.IOException;
import java.util.function.Consumer;

/** Reads single keys from stdin. */
public final class Keyboard {
  private Keyboard() {}

  /**
   * Passes each key to a consumer, in lower case and on another thread. Until this process ends, a
   * terminal delivers each key at once, without Enter, and does not echo it.
   */
  public static void listen(Consumer<Character> onKey) {
    Stty.deliverKeysAtOnce()
        .ifPresent(
            earlierSettings -> CleanupScope.open().onClose(() -> Stty.restore(earlierSettings)));
    Tasks.newDaemon("keyboard", () -> readKeys(onKey)).start();
  }

  private static void readKeys(Consumer<Character> onKey) {
    try {
      int previous = 0;
      for (int key = System.in.read(); key >= 0; key = System.in.read()) {
        // An arrow key sends a bracket and a letter, which the user has not typed.
        if (previous != '[') {
          onKey.accept(Character.toLowerCase((char) key));
        }
        previous = key;
      }
    } catch (IOException closed) {
      // Without a keyboard, the user still has Ctrl-C.
    }
  }
}
