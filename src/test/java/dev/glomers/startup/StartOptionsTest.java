package dev.glomers.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartOptionsTest {
  @Test
  void optionsAreFoundInEitherFormButNotAmongTheArgumentsOfAProgram() {
    assertThat(parse("-Da=1=2 test -D b --solution=textbook --parts mine 3d -- -Dc=3 --parts x"))
        .isEqualTo(
            new StartOptions(
                Map.of("a", "1=2", "b", "", "glomers.solution", "textbook"),
                "mine",
                List.of("test", "3d", "--", "-Dc=3", "--parts", "x")));
  }

  @Test
  void propertyWithoutANameIsRejected() {
    assertThatThrownBy(() -> parse("parts -D=1")).hasMessageContaining("needs the name");
  }

  @ParameterizedTest
  @CsvSource({
    "-Dquarkus.profile=3d,         true",
    "node,                         true",
    "node 3d --solution textbook,  true",
    "node --help,                  false",
    "node 3d surplus,              false",
    "simulate 3d,                  false"
  })
  void argumentsAloneDecideWhetherTheProcessIsANode(String line, boolean runsNode) {
    assertThat(parse(line).runsNode()).isEqualTo(runsNode);
  }

  private static StartOptions parse(String line) {
    return StartOptions.parse(line.split(" "));
  }
}
