package dev.glomers.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.PartSources;
import org.junit.jupiter.api.Test;

class ProcessConfigTest {
  @Test
  void noBuiltInPartNeedsTheClassIndex() {
    PartSources parts = PartSources.find();

    assertThat(ProcessConfig.propertiesToCheck(parts.files().sourcesOf(parts.names())))
        .isNotEmpty()
        .noneMatch(name -> name.matches("glomers\\.(part|textbook)\\..*"));
  }
}
