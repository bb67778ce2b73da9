package dev.glomers.guest.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.guest.UserEnvironment;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.EscapeSequences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs a compiler or another build tool, in the user's environment and without any input. An
 * interrupt of the calling thread ends the tool with all its child processes. A tool that exits by
 * itself keeps its daemons, such as Gradle's, because they make the next build faster.
 */
public final class BuildTool {
  /** A process that a signal has ended has a higher status, such as 130 after Ctrl-C. */
  private static final int MAX_OWN_EXIT_STATUS = 128;

  /** The exit status and the output of a finished tool. */
  public record Result(boolean succeeded, String stdout, String stderr) {}

  private BuildTool() {}

  /**
   * Runs a command to its end.
   *
   * @param howToInstall the message of the {@link UserError} if the tool cannot be started
   * @throws java.util.concurrent.CancellationException if the calling thread is interrupted
   */
  public static Result run(ProcessBuilder command, String howToInstall) throws IOException {
    Tasks.throwIfCanceled();
    try (CleanupScope scope = CleanupScope.open()) {
      // A pipe would stay open after the tool's end if the tool leaves a daemon behind.
      Path directory = scope.newDirectory();
      Path stdout = Files.createFile(directory.resolve("stdout"));
      Path stderr = Files.createFile(directory.resolve("stderr"));
      command.redirectOutput(stdout.toFile()).redirectError(stderr.toFile());
      int status = awaitExit(start(scope, UserEnvironment.restore(command), howToInstall));
      if (status <= MAX_OWN_EXIT_STATUS) {
        scope.releaseProcesses();
      }
      return new Result(status == 0, read(stdout), read(stderr));
    }
  }

  private static Process start(CleanupScope scope, ProcessBuilder command, String howToInstall) {
    try {
      return scope.startTool(command);
    } catch (IOException notInstalled) {
      throw new UserError(howToInstall);
    }
  }

  private static int awaitExit(Process tool) throws IOException {
    try {
      tool.getOutputStream().close();
      return tool.waitFor();
    } catch (InterruptedException e) {
      throw Tasks.canceledBy(e);
    }
  }

  private static String read(Path output) throws IOException {
    return EscapeSequences.removeFrom(new String(Files.readAllBytes(output), UTF_8));
  }
}
