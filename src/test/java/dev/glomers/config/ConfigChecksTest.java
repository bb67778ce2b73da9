package dev.glomers.config;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ConfigChecksTest {
  @Test
  void valueBelowTheMinimumIsRejectedWithThePropertysName() {
    assertThatCode(() -> ConfigChecks.requireAtLeast(3, 3, "glomers.x")).doesNotThrowAnyException();
    assertThatThrownBy(() -> ConfigChecks.requireAtLeast(3, 2, "glomers.x"))
        .hasMessage("glomers.x: too small: 2 (allowed: at least 3)");
  }
}
