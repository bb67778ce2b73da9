package dev.glomers.guest.go;

import dev.glomers.guest.Language.Frame;
import java.util.ArrayList;
import java.util.List;

/** Reads the stacks that follow a panic or a fatal error. The first goroutine is the failed one. */
final class GoPanic {
  private GoPanic() {}

  /** Returns the failed goroutine's calls in the node's own code, innermost first. */
  static List<Frame> ownFrames(String stderr, GoSourceTree sources) {
    List<String> stack =
        stderr
            .lines()
            .dropWhile(line -> !beginsStack(line))
            .skip(1)
            .takeWhile(line -> !beginsStack(line))
            .toList();
    List<Frame> frames = new ArrayList<>();
    for (int i = 1; i < stack.size(); i++) {
      GoFrame.parse(stack.get(i - 1), stack.get(i))
          .map(frame -> frame.locatedIn(sources))
          .filter(GoFrame::isOwnCode)
          .ifPresent(frame -> frames.add(new Frame(frame.shortName(), frame.line())));
    }
    return frames;
  }

  private static boolean beginsStack(String line) {
    return line.startsWith("goroutine ");
  }
}
