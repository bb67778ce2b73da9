package dev.glomers.support.cleanup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * An environment variable by which the processes of one scope are recognized. An orphan is no
 * longer our descendant, but it has inherited the variable. A process group would serve too, but
 * Java cannot create one, and macOS has no {@code setsid} command.
 *
 * <p>On macOS, System Integrity Protection hides the environment of Apple's own programs, such as
 * those in {@code /bin}. An orphan that runs such a program is therefore not found.
 *
 * @param variable a unique name, so that a process can have the marks of nested scopes
 */
record ProcessMark(String variable) {
  static ProcessMark random() {
    return new ProcessMark(
        "DEV_GLOMERS_SCOPE_" + Long.toUnsignedString(ThreadLocalRandom.current().nextLong()));
  }

  /** Starts a process with this mark. The command can be used again, for another mark. */
  Process start(ProcessBuilder command) throws IOException {
    command.environment().put(variable, "1");
    try {
      return command.start();
    } finally {
      command.environment().remove(variable);
    }
  }

  /** Kills the marked processes. The search repeats, because they may start others meanwhile. */
  void killAll(Duration timeout) {
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    List<ProcessHandle> marked;
    do {
      marked = findAll();
      marked.forEach(Processes::killTree);
    } while (!marked.isEmpty() && System.nanoTime() - deadlineNanos < 0);
  }

  private List<ProcessHandle> findAll() {
    List<ProcessHandle> candidates = listYoungerProcesses();
    return Files.exists(Path.of("/proc/self/environ"))
        ? candidates.stream().filter(this::isMarkedInProc).toList()
        : selectWithPs(candidates);
  }

  /** A process that is older than this one cannot have the mark, so its environment is not read. */
  private static List<ProcessHandle> listYoungerProcesses() {
    Instant ourStart = startOf(ProcessHandle.current());
    try {
      return ProcessHandle.allProcesses()
          .filter(process -> !startOf(process).isBefore(ourStart))
          .toList();
    } catch (RuntimeException cannotList) {
      return List.of(); // See Processes.treeOf.
    }
  }

  private static Instant startOf(ProcessHandle process) {
    return process.info().startInstant().orElse(Instant.MIN);
  }

  private boolean isMarkedInProc(ProcessHandle process) {
    try (InputStream environment = new FileInputStream("/proc/" + process.pid() + "/environ")) {
      return isIn(new String(environment.readAllBytes(), ISO_8859_1));
    } catch (IOException e) {
      return false; // The process has exited, or belongs to another user.
    }
  }

  /** Returns the candidates that have the mark, on a system without {@code /proc}. */
  List<ProcessHandle> selectWithPs(List<ProcessHandle> candidates) {
    // The option e appends the environment to the command, and ww keeps the whole line.
    // Without ps, no mark is found, so only the descendants of living processes are killed.
    List<String> markedPids =
        Processes.describeWithPs(candidates, "eww", "-o", "pid=", "-o", "command=")
            .lines()
            .filter(this::isIn)
            .map(line -> line.strip().split(" ", 2)[0])
            .toList();
    return candidates.stream()
        .filter(each -> markedPids.contains(Long.toString(each.pid())))
        .toList();
  }

  private boolean isIn(String environment) {
    return environment.contains(variable + "=");
  }
}
