package dev.glomers.session.project;

import dev.glomers.config.source.ConfigFile;
import dev.glomers.config.source.ValueLines;
import dev.glomers.part.Parts;
import dev.glomers.session.project.ProgramSettings.Setting;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.ShellWords;
import dev.glomers.support.text.Spelling;
import io.smallrye.config.ConfigValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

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
 * part override those of its challenge, which override those without a number. Instances are
 * immutable.
 */
public final class ProjectFile {
  public static final String NAME = "glomers.properties";

  private static final long MAX_MEGABYTES = 1;

  /** The settings that select a program. Beside {@code cargo}, {@code bin} selects a binary. */
  private static final List<String> KINDS = List.of("go", "cargo", "bin");

  private static final List<String> SETTINGS =
      List.of("go", "cargo", "bin", "args", "build", "source", "program");

  private final List<String> partNames;
  private final Path root;
  private final String text;
  private final Map<String, Setting> settingsByKey = new TreeMap<>();

  private ProjectFile(List<String> partNames, Path root, String text) {
    this.partNames = partNames;
    this.root = root;
    this.text = text;
    for (ConfigValue line : new ConfigFile(NAME, text).parse()) {
      settingsByKey.put(
          line.getName(),
          new Setting(line.getName(), line.getValue(), ValueLines.locationOf(line)));
    }
  }

  /** Returns the nearest directory of the repository that has the file, or else the given one. */
  public static Path findRoot(Path directory) {
    return possibleRoots(directory).stream()
        .filter(ProjectFile::existsIn)
        .findFirst()
        .orElse(directory);
  }

  /** Returns a directory and its ancestors, up to the root of its Git repository if it has one. */
  public static List<Path> possibleRoots(Path directory) {
    List<Path> roots = new ArrayList<>();
    for (Path root = directory; root != null; root = isRepository(root) ? null : root.getParent()) {
      roots.add(root);
    }
    return roots;
  }

  public static boolean isRepository(Path directory) {
    return Files.exists(directory.resolve(".git"));
  }

  public static boolean existsIn(Path directory) {
    return Files.isRegularFile(directory.resolve(NAME));
  }

  /**
   * Reads the file of a project. If the project has none, the result names no program.
   *
   * @throws UserError if the file is too large, has an unknown key, or gives a part two programs
   */
  public static ProjectFile read(Path root) throws IOException {
    List<String> partNames = Parts.find().names();
    if (!existsIn(root)) {
      return new ProjectFile(partNames, root, "");
    }
    Path path = root.resolve(NAME);
    UserError.throwUnless(
        Files.size(path) <= MAX_MEGABYTES << 20,
        "%s is larger than the limit of %d MB".formatted(path, MAX_MEGABYTES));
    ProjectFile file = new ProjectFile(partNames, root, ConfigFile.read(path).text());
    file.requireKnownKeys();
    file.settingsByKey.values().forEach(ProjectFile::requireUsableValue);
    file.programs().forEach(ProgramSettings::requireOneProgram);
    return file;
  }

  private void requireKnownKeys() {
    List<String> known = new ArrayList<>();
    for (String part : partNames) {
      prefixesOf(part).forEach(prefix -> SETTINGS.forEach(name -> known.add(prefix + name)));
    }
    for (Setting setting : settingsByKey.values()) {
      String key = setting.key();
      if (!known.contains(key)) {
        String advice =
            Spelling.closestMatch(key, known)
                .map(match -> "did you mean " + match + "?")
                .orElse("a key looks like 3d.go, and ends with " + String.join(", ", SETTINGS));
        throw new UserError("%s: unknown key: %s; %s".formatted(setting.location(), key, advice));
      }
    }
  }

