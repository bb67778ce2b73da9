package dev.glomers.part;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PartPropertiesTest {
  @Test
  void nodeKnowsTheNameOfEveryTestOption() {
    assertThat(PartProperties.TEST_OPTIONS)
        .containsExactlyElementsOf(TestOption.ALL.stream().map(TestOption::name).toList());
  }
}
