package dev.glomers.guest.process;

import dev.glomers.guest.ProgramNode;
import dev.glomers.guest.Quotes;
import dev.glomers.guest.StderrBuffer;
import dev.glomers.guest.StdoutLine;
import dev.glomers.guest.process.ProcessLanguage.ThreadDumpParser;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.simulation.world.World;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.workload.evidence.ProtocolViolation;
import dev.glomers.workload.evidence.StderrExcerpt;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A node that runs as an operating-system process. Each incarnation is a new process. */
final class ProcessNode extends ProgramNode {
  /** How long a process's last lines may take to arrive after it has exited. */
  private static final Duration GRACE_AFTER_EXIT = Duration.ofMillis(100);

  /** How long a process may take to exit once it has closed its stdout. */
  private static final Duration GRACE_AFTER_STDOUT_CLOSED = Duration.ofSeconds(1);

  /** How long before the deadline for {@code init} we begin to count a node's processor time. */
  private static final Duration CPU_SAMPLE_TIME = Duration.ofSeconds(2);

  /** An idle runtime uses less processor time than this during the sample. */
  private static final Duration MIN_BUSY_CPU_TIME = Duration.ofMillis(40);

  private record Incarnation(
      ProcessTree process, StdinWriter stdin, StdoutReader stdout, StderrReader stderr) {}

  /** If more bytes than this wait for stdin, the process counts as not reading it. */
  private final long maxUnreadBytes = Runtime.getRuntime().maxMemory() / 8;

  private final NodeProgram program;
  private final StderrTail stderrTail;

  /** Null before the first start. */
  private @Nullable Incarnation latest;

  /** Is measured in the background, so that the replies of other nodes do not wait for it. */
  private CompletableFuture<Duration> cpuTimeBeforeSample =
      CompletableFuture.completedFuture(Duration.ZERO);

  /** The answer to {@link #requestThreadDump}, which a background thread stores. */
  private volatile Optional<ThreadDump> threadDump = Optional.empty();

  ProcessNode(String id, World world, NodeProgram program) {
    super(id, world, program.initTimeout());
    this.program = program;
    stderrTail = new StderrTail(id, world);
  }

  private Incarnation latest() {
    return Objects.requireNonNull(latest);
  }

  @Override
  protected boolean isDurable() {
    return NodeDirectories.hasTemporaryJournal(program.command(), id());
  }

  @Override
  protected void startProgram() {
    Incarnation previous = latest;
    Incarnation next =
        new Incarnation(
            new ProcessTree(program.scope(), task -> startThread("signal", task)),
            new StdinWriter(),
            new StdoutReader(),
            new StderrReader(program.language()));
    latest = next;
    startThread("start", () -> startAfter(previous, next));
    world
        .clock()
        .after(
            Math.max(0, program.initTimeout().minus(CPU_SAMPLE_TIME).toNanos()),
            () -> {
              if (!isReady()) {
                cpuTimeBeforeSample =
                    CompletableFuture.supplyAsync(
                        next.process()::cpuTime, task -> startThread("cpu time", task));
              }
            });
  }

  @Override
  protected boolean isComputing() {
    Duration before = cpuTimeBeforeSample.join();
    return latest().process().cpuTime().minus(before).compareTo(MIN_BUSY_CPU_TIME) >= 0;
  }

  private void startThread(String job, Runnable body) {
    Tasks.newDaemon(id() + " " + job, body).start();
  }

