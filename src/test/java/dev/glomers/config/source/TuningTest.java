package dev.glomers.config.source;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.spec.MissingTuning;
import dev.glomers.spec.UnusedSettings;
import dev.glomers.support.installation.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Edits a copy of the project's configuration as a user would. */
class TuningTest {
  private static final String INTERVAL = "glomers.gossip.interval";
  private static final String SHARED = "config/application.properties";
  private static final String FILE_OF_3D = FileNames.of("3d-broadcast");

  @TempDir Path root;

  @BeforeEach
  void copyConfiguration() throws IOException {
    for (String name : FileNames.list(Path.of("config"))) {
      prepend("config/" + name, Files.readString(Path.of("config", name)));
    }
  }

  @Test
  void variableOfAnotherToolMayReferToItself() throws IOException {
    prepend(".env", "TOOL_PORT=${TOOL_PORT:-3000}");
    assertThat(warnings("3d")).isEmpty();
  }

  @Test
  void editedValueAppliesWithoutAWarning() throws IOException {
    setIntervalOf3d("50ms");
    assertThat(valueOf("3d", INTERVAL)).isEqualTo("50ms");
    assertThat(warnings("all")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'', sets 335ms",
    "%3d-broadcast., another line",
    "%3d., full name",
    "%3d-brodcast., full name"
  })
  void settingWithoutEffectGetsOneWarning(String prefix, String reason) throws IOException {
    setIntervalOf3d("335ms");
    prepend(SHARED, prefix + INTERVAL + "=50ms");
    assertThat(valueOf("3d", INTERVAL)).isEqualTo("335ms");
    assertThat(warnings("3d")).singleElement().asString().contains("=50ms", reason);
  }

  @Test
  void fileThatOverridesAnEditedValueIsNamed() throws IOException {
    setIntervalOf3d("50ms");
    prepend("config/" + FILE_OF_3D, INTERVAL + "=70ms");
    assertThat(warnings("3d")).singleElement().asString().contains(FILE_OF_3D + " sets 70ms");
  }

  @Test
  void ownFileOfAPartInheritsNoBuiltInTuning() throws IOException {
    for (String part : parts().names()) {
      prepend("mine/" + FileNames.of(part), "glomers.challenge=echo\nglomers.part.workload=echo");
      assertThat(parts().get(part).settings())
          .noneMatch(value -> value.getConfigSourceName().contains(SHARED));
    }
    assertThat(warnings("all")).isEmpty();
  }

  @Test
  void ownFileOfAPartKeepsTheKeysThatTheUserAdded() throws IOException {
    prepend("mine/" + FILE_OF_3D, "glomers.challenge=broadcast");
    prepend(SHARED, "%3d-broadcast.glomers.gossip.guard=5ms");
    assertThat(valueOf("3d", "glomers.gossip.guard")).isEqualTo("5ms");
  }

  @Test
  void copiedFileKeepsItsTuningUnlessTheFileBesideItTunesThePart() throws IOException {
    setIntervalOf3d("335ms");
    prepend("mine/" + FILE_OF_3D, Files.readString(Path.of("config", FILE_OF_3D)));
    prepend("mine/application.properties", INTERVAL + "=1ms");
    assertThat(valueOf("3d", INTERVAL)).isEqualTo("335ms");
    prepend("mine/application.properties", "%3d-broadcast." + INTERVAL + "=2ms");
    assertThat(valueOf("3d", INTERVAL)).isEqualTo("2ms");
  }

  static Stream<String> tunedParts() {
    return FileNames.profilesIn(Path.of("config")).stream()
        .filter(
            part ->
                ConfigFile.read(Path.of("config", FileNames.of(part)))
                    .text()
                    .contains("tuned-properties"));
  }

  @ParameterizedTest
  @MethodSource("tunedParts")
  void copyUnderANewNameIsToldTheLinesThatRestoreItsTuning(String original) throws IOException {
    prepend(
        "config/" + FileNames.of("8-mine"),
        Files.readString(Path.of("config", FileNames.of(original))));
    List<String> warnings = warnings("8");
    assertThat(warnings).isNotEmpty().allMatch(warning -> warning.endsWith(original));

    for (String warning : warnings) {
      prepend(SHARED, warning.replaceAll(".* add (\\S+) to .*", "$1"));
    }

    assertThat(warnings("8")).isEmpty();
    assertThat(parts().get("8-mine").overridden()).isEqualTo(parts().get(original).overridden());
  }

