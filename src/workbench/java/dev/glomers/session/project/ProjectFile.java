package dev.glomers.session.project;

import dev.glomers.config.source.ConfigFile;
import dev.glomers.part.Parts;
import dev.glomers.session.project.ProgramSettings.Setting;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Spelling;
import dev.glomers.support.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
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
      List.of("go", "cargo", "bin", "args", "build", "source");

  /** The first line of every file that a release of {@code glomers check} has written. */
  private static final String GENERATED_MARK =
      "# Tells glomers check which program solves which part. You may edit this file.";

  private static final String HEADER =
      GENERATED_MARK
          + """

          # A key such as 3.go applies to a whole challenge, and 3d.go to one part.
          # A part without a key uses the program of the part before it.
          # The settings are go, cargo, bin, args, build and source.
          """;

  private final List<String> partNames;
  private final Path root;
  private final String text;
  private final Map<String, String> values;

  private ProjectFile(List<String> partNames, Path root, String text) {
    this.partNames = partNames;
    this.root = root;
    this.text = text;
    values = new TreeMap<>(new ConfigFile(NAME, text).toSource(0).getProperties());
  }

  /** Returns the nearest directory that has the file, or else the given directory. */
  public static Path findRoot(Path directory) {
    for (Path root = directory; root != null; root = root.getParent()) {
      if (existsIn(root)) {
        return root;
      }
    }
    return directory;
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
      return new ProjectFile(partNames, root, HEADER);
    }
    Path path = root.resolve(NAME);
    UserError.throwUnless(
        Files.size(path) <= MAX_MEGABYTES << 20,
        "%s is larger than the limit of %d MB".formatted(path, MAX_MEGABYTES));
    ProjectFile file = new ProjectFile(partNames, root, ConfigFile.read(path).text());
    file.requireKnownKeys();
    file.programs().forEach(ProgramSettings::requireOneProgram);
    return file;
  }

  private void requireKnownKeys() {
    List<String> known = new ArrayList<>();
    for (String part : partNames) {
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

  /** Returns whether {@code glomers check} began this file, and so may add lines to it. */
  public boolean isGenerated() {
    return text.startsWith(GENERATED_MARK);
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
  Optional<ProgramSettings> settingsOf(String partName, String donor) {
    Map<String, Setting> settings = new TreeMap<>();
    for (String prefix :
        Stream.concat(prefixesOf(donor).stream(), prefixesOf(partName).stream())
            .distinct()
            .toList()) {
      Map<String, Setting> overrides = settingsWithPrefix(prefix);
      // The arguments and the build of a program do not fit a program of another kind.
      if (changesKind(settings, overrides)) {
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

  /** Returns whether a key with the number of this very part names a program. */
  public boolean hasKeyFor(String partNumber) {
    return kindOf(settingsWithPrefix(partNumber + ".")).isPresent();
  }

  private Map<String, Setting> settingsWithPrefix(String prefix) {
    Map<String, Setting> settings = new TreeMap<>();
    for (String name : SETTINGS) {
      String value = values.get(prefix + name);
      if (value != null) {
        settings.put(name, new Setting(prefix + name, value));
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

  /** Returns the lines that assign programs to parts, given the programs by the parts' numbers. */
  public List<String> toLines(Map<String, UserProgram> programs) {
    List<String> lines = new ArrayList<>();
    programs.forEach(
        (number, program) -> {
          Map<String, Setting> settings = ProgramSettings.of(root, program).settings();
          for (String name : SETTINGS) {
            Setting setting = settings.get(name);
            if (setting != null) {
              lines.add(number + "." + name + "=" + escape(setting.value()));
            }
          }
        });
    return lines;
  }

  private static String escape(String value) {
    return value.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r");
  }

  /** Returns a copy that also assigns these programs to parts. The file on disk is unchanged. */
  public ProjectFile with(Map<String, UserProgram> programs) {
    String separator = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
    return new ProjectFile(
        partNames, root, text + separator + String.join("\n", toLines(programs)) + "\n");
  }

  public void save() throws IOException {
    TextFiles.replace(root.resolve(NAME), text);
  }
}
