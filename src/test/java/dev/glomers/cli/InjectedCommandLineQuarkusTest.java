package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** A user's own command may inject picocli's model, as in any Quarkus application. */
@Tag("long")
@QuarkusTest
class InjectedCommandLineQuarkusTest {
  @Inject CommandLine commandLine;

  @Test
  void injectedCommandLineHasTheCommandsOfGlomers() {
    assertThat(commandLine.getSubcommands()).containsKeys("simulate", "test");
  }
}
