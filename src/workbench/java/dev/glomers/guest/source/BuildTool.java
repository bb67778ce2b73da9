package dev.glomers.guest.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.guest.UserEnvironment;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs a compiler or another build tool, in the user's environment and without any input. An
 * interrupt of the calling thread kills the tool with all its child processes.
 */
public final class BuildTool {
  /** A tool may color its output even in a file. */
  private static final String COLOR_CODE = "\\e\\[[\\d;]*m";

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
    // A pipe would stay open after the tool's end if the tool leaves a daemon behind.
    Path stdout = Files.createTempFile("glomers-build", ".out");
    Path stderr = Files.createTempFile("glomers-build", ".err");
    try {
      command.redirectOutput(stdout.toFile()).redirectError(stderr.toFile());
      int status = awaitExit(start(UserEnvironment.restore(command), howToInstall));
      return new Result(status == 0, read(stdout), read(stderr));
    } finally {
      Files.delete(stdout);
      Files.delete(stderr);
    }
  }

  private static Process start(ProcessBuilder command, String howToInstall) {
    try {
      return command.start();
    } catch (IOException notInstalled) {
      throw new UserError(howToInstall);
    }
  }

  private static int awaitExit(Process tool) throws IOException {
    try {
      tool.getOutputStream().close();
      return tool.waitFor();
    } catch (InterruptedException e) {
      // The parent dies first, or a shell would go on to its next command.
      List<ProcessHandle> descendants = tool.descendants().toList();
      tool.destroyForcibly();
      descendants.forEach(ProcessHandle::destroyForcibly);
      throw Tasks.canceledBy(e);
    }
  }

  private static String read(Path output) throws IOException {
    return new String(Files.readAllBytes(output), UTF_8).replaceAll(COLOR_CODE, "");
  }
}