  @Test
  void copyKeepsItsAdviceIfItsNameBeginsWithAnOfficialNumber() throws IOException {
    prepend("config/" + FileNames.of("3d-mine"), Files.readString(Path.of("config", FILE_OF_3D)));

    assertThat(warnings("3d-mine")).singleElement().asString().endsWith("like 3d-broadcast");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3d-broadcast", "3e-broadcast", "4-g-counter", "6c-txn"})
  void officialPartIsOfferedNoValueOfAnotherPart(String part) throws IOException {
    String key = "%" + part + "." + INTERVAL;
    Path file = root.resolve(SHARED);
    Files.writeString(file, Files.readString(file).replace(key, "%typo." + INTERVAL));

    assertThat(new MissingTuning(parts()).warnings(parts().get(part)))
        .singleElement()
        .asString()
        .contains("add " + key + "=<value> to ")
        .endsWith(FileNames.SHARED);
  }

  @Test
  void blanksAtTheEndsOfLinesChangeNoPart() throws IOException {
    Map<String, Map<String, String>> before = settingsByPart();
    for (String name : FileNames.list(root.resolve("config"))) {
      Path file = root.resolve("config").resolve(name);
      Files.writeString(file, Files.readString(file).replace("\n", "  \n"));
    }
    assertThat(settingsByPart()).isEqualTo(before);
  }

  @Test
  void blankAfterABackslashIsNamed() {
    ConfigFile file = new ConfigFile("mine", "a=1,\\\n  2,\\ \n  3\nb=C:\\\\ \n# c \\ \n");
    assertThat(new Misspellings(Set::of).checkLines(file))
        .singleElement()
        .asString()
        .contains("mine, line 2", "blank after its backslash");
  }

  @Test
  void childProfileInheritsTheTuning() throws IOException {
    setIntervalOf3d("335ms");
    prepend(SHARED, "%child.quarkus.config.profile.parent=3d-broadcast");
    assertThat(parts().get("child").overridden()).containsEntry(INTERVAL, "335ms");
  }

  @Test
  void separateProjectInheritsOnlyTheTextbooksTuning() throws IOException {
    String tunedDelay = valueOf("3e", "glomers.textbook.batch-delay");
    Files.delete(root.resolve("config").resolve(FileNames.of("3e-broadcast")));
    Files.writeString(root.resolve(SHARED), "%3e-broadcast.glomers.challenge=broadcast");
    assertThat(valueOf("3e", "glomers.textbook.batch-delay")).isEqualTo(tunedDelay);
    assertThat(valueOf("3e", INTERVAL)).isEqualTo("0s");
  }

  private Map<String, Map<String, String>> settingsByPart() {
    return parts().matching("all").stream().collect(toMap(Part::name, Part::overridden));
  }

  private void setIntervalOf3d(String interval) throws IOException {
    Path file = root.resolve(SHARED);
    String key = "%3d-broadcast." + INTERVAL;
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.removeIf(line -> line.startsWith(key));
    lines.add(key + "=" + interval);
    Files.write(file, lines);
  }

  private String valueOf(String part, String property) {
    return parts().get(part).configuration().getValue(property, String.class);
  }

  private List<String> warnings(String part) {
    List<Part> selected = parts().matching(part);
    List<String> warnings = new ArrayList<>(new UnusedSettings(parts()).warnings(selected));
    selected.forEach(each -> warnings.addAll(new MissingTuning(parts()).warnings(each)));
    return warnings;
  }

  private Parts parts() {
    Installation project = new Installation(root, root.resolve("config"));
    return new Parts(project, root.resolve("mine"), root, getClass().getClassLoader());
  }

  private void prepend(String file, String lines) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, lines + "\n" + (Files.exists(path) ? Files.readString(path) : ""));
  }
}
