package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.cli.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests where the packaged program reads its configuration, and how it reports invalid settings.
 */
class ConfigurationIT extends LauncherFixture {
  @Test
  void fileInTheWorkingDirectoryConfiguresTheNodeAndIsAnnounced() throws Exception {
    Path file = writeConfig("application.properties", "glomers.challenge=unique-ids");
    Result result = run(Map.of(), INIT + GENERATE, node("1-echo").toString());
    assertThat(result.out()).contains("generate_ok");
    assertThat(result.err()).contains(file.toRealPath().toString()).hasLineCount(1);
  }

  @Test
  @DisabledIf(Shell.NATIVE)
  @Tag("long")
  void filesInTheDirectoryWhereMaelstromStartsNodesAreIgnoredWithANotice() throws Exception {
    writeConfig("application.properties", "glomers.challenge=unique-ids");
    Files.writeString(workDirectory.resolve(".env"), "GLOMERS_CHALLENGE=txn\n");
    String temporaryDirectory = "-Djava.io.tmpdir=" + workDirectory;
    Result result = run(Map.of(), INIT + ECHO, node("1-echo").toString(), temporaryDirectory);
    assertThat(result.out()).contains("echo_ok");
    assertThat(result.err()).contains("ignored", ".env", "application.properties").hasLineCount(1);
  }

