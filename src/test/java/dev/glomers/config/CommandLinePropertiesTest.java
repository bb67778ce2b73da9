package dev.glomers.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class CommandLinePropertiesTest {
  /** A command line with only options sets the properties a second time, to show the help. */
  @Test
  void clearAlsoUndoesAnEarlierCallOfSet() {
    CommandLineProperties.set(Map.of("example.option", "1"));
    CommandLineProperties.set(Map.of());
    CommandLineProperties.clear();

    assertThat(System.getProperty("example.option")).isNull();
  }
}
