package dev.glomers.session.project;

import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import dev.glomers.support.installation.CommandPath;
import dev.glomers.support.text.ShellWords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings that say how to build and start the program of a part. Their paths are resolved on
 * each use, because a build command may create the files that they name.
 *
 * @param root the directory to which the paths are relative
 * @param settings the settings by their names, such as {@code go} and {@code args}
 */
public record ProgramSettings(Path root, Map<String, Setting> settings) {
  /**
   * One line of a {@link ProjectFile}.
   *
   * @param key the whole key, such as {@code 3b.go}, or an empty string if the value comes from the
   *     command line
   * @param location the file and the line, for a message
   */
  public record Setting(String key, String value, String location) {
    /** Creates a setting that is in no file. */
    Setting(String value) {
      this("", value, "");
    }

    /** A setting stays the same when its line moves. */
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Setting setting
          && key.equals(setting.key)
          && value.equals(setting.value);
    }

    @Override
    public int hashCode() {
      return Objects.hash(key, value);
    }
  }

  /** Returns the settings that select a program of the command line. */
  public static ProgramSettings of(Path root, UserProgram program) {
    Map<String, Setting> settings = new LinkedHashMap<>();
    Path path = program.path();
    boolean isCommand =
        !program.isSource() && !Files.isRegularFile(path) && path.getParent() == null;
    String relative = root.relativize(path.toAbsolutePath().normalize()).toString();
    String value = isCommand ? path.toString() : (relative.isEmpty() ? "." : relative);
    if (!isCommand && !program.isSource() && !value.contains("/")) {
      value = "./" + value; // If the file is missing, a command of the same name must not run.
    }
    settings.put(program.option().substring("--".length()), new Setting(value));
    if (program.binary() != null) {
      settings.put("bin", new Setting(program.binary()));
    }
    if (!program.arguments().isEmpty()) {
      List<String> arguments =
          program.arguments().stream()
              .map(word -> program.isSource() ? word : relativeIfFileIn(root, word))
              .toList();
      settings.put("args", new Setting(ShellWords.join(arguments)));
    }
    return new ProgramSettings(root, settings);
  }

  private static String relativeIfFileIn(Path root, String argument) {
    boolean isFileInRoot =
        argument.startsWith(root + "/") && Files.isRegularFile(Path.of(argument));
    return isFileInRoot ? root.relativize(Path.of(argument)).toString() : argument;
  }

  /** Returns settings that name no program, and so select the Java challenge of each part. */
  public static ProgramSettings ofJavaSolution(Path root) {
    return new ProgramSettings(root, Map.of());
  }

  /** Does the same as {@link #ofJavaSolution}, for a challenge whose source file is known. */
  public static ProgramSettings ofBean(Path root, Path file) {
    return new ProgramSettings(
        root, Map.of("source", new Setting(root.relativize(file).toString())));
  }

  /** Returns the program, with paths that are relative to the working directory. */
  public Optional<UserProgram> program() {
    List<String> arguments = ShellWords.split(valueOf("args"));
    return Optional.ofNullable(
            UserProgram.ofOptions(pathOf("go"), pathOf("cargo"), resolveBin(), arguments))
        .map(program -> program.withFileArgumentsIn(root));
  }

  /** Returns the shell command that builds the program, or an empty string. */
  public String buildCommand() {
    return valueOf("build");
  }

  /** Returns the file that the user edits, if the settings name one. */
  public Optional<Path> source() {
    return Optional.ofNullable(pathOf("source"));
  }

  /** Throws a {@link UserError} if the settings name a Go package beside another program. */
  void requireOneProgram() {
    Setting go = settings.get("go");
    Setting other = settings.getOrDefault("cargo", settings.get("bin"));
    if (go != null && other != null) {
      throw new UserError(
          "%s: the keys %s and %s both name a program; remove one of them"
              .formatted(other.location(), go.key(), other.key()));
    }
  }

  /**
   * Checks that the files and commands in the project's file exist. Call this after the build.
   *
   * @throws UserError with the line of the file and its cure
   */
  public void requireFiles() {
    for (String name : List.of("go", "cargo", "source")) {
      Path path = pathOf(name);
      if (path != null && !Files.exists(path)) {
        reject(name, "there is no such file or directory");
      }
    }
    Path bin = resolveBin();
    if (bin == null || settings.containsKey("cargo") || CommandPath.find(bin).isPresent()) {
      return;
    }
    if (Files.isDirectory(bin)) {
      reject("bin", "this is a directory; a Go package needs the key go, and Rust the key cargo");
    } else if (!Files.exists(bin)) {
      reject("bin", "there is no such file, and no such command on the PATH");
    }
  }

  /** A value from the command line is left to the build, whose errors name the options. */
  private void reject(String name, String problem) {
    Setting setting = settings.get(name);
    if (setting != null && !setting.key().isEmpty()) {
      throw new UserError(
          "%s: %s=%s: %s%s"
              .formatted(
                  setting.location(), setting.key(), setting.value(), problem, cure(setting)));
    }
  }

  /** The usual mistake is to write a value as in a shell. */
  private String cure(Setting setting) {
    Path firstWord = Path.of(setting.value().split(" ", 2)[0]);
    if (setting.value().contains(" #")) {
      return ". Put the comment on a line of its own.";
    } else if (setting.value().matches("[\"'].*")) {
      return ". Remove the quotes.";
    } else if (setting.key().endsWith("bin")
        && (Files.isRegularFile(root.resolve(firstWord))
            || CommandPath.find(firstWord).isPresent())) {
      return ". Put the arguments into %s.".formatted(setting.key().replace("bin", "args"));
    }
    return "";
  }

  /** Returns the lines of a {@link ProjectFile}, with a prefix such as "3b." before each key. */
  public List<String> toLines(String prefix) {
    return settings.entrySet().stream()
        .map(entry -> toLine(prefix + entry.getKey(), entry.getValue().value()))
        .toList();
  }

  static String toLine(String key, String value) {
    return key + "=" + value.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r");
  }

  /** Returns the values without their keys, as a text that differs between programs. */
  public String describeValues() {
    Map<String, String> values = new TreeMap<>();
    settings.forEach((name, setting) -> values.put(name, setting.value()));
    return values.toString();
  }

  /** Returns the files and directories that the arguments name, also within a class path. */
  public List<Path> pathsInArguments() {
    return program().map(UserProgram::arguments).orElse(List.of()).stream()
        .flatMap(argument -> Stream.of(argument.split("[:=]", -1)))
        .map(word -> Path.of(word.replaceFirst("/[*]$", "")))
        .filter(Path::isAbsolute)
        .toList();
  }

  /** Returns whether other settings build and start the same program in the same way. */
  public boolean selectsSameAs(ProgramSettings other) {
    return describeValues().equals(other.describeValues());
  }

  /** Returns whether these settings start a program that was found, or named earlier. */
  public boolean starts(UserProgram found) {
    return source().equals(Optional.of(found.path()))
        || program().equals(Optional.of(found))
        || program().map(own -> own.withArguments(List.of())).equals(Optional.of(found));
  }

  private String valueOf(String name) {
    Setting setting = settings.get(name);
    return setting == null ? "" : setting.value();
  }

  private @Nullable Path pathOf(String name) {
    return settings.containsKey(name) ? fromWorkingDirectory(root.resolve(valueOf(name))) : null;
  }

  /** The value is the binary of a Cargo project, a file of the project, or else a command. */
  private @Nullable Path resolveBin() {
    if (!settings.containsKey("bin")) {
      return null;
    }
    Path name = Path.of(valueOf("bin"));
    boolean isCommand =
        !Files.isRegularFile(root.resolve(name)) && CommandPath.find(name).isPresent();
    return settings.containsKey("cargo") || isCommand ? name : pathOf("bin");
  }

  /** Returns a path in the form in which the user would type it, such as {@code ./cmd/echo}. */
  public static Path fromWorkingDirectory(Path path) {
    Path relative = Path.of("").toAbsolutePath().relativize(path.toAbsolutePath().normalize());
    return relative.startsWith("..") ? relative : Path.of(".").resolve(relative);
  }
}