  /** Starts a process once its predecessor has exited. A failure is thrown from the run. */
  private void startAfter(@Nullable Incarnation previous, Incarnation next) {
    if (previous != null) {
      previous.process().awaitExit();
    }
    try {
      next.process().start(program.command(), started -> connect(next, started));
    } catch (IOException e) {
      world
          .clock()
          .post(
              () -> {
                throw new UncheckedIOException(e);
              });
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback cannot fail.
  private void connect(Incarnation incarnation, Process process) {
    InputStream stderr = program.stderrFilter().wrap(id(), process.getErrorStream());
    startThread("stdin", () -> incarnation.stdin().writeTo(process.getOutputStream()));
    startThread("stdout", () -> readStdout(incarnation, process.getInputStream()));
    startThread("stderr", () -> readStderr(incarnation, stderr));
    process
        .onExit()
        .thenRun(
            () -> {
              incarnation.stdin().close();
              checkForExitAfter(GRACE_AFTER_EXIT, incarnation);
            });
  }

  private void readStdout(Incarnation incarnation, InputStream pipe) {
    incarnation
        .stdout()
        .readFrom(pipe, world.clock()::post, line -> onStdoutLine(incarnation, line));
    checkForExitAfter(GRACE_AFTER_STDOUT_CLOSED, incarnation);
  }

  private void onStdoutLine(Incarnation incarnation, StdoutLine line) {
    if (isRunning(incarnation)) {
      handleStdoutLine(line);
    }
  }

  private void readStderr(Incarnation incarnation, InputStream pipe) {
    incarnation
        .stderr()
        .readFrom(pipe, this::log, error -> world.clock().post(() -> traceError(error)));
  }

  private void log(String line) {
    if (program.echoStderr()) {
      System.err.println(World.labelLine(id(), line));
    }
    stderrTail.add(line);
    LoggedException.parse(line).ifPresent(thrown -> world.clock().post(() -> trace(thrown)));
  }

  private void trace(LoggedException thrown) {
    String error = Quotes.abbreviate(thrown.error());
    world.trace().threw(world.nowNanos(), id(), thrown.source(), error, thrown.frames());
  }

  private void checkForExitAfter(Duration gracePeriod, Incarnation incarnation) {
    world
        .clock()
        .post(() -> world.clock().after(gracePeriod.toNanos(), () -> checkForExit(incarnation)));
  }

  /** Reports a process that has exited or has closed its stdout, unless we have killed it. */
  private void checkForExit(Incarnation incarnation) {
    if (!isRunning(incarnation)) {
      return;
    }
    StderrBuffer stderr = incarnation.stderr().buffer();
    Optional<Integer> status = incarnation.process().exitStatus();
    if (status.isPresent()) {
      StderrExcerpt error = stderr.explainExit();
      boolean missedFile = NodeDirectories.missedProjectFile(program.command(), error.headline());
      abortRun(
          new ProtocolViolation.Exited(
              id(), status.get(), error, stderr.linesOfPanic(), missedFile));
    } else {
      silence(new ProtocolViolation.ClosedStdout(id(), stderr.lastLines()));
    }
  }

  private boolean isRunning(Incarnation incarnation) {
    return incarnation.equals(latest) && isAlive();
  }

  @Override
  protected void writeToStdin(Packet packet, byte[] line) {
    if (latest().stdin().add(line) > maxUnreadBytes) {
      abortRun(new ProtocolViolation.NotReadingStdin(id(), maxUnreadBytes, lastStderrLines()));
    }
  }

  @Override
  protected String unterminatedLine() {
    return latest().stdout().unterminatedLine();
  }

  @Override
  protected List<String> lastStderrLines() {
    return latest == null ? List.of() : latest.stderr().buffer().lastLines();
  }

  @Override
  protected void pauseProgram() {
    latest().process().signal("STOP");
  }

  @Override
  protected void onResume() {
    latest().process().signal("CONT");
  }

  @Override
  protected void onKill() {
    if (latest != null) {
      latest.process().kill();
      latest.stdout().close();
    }
  }

  @Override
  protected void requestThreadDump() {
    if (isAlive() && !isPaused()) {
      StderrReader stderr = latest().stderr();
      latest().process().afterEarlierSignals(tree -> threadDump = dumpThreads(tree, stderr));
    }
  }

  /** Sends SIGQUIT to the node's real program, if it is certain which process that is. */
  private Optional<ThreadDump> dumpThreads(List<ProcessHandle> tree, StderrReader stderr) {
    Map<ProcessHandle, ThreadDumpParser> candidates = new HashMap<>();
    for (ProcessHandle process : tree) {
      // A process with children is only a script or a build tool that has started the node.
      if (process.children().findAny().isEmpty()) {
        process
            .info()
            .command()
            .flatMap(executable -> program.language().threadDumpParser(Path.of(executable)))
            .ifPresent(parser -> candidates.put(process, parser));
      }
    }
    if (candidates.size() != 1) {
      return Optional.empty();
    }
    Map.Entry<ProcessHandle, ThreadDumpParser> only = candidates.entrySet().iterator().next();
    return stderr.readThreadDump(
        only.getValue(), () -> ProcessTree.send("QUIT", List.of(only.getKey())));
  }

  @Override
  protected void awaitEnd() {
    if (latest != null) {
      latest.process().awaitExit();
      threadDump.ifPresent(dump -> world.trace().dumpedThreads(world.nowNanos(), id(), dump));
      stderrTail.report();
    }
  }
}
