package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.guest.EchoProgram;
import dev.glomers.guest.EchoProgram.Behavior;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the packaged {@code glomers test} on real echo node processes, correct and faulty. */
class ProcessesIT {
  /** Starts {@code glomers test} on an {@link EchoProgram} with the given behavior. */
  private static Process start(Behavior behavior, String... options) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Shell.GLOMERS);
    command.addAll(List.of("test", "-w", "echo", "--node-count", "1", "--rate", "20"));
    command.add("--no-store");
    command.addAll(List.of(options));
    command.addAll(List.of("--bin", EchoProgram.program().toString(), "--"));
    command.addAll(EchoProgram.arguments(behavior));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  private static String output(Process process) throws IOException {
    try (BufferedReader out = process.inputReader()) {
      return String.join("\n", out.lines().toList());
    }
  }

  @Test
  @Tag("long")
  void correctNodeIsValid() throws Exception {
    Process process = start(Behavior.CORRECT, "--time-limit", "1", "--json");
    assertThat(output(process)).contains("\"test\":\"echo\"", "\"valid\":true");
    assertThat(process.waitFor()).isZero();
  }

  @Test
  void nodeThatCrashesIsInvalidAndItsStderrIsShown() throws Exception {
    Process process = start(Behavior.EXITS, "--time-limit", "1", "--seed", "5");
    assertThat(InProcess.unwrapped(output(process)))
        .contains("n0 exited by itself with exit status 3", "stderr: out of memory")
        .contains("to try again: glomers test -w echo", "--seed 5 -- ");
    assertThat(process.waitFor()).isEqualTo(1);
  }

  @Test
  @Tag("long")
  void nodeThatRejectsInitGivesStatus2() throws Exception {
    Process process = start(Behavior.REFUSES_INIT);
    assertThat(output(process)).contains("n0 did not accept init: not me");
    assertThat(process.waitFor()).isEqualTo(2);
  }

  @Test
  void terminatingTheWorkbenchAlsoKillsTheNodesAndTheirChildren() throws Exception {
    Process process = start(Behavior.RESISTS_TERMINATION, "--log-stderr");
    List<ProcessHandle> descendants = List.of();
    // Wait until both the node and the child process that it spawns are running.
    while (descendants.size() < 2) {
      assertThat(process.waitFor(50, TimeUnit.MILLISECONDS)).isFalse();
      descendants = process.descendants().toList();
    }
    // Send SIGTERM. SIGINT would be ignored if a script had started this build in the
    // background.
    process.destroy();
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    for (ProcessHandle descendant : descendants) {
      descendant.onExit().get(60, TimeUnit.SECONDS);
    }
  }
}
