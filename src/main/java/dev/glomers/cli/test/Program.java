package dev.glomers.cli.test;

import dev.glomers.cli.sweep.UserError;
import dev.glomers.part.OfficialTest;
import dev.glomers.processes.ProcessPlatform;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The program to test. */
public record Program(Path file, List<String> arguments) implements Runner {
  private static final Pattern SOURCE = Pattern.compile(".*\\.(go|rs|java|kt|c|cpp|cs|zig|hs)");

  /**
   * The program that a user names: a file, or else a name on the PATH.
   *
   * @throws UserError saying why it cannot be started
   */
  public static Program named(Path name, List<String> arguments) throws IOException {
    Path file = Files.exists(name) ? name : onPath(name);
    UserError.unless(
        !Files.isDirectory(file),
        name + " is a directory: give --bin the program that you built in it");
    if (!Files.isExecutable(file) || !Files.isRegularFile(file)) {
      UserError.unless(
          !SOURCE.matcher(name.toString()).matches(),
          name + " is source code: build it, and give --bin the program");
      throw new UserError(name + " is not executable: run chmod +x " + name);
    }
    requireInterpreter(file);
    return new Program(file, arguments);
  }

  private static Path onPath(Path name) {
    UserError.unless(name.getParent() == null, "no file " + name + ": is the program built?");
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(directory -> Path.of(directory).resolve(name))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst()
        .orElseThrow(() -> new UserError("no program " + name + ", here or on the PATH"));
  }

  /** The system would say of such a script that the script itself does not exist. */
  private static void requireInterpreter(Path file) throws IOException {
    String first = firstLine(file);
    if (first.startsWith("#!")) {
      UserError.unless(
          !first.endsWith("\r"), file + " has the line ends of Windows: save it with LF");
      String interpreter = first.substring(2).strip().split("\\s", 2)[0];
      UserError.unless(
          new File(interpreter).exists(),
          file + " begins with #!" + interpreter + ", which is not there");
    }
  }

  /** Returns the beginning of the first line, or an empty string if the file is not readable. */
  private static String firstLine(Path file) throws IOException {
    if (!Files.isReadable(file)) {
      return "";
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(256), StandardCharsets.UTF_8).split("\n", 2)[0];
    }
  }

  /**
   * Returns the path by which the program is started. A link to a script is resolved, as Maelstrom
   * does, so that the script finds the files beside it. A link to a binary is kept, because the
   * binary may depend on it: a virtualenv's {@code python3} is a link to the system's Python, which
   * finds the virtualenv by the path of that link.
   */
  private Path executable() throws IOException {
    return firstLine(file).startsWith("#!") ? file.toRealPath() : file;
  }

  public ProcessPlatform platform(boolean loggingStderr) throws IOException {
    return new ProcessPlatform(executable(), arguments, loggingStderr, ProcessPlatform.PATIENCE);
  }

  @Override
  public Run run(OfficialTest test, long seed, Trace trace) throws IOException {
    try (ProcessPlatform platform = platform(false)) {
      return Simulation.of(test, platform).run(seed, trace);
    }
  }
}
