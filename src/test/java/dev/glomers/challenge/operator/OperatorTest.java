package dev.glomers.challenge.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import org.junit.jupiter.api.Test;

/**
 * Holds the solutions to the five {@link Property properties} under random scripts. To choose the
 * seeds, run {@code ./mvnw test -Plong -Dtest=OperatorTest -Doperator.seeds=1..20000}.
 */
class OperatorTest {
  @Test
  void everyScriptKeepsTheProperties() {
    long[] seeds = Suite.seedRange("operator.seeds", Suite.choose("1..60", "1..2000", "1..20000"));
    Findings findings = new Findings();
    for (long seed : seeds) {
      Script script = ScriptGenerator.draw(seed);
      Operator.run(script).ifPresent(breach -> findings.add(script, breach));
    }
    assertThat(String.join("", findings.describe())).as("the kinds of failure").isEmpty();
  }
}
