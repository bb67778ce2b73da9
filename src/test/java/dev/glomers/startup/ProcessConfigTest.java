package dev.glomers.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.PartProperties;
import dev.glomers.part.PartSources;
import org.junit.jupiter.api.Test;

class ProcessConfigTest {
  @Test
  void commonPropertiesExistAndSpareEveryBuiltInPartTheClassIndex() {
    PartSources parts = PartSources.find();
    assertThat(ProcessConfig.COMMON_PROPERTIES).isSubsetOf(PartProperties.names());
    assertThat(
            parts.files().sourcesOf(parts.names()).stream()
                .flatMap(source -> source.getPropertyNames().stream()))
        .filteredOn(name -> name.matches("glomers\\.(part|textbook)\\..*"))
        .isNotEmpty()
        .isSubsetOf(ProcessConfig.COMMON_PROPERTIES);
  }
}
