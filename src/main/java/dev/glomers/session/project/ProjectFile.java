package dev.glomers.session.project;

import dev.glomers.config.source.ConfigFile;
import dev.glomers.part.Parts;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.ShellWords;
import dev.glomers.support.text.Spelling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code glomers.properties}, which says which program solves which part.
 *
 * <pre>
 * cargo=.
 * 3.bin=broadcast
 * 3e.bin=batching
 * </pre>
 *
 * <p>A key is a setting, which may follow the number of a challenge or of a part. The settings of a
 * part override those of its challenge, which override those without a number.
 */
public final class ProjectFile {
  public static final String NAME = "glomers.properties";

  private static final List<String> SETTINGS =
      List.of("go", "cargo", "bin", "args", "build", "source");

  private static final String HEADER =
      """
      # Tells glomers check which program solves which part. You may edit this file.
      # A key such as 3.go applies to a whole challenge, and 3d.go to one part.
      # The settings are go, cargo, bin, args, build and source.
      """;

  private final Path root;
  private final String text;
  private final Map<String, String> values;

  private ProjectFile(Path root, ConfigFile file) {
    this.root = root;
    text = file.text();
    values = new TreeMap<>(file.toSource(0).getProperties());
  }

  /**
   * Reads the file in a directory or in the nearest of its parents. If there is none, the result is
   * an empty file in the directory itself, which does not {@linkplain #exists exist} yet.
   *
   * @throws UserError if the file has an unknown key
   */
  public static ProjectFile find(Path directory) {
    for (Path root = directory; root != null; root = root.getParent()) {
      if (Files.isRegularFile(root.resolve(NAME))) {
        ProjectFile file = new ProjectFile(root, ConfigFile.read(root.resolve(NAME)));
        file.requireKnownKeys();
        return file;
      }
    }
    return new ProjectFile(directory, new ConfigFile(NAME, HEADER));
  }

  private void requireKnownKeys() {
    List<String> known = new ArrayList<>();
    for (String part : Parts.find().names()) {
      prefixesOf(part).forEach(prefix -> SETTINGS.forEach(name -> known.add(prefix + name)));
    }
    for (String key : values.keySet()) {
      if (!known.contains(key)) {
        String advice =
            Spelling.closestMatch(key, known)
                .map(match -> "did you mean " + match + "?")
                .orElse("a key looks like 3d.go, and ends with " + String.join(", ", SETTINGS));
        throw new UserError("%s: unknown key: %s; %s".formatted(NAME, key, advice));
      }
    }
  }

  /** Returns the beginnings of the keys that apply to a part, from general to specific. */
  private static List<String> prefixesOf(String partName) {
    if (!partName.matches("\\d.*")) {
      return List.of("", partName + ".");
    }
    String number = partName.split("-", 2)[0];
    return Stream.of("", number.replaceAll("\\D", "") + ".", number + ".").distinct().toList();
  }

  /** Returns the project's directory, as an absolute path. */
  public Path root() {
    return root;
  }

  public boolean exists() {
    return Files.exists(root.resolve(NAME));
  }

  /** Returns the program of a part, with paths that are relative to the working directory. */
  public Optional<ProjectProgram> programOf(String partName) {
    Map<String, String> settings = settingsOf(partName);
    Function<String, @Nullable Path> path =
        name -> settings.containsKey(name) ? resolve(settings.get(name)) : null;
    Path bin = settings.containsKey("bin") ? Path.of(settings.get("bin")) : null;
    List<String> arguments = ShellWords.split(settings.getOrDefault("args", ""));
    if (bin != null && !settings.containsKey("cargo")) {
      // A bare name that is no file of the project is a command on the PATH.
      boolean isFile = bin.getParent() != null || Files.exists(root.resolve(bin));
      bin = isFile ? resolve(bin.toString()) : bin;
    }
    UserProgram program =
        UserProgram.ofOptions(path.apply("go"), path.apply("cargo"), bin, arguments);
    String build = settings.getOrDefault("build", "");
    return Optional.ofNullable(program)
        .map(
            found ->
                new ProjectProgram(found.withFileArgumentsIn(root), build, path.apply("source")));
  }

  private Map<String, String> settingsOf(String partName) {
    Map<String, String> settings = new HashMap<>();
    for (String prefix : prefixesOf(partName)) {
      // A program of another kind inherits nothing.
      if (values.containsKey(prefix + "go")
          || (values.containsKey(prefix + "cargo") && !settings.containsKey("cargo"))
          || (values.containsKey(prefix + "bin") && settings.containsKey("go"))) {
        settings.clear();
      }
      for (String name : SETTINGS) {
        Optional.ofNullable(values.get(prefix + name)).ifPresent(text -> settings.put(name, text));
      }
    }
    settings.values().removeIf(String::isEmpty);
    return settings;
  }

  private Path resolve(String path) {
    return fromWorkingDirectory(root.resolve(path));
  }

  /** Returns a path in the form in which the user would type it, such as {@code ./cmd/echo}. */
  static Path fromWorkingDirectory(Path path) {
    Path relative = Path.of("").toAbsolutePath().relativize(path.toAbsolutePath().normalize());
    return relative.startsWith("..") ? relative : Path.of(".").resolve(relative);
  }

  /** Returns the distinct programs of all parts. */
  public List<ProjectProgram> programs() {
    return Parts.find().names().stream()
        .flatMap(part -> programOf(part).stream())
        .distinct()
        .toList();
  }

  /**
   * Adds programs to the end of the file, and returns the new file.
   *
   * @param programs the programs by the number of their part or challenge, or by an empty string
   *     for all parts
   */
  public ProjectFile add(Map<String, UserProgram> programs) throws IOException {
    StringBuilder newText =
        new StringBuilder(text.isEmpty() || text.endsWith("\n") ? text : text + "\n");
    for (Map.Entry<String, UserProgram> program : programs.entrySet()) {
      String prefix = program.getKey().isEmpty() ? "" : program.getKey() + ".";
      toSettings(program.getValue())
          .forEach((name, value) -> newText.append(prefix + name + "=" + escape(value) + "\n"));
    }
    Files.writeString(root.resolve(NAME), newText);
    return find(root);
  }

  private Map<String, String> toSettings(UserProgram program) {
    Path path = program.path();
    String relative = root.relativize(path.toAbsolutePath().normalize()).toString();
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put(
        program.option().substring("--".length()),
        Files.exists(path) ? (relative.isEmpty() ? "." : relative) : path.toString());
    if (program.binary() != null) {
      settings.put("bin", program.binary());
    }
    if (!program.arguments().isEmpty()) {
      settings.put(
          "args",
          ShellWords.join(
              program.arguments().stream().map(each -> each.replace(root + "/", "")).toList()));
    }
    return settings;
  }

  private static String escape(String value) {
    return value.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r");
  }
}
