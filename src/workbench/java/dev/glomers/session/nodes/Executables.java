package dev.glomers.session.nodes;

import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import dev.glomers.support.installation.CommandPath;
import dev.glomers.support.text.ShellWords;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the file that starts a node, or says how to make the node start. */
final class Executables {
  private static final Pattern SOURCE_FILE = Pattern.compile(".*\\.(rs|java|kt|c|cpp|cs|zig|hs)");
  private static final int MAX_SHEBANG_BYTES = 256;

  /** The usual interpreters, by the extension of a script. */
  private static final Map<String, String> INTERPRETERS =
      Map.of(
          "js", "node", "mjs", "node", "cjs", "node", "py", "python3", "rb", "ruby", "pl", "perl",
          "php", "php", "lua", "lua", "exs", "elixir", "clj", "bb");

  /**
   * Matches the first line of a file that starts itself: a script with {@code #!}, a binary, or a
   * script that begins with a shell command that calls its interpreter.
   */
  private static final Pattern STARTS_ITSELF =
      Pattern.compile("^#!|\\x00|^//+usr/|^\\W*exec\\b|; *exec ");

  /** Matches a #! line that lets env look for a command on the PATH, and captures that command. */
  private static final Pattern ENV_COMMAND =
      Pattern.compile("#!\\s*\\S*/env\\s+(?:-S\\s*)?(\\w[\\w.+-]*)(?!\\S)");

  private Executables() {}

  /**
   * Finds the program that the user named: a file, or else a command on the PATH.
   *
   * @param arguments the arguments of the program, which a correction has to keep
   * @throws UserError if the program cannot be started; the message says how to fix that
   */
  static Path find(Path name, List<String> arguments) throws IOException {
    Path file = Files.isRegularFile(name) ? name : CommandPath.find(name).orElse(name);
    String[] words = name.toString().replaceFirst("^[.]/", "").split(" ", 2);
    if (!Files.exists(file) && words.length == 2 && isCommand(Path.of(words[0]))) {
      throw new MisnamedProgram(
          "--bin takes only the program, and its arguments follow --",
          command(words[0], ShellWords.split(words[1]), arguments));
    }
    UserError.throwUnless(
        Files.exists(file),
        name
            + (name.getParent() == null
                ? " was not found in the working directory or on the PATH"
                : " does not exist"));
    UserError.throwUnless(
        !Files.isDirectory(file),
        name
            + " is a directory: pass the executable that you built there to --bin, a Go package to"
            + " --go, or a Cargo project to --cargo");

    UserError.throwUnless(Files.isRegularFile(file), name + " is not a regular file");
    String extension = name.toString().replaceFirst("^.*[.]|^[^.]*$", "");
    String interpreter = INTERPRETERS.get(extension);
    boolean startsItself = STARTS_ITSELF.matcher(firstLine(file)).find();
    // A shell would run such a file, which suits only a shell script.
    if (!startsItself && interpreter != null) {
      throw new MisnamedProgram(
          name + " does not begin with a #! line that names its interpreter",
          command(interpreter, List.of(file.toString()), arguments));
    }
    if (!Files.isExecutable(file)) {
      rejectSourceOrModule(file, arguments);
      String firstStep =
          startsItself ? "" : "begin it with a #! line that names its interpreter, and ";
      throw new UserError(
          "%s is not executable: %srun chmod +x %s"
              .formatted(name, firstStep, ShellWords.quote(file.toString())));
    }
    requireInterpreter(file);
    return file;
  }

  /** Rejects the files that a permission to execute would not help. */
  private static void rejectSourceOrModule(Path file, List<String> arguments) {
    String name = file.toString();
    if (name.endsWith(".go")) {
      Path directory = Objects.requireNonNullElse(file.getParent(), Path.of("."));
      throw new MisnamedProgram(
          name + " is Go source, which is built as a package",
          new UserProgram(directory, UserProgram.Kind.GO, null, arguments));
    }
    UserError.throwUnless(
        !name.endsWith(".wasm"),
        name + " is a WebAssembly module, which only glomers simulate, watch and check can run");
    UserError.throwUnless(
        !SOURCE_FILE.matcher(name).matches(),
        name + " is source code: build it, and name the executable instead");
  }

  /** Returns a command that finds its files even though a node starts in another directory. */
  private static UserProgram command(
      String name, List<String> firstArguments, List<String> furtherArguments) {
    List<String> arguments = new ArrayList<>(firstArguments);
    arguments.addAll(furtherArguments);
    return new UserProgram(Path.of(name), UserProgram.Kind.FILE, null, arguments)
        .withFileArgumentsIn(Path.of(""));
  }

  private static boolean isCommand(Path name) {
    return Files.isRegularFile(name) || CommandPath.find(name).isPresent();
  }

  /**
   * Checks that a script's interpreter exists. If it does not, the operating system misleadingly
   * reports that the script itself does not exist.
   */
  private static void requireInterpreter(Path file) throws IOException {
    String shebang = firstLine(file);
    if (shebang.startsWith("#!")) {
      UserError.throwUnless(
          !shebang.endsWith("\r"), file + " has Windows line endings (CRLF): save it with LF");
      String interpreter = shebang.substring(2).strip().split("\\s", 2)[0];
      UserError.throwUnless(
          new File(interpreter).exists(),
          file + " begins with #!" + interpreter + ", but that interpreter does not exist");
      Matcher env = ENV_COMMAND.matcher(shebang);
      if (env.lookingAt() && CommandPath.find(Path.of(env.group(1))).isEmpty()) {
        throw new UserError(
            "%s needs the interpreter %s, which is not on the PATH".formatted(file, env.group(1)));
      }
    }
  }

  /** Returns the beginning of the first line, or an empty string if the file is not readable. */
  static String firstLine(Path file) throws IOException {
    if (!Files.isReadable(file)) {
      return "";
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_SHEBANG_BYTES), StandardCharsets.UTF_8).split("\n", 2)[0];
    }
  }
}
