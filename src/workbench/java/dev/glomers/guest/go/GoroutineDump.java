package dev.glomers.guest.go;

import dev.glomers.guest.process.ProcessLanguage.ThreadDumpParser;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.ThreadDump;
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
final class GoroutineDump implements ThreadDumpParser {
  private static final String FIRST_LINE = "SIGQUIT: quit";

  private static final Pattern HEADER = Pattern.compile("goroutine \\d+ .*?\\[(.*)]:");
  private static final int MAX_STACKS = 100_000;

  /** A goroutine whose stack grows while its lines are read. */
  private record Goroutine(String state, GoStack stack) {
    ThreadDump.Stack describe() {
      Origin origin = new Origin(Origin.NO_CAUSE, stack.ownLines());
      return new ThreadDump.Stack(stack.isHandlerOfLibrary(), stack.activity(state), origin);
    }
  }

  private final List<Goroutine> goroutines = new ArrayList<>();
  private boolean hasBegun;

  private String previousLine = "";

  @Override
  public synchronized boolean accept(String line) {
    hasBegun |= line.endsWith(FIRST_LINE);
    if (!hasBegun || goroutines.size() > MAX_STACKS) {
      return hasBegun;
    }
    Matcher header = HEADER.matcher(line);
    if (header.matches()) {
      goroutines.add(
          new Goroutine(header.group(1), new GoStack(new ArrayList<>(), new ArrayList<>())));
    } else if (!goroutines.isEmpty()) {
      addLine(goroutines.get(goroutines.size() - 1).stack(), line);
    }
    return true;
  }

  private void addLine(GoStack stack, String line) {
    GoFrame.parse(previousLine, line).ifPresent(stack.frames()::add);
    GoFrame.parseGoStatement(previousLine, line).ifPresent(stack.goStatement()::add);
    previousLine = line;
  }

  /**
   * Returns the dump, unless it is missing or would mislead. Nobody reads a node's messages after
   * the run, so a goroutine that sends many of them blocks, and others may then wait for it.
   */
  @Override
  public synchronized Optional<ThreadDump> result() {
    if (goroutines.isEmpty()
        || goroutines.size() > MAX_STACKS
        || goroutines.stream().anyMatch(goroutine -> goroutine.stack().isIn("syscall.Write"))) {
      return Optional.empty();
    }
    List<ThreadDump.Stack> stacks =
        goroutines.stream()
            .filter(goroutine -> goroutine.stack().hasOwnCode())
            .map(Goroutine::describe)
            .toList();
    return Optional.of(new ThreadDump(stacks));
  }
}
