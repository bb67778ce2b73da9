package dev.glomers.part;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.config.DeclaredProperties;
import dev.glomers.config.source.ConfigFile;
import dev.glomers.config.source.Ordinals;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;

/** Tests that {@code application.properties} shows all tuning, with the defaults of the code. */
class DefaultTuningTest {
  private final ConfigSource file =
      ConfigFile.read(Path.of("src/main/resources/application.properties")).toSource(250);

  @Test
  void fileListsEveryTuningPropertyWithItsDefault() {
    Map<String, String> defaults = new TreeMap<>();
    DeclaredProperties.mappings().forEach(mapping -> defaults.putAll(mapping.getProperties()));
    defaults.values().removeIf(value -> value == null);
    defaults.keySet().removeIf(name -> name.matches("glomers\\.(challenge|part\\..*)"));

    Map<String, String> listed = new TreeMap<>(file.getProperties());
    listed.keySet().removeIf(name -> !name.startsWith("glomers."));
    listed.keySet().removeAll(DeclaredProperties.ofInjectionPoints());
    assertThat(listed).isEqualTo(defaults);
  }

  @Test
  void fileSetsEveryPropertyThatATextbookSolutionInjects() {
    assertThat(DeclaredProperties.ofInjectionPoints())
        .filteredOn(name -> name.startsWith("glomers.textbook."))
        .isNotEmpty()
        .isSubsetOf(file.getPropertyNames());
  }

  @Test
  void fileHasThePriorityOfDefaults() {
    assertThat(file.getOrdinal()).isEqualTo(Ordinals.DEFAULTS);
  }
}
