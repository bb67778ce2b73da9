package dev.glomers.processes;

import static dev.glomers.processes.GoFrame.LIBRARY;

import dev.glomers.simulation.evidence.SourceLine;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.simulation.network.ThreadDump.Activity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the stacks that a Go program writes to stderr when it receives SIGQUIT. Each stack looks
 * like this, with two lines for each frame and the innermost frame first:
 *
 * <pre>
 * goroutine 5 gp=0xc000102a80 m=nil [sync.Mutex.Lock]:
 * sync.(*Mutex).Lock(...)
 *     /usr/local/go/src/sync/mutex.go:46
 * main.(*store).add(0xc00001c0a0, 0x1)
 *     /home/me/counter/main.go:45 +0x34
 * created by main.main in goroutine 1
 * </pre>
 */
final class GoroutineDump {
  private static final String FIRST_LINE = "SIGQUIT: quit";

  private static final Pattern HEADER = Pattern.compile("goroutine \\d+ .*?\\[(.*)]:");
  private static final int MAX_FRAMES = 2;
  private static final int MAX_STACKS = 100_000;

  /** The stack that is being read. */
  private static final class Goroutine {

    final String state;
    final List<SourceLine> ownFrames = new ArrayList<>();

    /** The functions of Go and of Maelstrom's library that the program's own code has called. */
    final List<String> calledFunctions = new ArrayList<>();

    boolean isHandler;

    Goroutine(String state) {
      this.state = state;
    }

    boolean isIn(String prefix) {
      return calledFunctions.stream().anyMatch(function -> function.startsWith(prefix));
    }

    Activity activity() {
      if (isIn(LIBRARY + "(*Node).SyncRPC")) {
        return Activity.WAITS_FOR_REPLY;
      } else if (isIn("sync.(*WaitGroup).Wait")) {
        return Activity.WAITS_FOR_THREADS;
      } else if (state.contains("(nil chan)")) {
        return Activity.WAITS_ON_NIL_CHANNEL;
      } else if (state.startsWith("chan send")) {
        return Activity.WAITS_TO_SEND;
      } else if (state.startsWith("chan receive") || state.startsWith("select")) {
        return Activity.WAITS_TO_RECEIVE;
      } else if (state.startsWith("sleep")) {
        return Activity.SLEEPS;
      }
      // A lock inside a logger or inside the library is not the program's own.
      boolean waitsForOwnLock =
          state.matches("(sync\\.\\w*Mutex|semacquire).*")
              && calledFunctions.stream()
                  .allMatch(function -> function.matches("(runtime|sync|internal/sync)\\..*"));
      return waitsForOwnLock ? Activity.WAITS_FOR_LOCK : Activity.RUNS;
    }
  }

  private final List<Goroutine> goroutines = new ArrayList<>();
  private boolean hasBegun;

  private String previousLine = "";

  /** Takes the next line of stderr, and returns whether that line belongs to the dump. */
  synchronized boolean accept(String line) {
    hasBegun |= line.endsWith(FIRST_LINE);
    if (!hasBegun || goroutines.size() > MAX_STACKS) {
      return hasBegun;
    }
    Matcher header = HEADER.matcher(line);
    if (header.matches()) {
      goroutines.add(new Goroutine(header.group(1)));
    } else if (!goroutines.isEmpty()) {
      addLine(goroutines.get(goroutines.size() - 1), line);
    }
    return true;
  }

  private void addLine(Goroutine goroutine, String line) {
    GoFrame.parse(previousLine, line).ifPresent(frame -> addFrame(goroutine, frame));
    previousLine = line;
  }

  private void addFrame(Goroutine goroutine, GoFrame frame) {
    goroutine.isHandler |= frame.function().equals(LIBRARY + "(*Node).handleMessage");
    if (!frame.isOwnCode() && goroutine.ownFrames.isEmpty()) {
      goroutine.calledFunctions.add(frame.function());
    } else if (frame.isOwnCode() && goroutine.ownFrames.size() < MAX_FRAMES) {
      goroutine.ownFrames.add(frame.line());
    }
  }

  /**
   * Returns the dump, unless it is missing or would mislead. Nobody reads a node's messages after
   * the run, so a goroutine that sends many of them blocks, and others may then wait for it.
   */
  synchronized Optional<ThreadDump> result() {
    if (goroutines.isEmpty()
        || goroutines.size() > MAX_STACKS
        || goroutines.stream().anyMatch(goroutine -> goroutine.isIn("syscall.Write"))) {
      return Optional.empty();
    }
    List<ThreadDump.Stack> stacks =
        goroutines.stream()
            .filter(goroutine -> !goroutine.ownFrames.isEmpty())
            .map(
                goroutine ->
                    new ThreadDump.Stack(
                        goroutine.isHandler,
                        goroutine.activity(),
                        new Origin(Origin.NO_CAUSE, List.copyOf(goroutine.ownFrames))))
            .toList();
    return Optional.of(new ThreadDump(stacks));
  }
}
