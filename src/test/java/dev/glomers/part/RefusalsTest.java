package dev.glomers.part;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.glomers.simulation.Simulation;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.installation.Installation;
import io.smallrye.config.ConfigMapping;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the message about a refused value of a part names the line that sets the value. */
class RefusalsTest {
  private static final String SHARED = "config/application.properties";
  private static final String WORKING = "work/config/application.properties";

  @TempDir Path root;

  @BeforeEach
  void writePart() throws IOException {
    write(
        "config/application-p.properties",
        """
        glomers.challenge=broadcast
        glomers.part.workload=broadcast
        glomers.part.time-limit=1
        tuned-properties=glomers.gossip.interval
        """);
    write("work/empty", "");
  }

  @Test
  void tuningIsNamedByTheLineOfItsOwnPart() throws IOException {
    write(
        SHARED,
        """
        %other.glomers.gossip.interval=335.5ms
        %p.glomers.gossip.interval=335.5ms
        %third.glomers.gossip.interval=335.5ms
        """);
    assertThat(refusal()).startsWith(at(SHARED, 2) + "glomers.gossip.interval: cannot read");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SHARED,
        "config/application-prod.properties",
        "mine/application.properties",
        ".env",
        WORKING,
        "work/.env"
      })
  void eachFileIsNamed(String file) throws IOException {
    write(file, "# Mine\nglomers.gossip.guard=soon");
    assertThat(refusal()).startsWith(at(file, 2));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "glomers.gossip.guard=-1s",
        "glomers.gossip.guard=",
        "glomers.gossip.guard=${not.set}",
        "glomers.gossip.guard=${glomers.gossip.guard}",
        "glomers.gossip.gard=1s",
        "glomers.gossip.topology=ring",
        "glomers.gossip.retry-interval=0s",
        "glomers.challenge=missing",
        "glomers.part.rate=-1",
        "glomers.part.again.node-count=many",
        "glomers.part.faults=kill 0",
        "mine=C:\\users",
        "config_ordinal=high"
      })
  void eachKindOfMistakeIsLocatedOnce(String line) throws IOException {
    // The working directory overrides the part's file, but an unreadable file there is skipped.
    String file = line.startsWith("glomers.") ? WORKING : SHARED;
    write(file, "\n" + line);
    assertThat(refusal()).startsWith(at(file, 2)).containsOnlyOnce(": line ");
  }

  static Stream<Arguments> syntaxes() {
    return Stream.of(
        arguments("\ufeff# a\r\n\r\nKEY=soon\r\n", 3),
        arguments("a=1\rKEY soon\r", 2),
        arguments("a=1,\\\n  KEY=1s\nKEY : \\\n  soon\nb=\\\nKEY=soon", 3),
        arguments("# a \\\n! b \\\nc=C:\\\\\n  KEY=soon", 4),
        arguments("KEY=soon\nKEY=1s\nKEY=soon\n#KEY=soon", 3),
        arguments("%p.KEY=soon\nKEY=soon", 1),
        arguments("\n%other,p.KEY=soon\n%other.KEY=soon", 2));
  }

  @ParameterizedTest
  @MethodSource("syntaxes")
  void lineThatWinsIsNamedInEverySyntax(String text, int line) throws IOException {
    write(SHARED, text.replace("KEY", "glomers.gossip.guard"));
    assertThat(refusal()).startsWith(at(SHARED, line));
  }

  @Test
  void variableOfAProfileWinsOverAPlainVariable() throws IOException {
    write(".env", "_P_GLOMERS_GOSSIP_RETRY_INTERVAL=0s\nGLOMERS_GOSSIP_RETRY_INTERVAL=0s");
    assertThat(refusal()).startsWith(at(".env", 1));
  }

  @Test
  void referenceIsFollowed() throws IOException {
    write(SHARED, "glomers.gossip.guard=${my.guard}");
    write(WORKING, "\nmy.guard=soon");
    assertThat(refusal())
        .startsWith(at(SHARED, 1))
        .endsWith("(my.guard is from " + root.resolve(WORKING) + ": line 2)");
  }

  @Test
  void defaultsThatCopyAValueAddNoMessage() throws IOException {
    write(SHARED, "%p.glomers.durability=dsk");
    assertThat(refusal())
        .startsWith(at(SHARED, 1) + "%p.glomers.durability:")
        .containsOnlyOnce("dsk");
  }

  @Test
  void defaultIsNamedByTheLineThatItCopies() throws IOException {
    write(WORKING, "glomers.challenge=lin-kv\nglomers.durability=seq-kv");
    assertThat(refusal()).startsWith(at(WORKING, 2));
  }

  @Test
  void overriddenLineIsNotBlamed() throws IOException {
    write(SHARED, "glomers.gossip.retry-interval=1s");
    assertThat(refusal(part -> simulate(part.with(Map.of("glomers.gossip.retry-interval", "0s")))))
        .startsWith("glomers.gossip.retry-interval: too small");
  }

  @ConfigMapping(prefix = "refusals")
  interface OwnConfig {
    int size();
  }

  @Test
  void valueOfAUsersMappingIsLocatedAndStaysSecret() throws IOException {
    write(".env", "\nREFUSALS_SIZE=made-up-password");
    assertThat(refusal(part -> part.config(OwnConfig.class)))
        .startsWith(at(".env", 2))
        .doesNotContain("made-up-password");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "nemesis | pause, kil",
        "nemesis[0] | kil",
        "again.nemesis | kil",
        "latency-dist | kil",
        "topology | kil",
        "workload | kil"
      })
  void optionThatOnlyTheRunRefusesIsLocated(String name, String value) throws IOException {
    write(WORKING, "\nglomers.part." + name + "=" + value);
    assertThat(refusal()).startsWith(at(WORKING, 2) + "glomers.part." + name + ": ");
  }

  @Test
  void faultIsTracedToTheListThatHasIt() throws IOException {
    write(WORKING, "glomers.part.nemesis=pause\nglomers.part.check.required-faults=kil");
    assertThat(refusal(part -> simulateWithFault(part, "kil"))).startsWith(at(WORKING, 2));
    assertThat(refusal(part -> simulateWithFault(part, "other"))).doesNotContain(": line ");
  }

  private static void simulateWithFault(Part part, String fault) {
    simulate(part, part.tests().get(0).but().nemesis(List.of(fault)).build());
  }

  private static void simulate(Part part) {
    part.tests().forEach(test -> simulate(part, test));
  }

  private static void simulate(Part part, OfficialTest test) {
    try {
      Simulation.of(part, test).until(0).run(1);
    } catch (RuntimeException e) {
      throw Refusals.locateOption(part, e);
    }
  }

  private String refusal() {
    return refusal(RefusalsTest::simulate);
  }

  private String refusal(Consumer<Part> use) {
    Installation project = new Installation(root, root.resolve("config"));
    ClassLoader loader = getClass().getClassLoader();
    Throwable failure =
        catchThrowable(
            () ->
                use.accept(
                    new Parts(project, root.resolve("mine"), root.resolve("work"), loader)
                        .get("p")));
    return ErrorReport.userMessage(failure).orElseThrow(() -> new AssertionError(failure));
  }

  private String at(String file, int line) {
    return root.resolve(file) + ": line " + line + ": ";
  }

  private void write(String file, String text) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }
}