  /** A value ends up in paths and commands, which cannot hold every character. */
  private static void requireUsableValue(Setting setting) {
    try {
      Path unused = Path.of(setting.value());
    } catch (InvalidPathException e) {
      throw new UserError(
          "%s: the value of %s is invalid: %s"
              .formatted(setting.location(), setting.key(), e.getReason()));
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

  public String text() {
    return text;
  }

  /**
   * Returns the settings of a part, or empty if no key names a program for the part.
   *
   * @param partName the name of a part, or its number
   */
  public Optional<ProgramSettings> settingsOf(String partName) {
    return settingsOf(partName, partName);
  }

  /**
   * Returns the settings of a part that borrows a donor's program, and keeps its own other keys.
   */
  public Optional<ProgramSettings> settingsOf(String partName, String donor) {
    Map<String, Setting> settings = new TreeMap<>();
    for (String prefix :
        Stream.concat(prefixesOf(donor).stream(), prefixesOf(partName).stream())
            .distinct()
            .toList()) {
      Map<String, Setting> overrides = settingsWithPrefix(prefix);
      // The arguments and the build of a program do not fit a program of another kind.
      if (changesKind(settings, overrides) || settingsByKey.containsKey(prefix + "program")) {
        settings.clear();
      }
      // The source file of one program says nothing about another.
      if (kindOf(overrides).isPresent() || overrides.containsKey("args")) {
        settings.remove("source");
      }
      settings.putAll(overrides);
    }
    settings.values().removeIf(setting -> setting.value().isEmpty());
    return kindOf(settings).map(kind -> new ProgramSettings(root, settings));
  }

  public boolean assigns(String partNumber) {
    return settingsOf(partNumber).isPresent();
  }

  private Map<String, Setting> settingsWithPrefix(String prefix) {
    Map<String, Setting> settings = new TreeMap<>();
    for (String name : SETTINGS) {
      Setting setting = settingsByKey.get(prefix + name);
      if (setting != null) {
        settings.put(name, setting);
      }
    }
    Setting program = settings.remove("program");
    if (program != null) {
      settings.clear();
      List<String> words = ShellWords.split(program.value());
      for (int i = 0; i < words.size(); i += 2) {
        UserError.throwUnless(
            words.get(i).matches("--(go|cargo|bin)") && i + 1 < words.size(),
            "%s: %s takes options such as --cargo . --bin echo"
                .formatted(program.location(), program.key()));
        settings.put(
            words.get(i).substring("--".length()),
            new Setting(program.key(), words.get(i + 1), program.location()));
      }
    }
    return settings;
  }

  private static boolean changesKind(Map<String, Setting> general, Map<String, Setting> specific) {
    String before = kindOf(general).orElse("");
    String after = kindOf(specific).orElse("");
    boolean selectsCargoBinary = before.equals("cargo") && after.equals("bin");
    return !before.isEmpty() && !after.isEmpty() && !before.equals(after) && !selectsCargoBinary;
  }

  private static Optional<String> kindOf(Map<String, Setting> settings) {
    return KINDS.stream().filter(settings::containsKey).findFirst();
  }

  /** Returns the distinct settings of all parts. */
  public List<ProgramSettings> programs() {
    return partNames.stream().flatMap(part -> settingsOf(part).stream()).distinct().toList();
  }

  /** Returns the program that the keys without a number name. */
  public Optional<UserProgram> programOfAllParts() {
    return new ProgramSettings(root, settingsWithPrefix("")).program();
  }

  /** Returns whether a program is that of some part. */
  public boolean uses(UserProgram program) {
    return programs().stream().anyMatch(settings -> settings.starts(program));
  }

  /** Returns the lines that assign programs to parts that have no keys. */
  public List<String> toLines(Map<String, UserProgram> programsByPartNumber) {
    List<String> lines = new ArrayList<>();
    programsByPartNumber.forEach(
        (part, program) -> lines.addAll(ProgramSettings.of(root, program).toLines(part + ".")));
    return lines;
  }

  /** Returns the one line that, at the end of this file, assigns a program to a part. */
  public String toOverridingLine(String partNumber, UserProgram program) {
    ProgramSettings wanted = ProgramSettings.of(root, program);
    for (String line : wanted.toLines(partNumber + ".")) {
      if (with(List.of(line)).settingsOf(partNumber).filter(wanted::selectsSameAs).isPresent()) {
        return line;
      }
    }
    List<String> options = new ArrayList<>();
    wanted.settings().forEach((name, each) -> options.addAll(List.of("--" + name, each.value())));
    return ProgramSettings.toLine(partNumber + ".program", ShellWords.join(options));
  }

  /** Returns a copy with further lines. The file on disk is unchanged. */
  public ProjectFile with(List<String> lines) {
    return lines.isEmpty() ? this : withText(text + "\n" + String.join("\n", lines) + "\n");
  }

  /** Returns a copy with another text. The file on disk is unchanged. */
  public ProjectFile withText(String newText) {
    return new ProjectFile(partNames, root, newText);
  }
}