  @Test
  void linesOfOtherToolsInTheEnvFileCauseNoErrorAndNoWarning() throws Exception {
    Files.writeString(
        workDirectory.resolve(".env"),
        """
        TOOL_PORT=${TOOL_PORT:-3000}
        TOOL_DIR=C:\\tools\\
        GLOMERS_GOSSIP_INTERVAL=123ms
        """);
    Result result = run(Map.of(), "", glomers("config", "3d"));
    assertThat(result.out()).contains("interval=123ms");
    assertThat(result.err()).doesNotContain("backslash");
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(
      strings = {
        "GLOMERS_DATA_DIR=${BASE}/journals",
        "GLOMERS_DATA_DIR=${MISSING}/journals",
        "GLOMERS_DURABILITY=${GLOMERS_DURABILITY:-disk}",
        "_3B_BROADCAST_GLOMERS_DURABILITY=$DURABILITY",
        "GLOMERS_DURABILITY=${MISSING-disk}",
        "SMALLRYE_CONFIG_LOCATIONS=${SMALLRYE_CONFIG_LOCATIONS:-file}",
        "GLOMERS_GOSSIP_INTERVAL=${INTERVAL:-100ms}"
      })
  void nodeRefusesAnExpandedValueWithItsLine(String line) throws Exception {
    Files.writeString(workDirectory.resolve(".env"), "export BASE=\"$HOME/data\"\n" + line);
    Result result = run(Map.of(), INIT, node("3b-broadcast").toString());
    assertThat(result.status()).isEqualTo(2);
    assertThat(result.err().replaceAll("\\s+", " ")).contains(".env: line 2: ");
    assertThat(workDirectory.resolve("$HOME")).doesNotExist();
  }

  @Test
  void nodeNamesTheLineOfAValueThatItsBeanRefuses() throws Exception {
    writeConfig(
        "application.properties",
        "glomers.gossip.retry-interval : 0s\r\na=\\\r\nglomers.gossip.retry-interval");
    assertThat(run(Map.of(), INIT, node("3b-broadcast").toString()).err())
        .contains("application.properties: line 1: glomers.gossip.retry-interval: too small");
  }

  @ParameterizedTest
  @ValueSource(strings = {"simulate", "test", "watch"})
  void commandNamesTheLineOfAnUnknownFault(String command) throws Exception {
    writeConfig("application.properties", "\nglomers.part.nemesis=kil");
    assertThat(run(Map.of(), "", glomers(command, "3b")).err().replaceAll("\\s+", " "))
        .contains(": line 2: glomers.part.nemesis: no fault kil");
  }

  @Test
  @Tag("long")
  void commandNamesTheLineOfARefusedValue() throws Exception {
    Path file = writeConfig("application.properties", "# Mine\nglomers.data-dir=~/journals");
    assertThat(run(Map.of(), "", glomers("config", "3b")).err().replaceAll("\\s+", " "))
        .contains("application.properties: line 2: glomers.data-dir: cannot read \"~/journals\"");

    Files.delete(file);
    Files.writeString(workDirectory.resolve(".env"), "GLOMERS_PART_RATE=${RATE:-5}");
    assertThat(run(Map.of(), "", glomers("simulate", "3b")).err().replaceAll("\\s+", " "))
        .contains(".env: line 1: glomers.part.rate");

    Files.writeString(workDirectory.resolve(".env"), "GLOMERS_PART_RATE=5");
    assertThat(run(Map.of(), "", glomers("simulate", "3b", "--rate", "-1")).err())
        .contains("range")
        .doesNotContain(".env:");
  }

  @Test
  void profileWithoutACommandRunsThatPartsNode() throws Exception {
    writeConfig("application-ids.properties", "glomers.challenge=unique-ids");
    Map<String, String> profiles = Map.of("QUARKUS_PROFILE", "1-echo,ids");
    assertThat(run(profiles, INIT + GENERATE, glomers()).out()).contains("generate_ok");
  }

  @Test
  @DisabledIf(Shell.NATIVE)
  @Tag("long")
  void jarRunsThePartThatTheProfileSystemPropertyNames() throws Exception {
    String jar = TARGET.resolve("quarkus-app/quarkus-run.jar").toString();
    assertEchoesQuietly(
        run(Map.of(), INIT + ECHO, java(), "-Dquarkus.profile=1-echo", "-jar", jar));
  }

  /** Each source replaces the echo challenge by one that cannot answer the echo workload. */
  @ParameterizedTest
  @ValueSource(strings = {"%prod key", "locations", "option"})
  @Tag("long")
  void simulatedAndRealNodesOfATestReadTheSameSource(String source) throws Exception {
    String setting = "glomers.challenge=unique-ids";
    Map<String, String> variables = new HashMap<>();
    List<String> options = new ArrayList<>(List.of("1", "--time-limit", "1", "--shrink", "0s"));
    switch (source) {
      case "%prod key" -> writeConfig("application.properties", "%prod." + setting);
      case "locations" -> {
        Files.writeString(workDirectory.resolve("extra.properties"), setting);
        variables.put("QUARKUS_CONFIG_LOCATIONS", "extra.properties");
      }
      default -> options.addAll(List.of("-Dglomers.challenge=${other}", "-Dother=unique-ids"));
    }
    for (String command : List.of("simulate", "test")) {
      String[] arguments =
          Stream.concat(Stream.of(command), options.stream()).toArray(String[]::new);
      Result result = run(variables, "", glomers(arguments));
      assertThat(result.out()).as("%s: %s", command, result).contains("unsupported message type");
      assertThat(result.status()).isEqualTo(1);
    }
  }

  @Test
  void environmentVariableOverridesThePartsPropertiesFile() throws Exception {
    Map<String, String> environment = Map.of("GLOMERS_CHALLENGE", "unique-ids");
    assertThat(run(environment, INIT + GENERATE, node("1-echo").toString()).out())
        .contains("generate_ok");
  }

  @Test
  @DisabledIf(Shell.NATIVE)
  @Tag("long")
  void systemPropertyOverridesAnEnvironmentVariable() throws Exception {
    Map<String, String> environment =
        Map.of("GLOMERS_CHALLENGE", "txn", "JAVA_TOOL_OPTIONS", "-Dglomers.challenge=unique-ids");
    assertThat(run(environment, INIT + GENERATE, node("1-echo").toString()).out())
        .contains("generate_ok");
  }

  @Test
  @Tag("long")
  void propertiesWithHyphensAndNestedNamesAreAcceptedAsEnvironmentVariables() throws Exception {
    Map<String, String> variables =
        Map.of(
            "GLOMERS_PART_AGAIN_NEMESIS", "partition",
            "GLOMERS_PART_LIMIT_MSGS_PER_OP", "1",
            "GLOMERS_KAFKA_MAX_POLL_ENTRIES", "3",
            "GLOMERS_DRAIN_TIMEOUT", "2s");
    assertEchoesQuietly(run(variables, INIT + ECHO, node("1-echo").toString()));
  }

  @Test
  @DisabledIf(Shell.NATIVE)
  @Tag("long")
  void invalidPropertyStopsTheNodeWithAOneLineError() throws Exception {
    Map<String, String> partByProperty =
        Map.of(
            "glomers.drain-timeout=soon", "1-echo",
            "glomers.drain-timout=1s", "1-echo",
            "glomers.gossip.retry-interval=0s", "3d-broadcast",
            "glomers.gossip.store-delay=-PT1S", "4-g-counter",
            "glomers.kafka.max-poll-entries=0", "5a-kafka",
            "glomers.txn.catch-up-timeout=-PT1S", "6c-txn");
    for (String property : partByProperty.keySet()) {
      String jar = TARGET.resolve("quarkus-app/quarkus-run.jar").toString();
      String part = partByProperty.get(property);
      Result result = run(Map.of(), "", java(), "-D" + property, "-jar", jar, "node", part);
      assertThat(result.err()).contains(property.replaceAll("=.*", "")).hasLineCount(1);
      assertThat(result.out()).isEmpty();
      assertThat(result.status()).isEqualTo(2);
    }
  }

  @Test
  @Tag("long")
  void misspelledEnvironmentVariableIsRejectedWithASuggestion() throws Exception {
    String name = "GLOMERS_KAFKA_MAX_POLL_ENTRIE";
    for (String[] command : new String[][] {{node("5c-kafka").toString()}, glomers("parts")}) {
      Result result = run(Map.of(name, "all"), "", command);
      assertThat(result.err())
          .startsWith("glomers: " + name + ": ")
          .endsWith("did you mean " + name + "S?\n")
          .hasLineCount(1);
      assertThat(result.out()).isEmpty();
      assertThat(result.status()).isEqualTo(2);
    }
  }

  @Test
  @Tag("long")
  void misspelledPropertyInAPartsFileStopsBothTheNodeAndTheSimulation() throws Exception {
    Path copy = copyBuild("copy");
    Path file = copy.resolveSibling("config/application-1-echo.properties");
    Files.writeString(file, Files.readString(file) + "\nglomers.kafka.max-pol-entries=1\n");
    for (String[] command :
        new String[][] {
          {copy.resolve("nodes/1-echo").toString()},
          {copy.resolve("glomers").toString(), "simulate", "1"}
        }) {
      Result result = run(Map.of(), "", command);
      assertThat(result.err()).contains("glomers.kafka.max-pol-entries").hasLineCount(1);
      assertThat(result.status()).isNotZero();
    }
  }

  @Test
  @Tag("long")
  void missingConfigurationDirectoryIsReportedInOneLine() throws Exception {
    Path standalone = Files.move(copyBuild("copy"), workDirectory.resolve("standalone"));
    Files.move(standalone.resolve("quarkus-app/config"), workDirectory.resolve("gone"));
    Result result = run(Map.of(), "", standalone.resolve("nodes/1-echo").toString());
    assertThat(result.err()).contains("no parts in", "config").hasLineCount(1);
    assertThat(result.status()).isEqualTo(2);
  }

  @Test
  @Tag("long")
  void quarkusProfileSelectsThePartUnlessAnArgumentDoes() throws Exception {
    Map<String, String> variable = Map.of("QUARKUS_PROFILE", "1-echo");
    assertEchoesQuietly(run(variable, INIT + ECHO, glomers("node")));
    assertEchoesQuietly(
        run(Map.of("QUARKUS_PROFILE", "6c-txn"), INIT + ECHO, node("1-echo").toString()));
  }

  @Test
  @DisabledIf(Shell.NATIVE)
  @Tag("long")
  void profileSystemPropertyOverridesTheProfileVariable() throws Exception {
    Map<String, String> variable = Map.of("QUARKUS_PROFILE", "1-echo");
    String jar = TARGET.resolve("quarkus-app/quarkus-run.jar").toString();
    String property = "-Dquarkus.profile=2-unique-ids";
    String[] command = {java(), property, "-jar", jar, "node"};
    assertThat(run(variable, INIT + GENERATE, command).out()).contains("generate_ok");
  }

  @Test
  void nodeWarnsOfMisspelledPropertiesWithTheRightNames() throws Exception {
    Result result =
        run(
            Map.of(),
            INIT + ECHO,
            node("1-echo").toString(),
            "-Dglomers.textbook.batch-dealy=1s",
            "-Dglomers.part.rat=1",
            "-Dglomer.gossip.guard=1s");
    assertEchoes(result);
    assertThat(result.err())
        .contains("glomers.textbook.batch-delay?", "glomers.part.rate?", "glomers.gossip.guard?")
        .hasLineCount(3);
  }

  @Test
  void nodeSaysOnceThatADurationWithoutAUnitMeansSeconds() throws Exception {
    Map<String, String> variable = Map.of("GLOMERS_GOSSIP_INTERVAL", "200");
    Result result = run(variable, INIT + ECHO, node("1-echo").toString());
    assertEchoes(result);
    assertThat(result.err()).contains("gossip.interval=200 means 200 seconds").hasLineCount(1);
  }

  @Test
  void nodeThatRejectsAMisspelledPropertySuggestsTheRightName() throws Exception {
    Result result = run(Map.of(), "", node("1-echo").toString(), "-Dglomers.gossip.gard=1s");
    assertThat(result.err()).contains("glomers.gossip.guard?").hasLineCount(1);
  }

  @Test
  void configShowsTheOverriddenTuningBelowTheValueInEffect() throws Exception {
    writeConfig("application.properties", "%prod.glomers.gossip.interval=9ms");
    assertThat(run(Map.of(), "", glomers("config", "3d")).out())
        .contains("\n%prod.glomers.gossip.interval=9ms\n# instead of %3d-broadcast.")
        .as("the program's own settings of Quarkus are not the user's")
        .doesNotContain("quarkus.");
  }

  @Test
  @Tag("long")
  void userDirIsTheWorkingDirectory() throws Exception {
    Path launchers = copyBuild("copy").resolve("nodes");
    // Without a pending request, the node could exit before it has created its journal.
    String read =
        """
        {"src":"c1","dest":"n0","body":{"type":"read","msg_id":2,"key":1}}
        """;
    run(
        Map.of(),
        INIT + read,
        launchers.resolve("lin-kv").toString(),
        "-Dglomers.drain-timeout=1m",
        "-Dglomers.durability=disk",
        "-Dglomers.data-dir=${user.dir}/data");
    assertThat(workDirectory.resolve("data/n0.journal")).exists();
  }

  private Path writeConfig(String fileName, String text) throws IOException {
    Path config = Files.createDirectories(workDirectory.resolve("config"));
    return Files.writeString(config.resolve(fileName), text);
  }
}
