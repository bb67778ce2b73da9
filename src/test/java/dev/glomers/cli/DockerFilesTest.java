package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.glomers.manual.CodeBlock;
import dev.glomers.manual.ManualPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/**
 * Checks that the README, compose.yaml, the Dockerfile and the workflow docker.yml fit each other.
 * Only that workflow runs them.
 */
class DockerFilesTest {
  /** Matches a workflow's command that passes one command, group 2, to a shell in a container. */
  private static final Pattern COMMAND_FOR_SHELL = Pattern.compile("(.*) <<<'(.*)'( &)?");

  private final String dockerfile;
  private final ObjectNode services;

  DockerFilesTest() throws IOException {
    dockerfile = Files.readString(Path.of("docker/Dockerfile"));
    services = (ObjectNode) yaml("docker/compose.yaml").path("services");
  }

  @Test
  void workflowRunsTheCommandsOfTheReadme() throws IOException {
    List<String> readmeCommands =
        new ManualPage(Path.of("README.md"))
            .codeBlocks().stream()
                .map(CodeBlock::text)
                .filter(text -> text.startsWith("docker compose"))
                .flatMap(String::lines)
                .map(line -> line.replaceFirst(" +#.*", ""))
                .toList();
    JsonNode workflow = yaml(".github/workflows/docker.yml");
    // A step with a name is one of the workflow's own checks.
    Stream<String> workflowCommands =
        workflow
            .at("/jobs/readme/steps")
            .valueStream()
            .filter(step -> step.has("run") && !step.has("name"))
            .flatMap(step -> commandsAsTyped(step.path("run").asText()))
            .distinct();

    assertThat(workflow.at("/defaults/run/working-directory").asText()).isEqualTo("docker");
    assertThat(workflowCommands).isNotEmpty().containsExactlyElementsOf(readmeCommands);
  }

  @Test
  void onlyMaelstromStartsByDefault() {
    assertThat(services.properties())
        .filteredOn(service -> !service.getValue().has("profiles"))
        .map(Map.Entry::getKey)
        .containsExactly("maelstrom");
  }

  @ParameterizedTest
  @CsvSource({
    "maelstrom, maelstrom",
    "dev, dev",
    "glomers, glomers",
    "serve, glomers",
    "native, native"
  })
  void serviceBuildsItsStageOfTheDockerfile(String service, String stage) {
    JsonNode build = services.path(service).path("build");

    assertThat(build.path("dockerfile").asText()).isEqualTo("docker/Dockerfile");
    assertThat(build.path("target").asText()).isEqualTo(stage).isIn(stages());
  }

  @Test
  void buildWithoutATargetGivesTheGlomersImage() {
    assertThat(stages()).endsWith("glomers");
  }

  @Test
  void noTwoServicesBuildTheSameTag() {
    assertThat(services.properties())
        .map(service -> service.getValue().path("image").asText("glomers-" + service.getKey()))
        .contains("glomers", "glomers-native", "glomers-dev")
        .doesNotHaveDuplicates();
  }

  @Test
  void portsArePublishedOnlyOnTheLoopbackAddress() {
    assertThat(services.findValues("ports").stream().flatMap(JsonNode::valueStream))
        .map(JsonNode::asText)
        .containsOnly("127.0.0.1:8080:8080");
  }

  @Test
  void maelstromMountsTheSourceAndKeepsItsHomeInAVolume() {
    assertThat(services.at("/maelstrom/volumes"))
        .map(JsonNode::asText)
        .containsExactly("..:/opt/glomers:z", "home:/home/dev");
    assertThat(dockerfile)
        .containsSubsequence(
            "AS maelstrom", "ENV HOME=/home/dev", "WORKDIR /opt/glomers", "AS dev");
  }

  /**
   * Java takes {@code user.home}, and thus the place of Maven's cache, from HOME if the user's home
   * in /etc/passwd is "/". Docker Desktop and rootless Docker show a mounted clone as root's.
   */
  @Test
  void rootHasNoHomeThatJavaWouldPreferToTheVolume() {
    Matcher sed = Pattern.compile("RUN sed [^']*'s#(.+)#(.+)#' /etc/passwd").matcher(dockerfile);
    assertThat(sed.find()).as("the image edits /etc/passwd").isTrue();

    assertThat("root:x:0:0:root:/root:/bin/bash".replaceFirst(sed.group(1), sed.group(2)))
        .isEqualTo("root:x:0:0:root:/:/bin/bash");
  }

  /** The classic builder runs every stage before its target, and lacks BuildKit's options. */
  @Test
  void imageOfTheReadmeNeedsNeitherBuildKitNorOtherImages() {
    int end = dockerfile.indexOf("\nFROM", dockerfile.indexOf("AS maelstrom"));

    assertThat(stages()).startsWith("jdk", "base", "maelstrom");
    assertThat(dockerfile.substring(0, end)).doesNotContain("--chmod", "--mount", "--link");
  }

  @Test
  void builtImagesAreReadableWhateverTheUmaskOfTheClone() {
    String chmod = "chmod -R a+rX config target";

    assertThat(dockerfile).containsSubsequence("AS build-native", chmod, "AS build\n", chmod);
  }

  /** If a start-up file and as-owner disagreed, they would call each other without end. */
  @ParameterizedTest
  @CsvSource({
    "0, 1000, true",
    "0, 0, false",
    "1000, 1000, false",
    "501, 0, false",
    "501, 1000, false"
  })
  void onlyRootSwitchesToAnotherOwner(int caller, int owner, boolean switches) throws Exception {
    String stubs =
        "id() { echo %d; }; stat() { echo %d; }; getent() { :; }; find() { :; }\n"
            .formatted(caller, owner);
    List<String> scripts = new ArrayList<>(List.of(Files.readString(Path.of("docker/as-owner"))));
    Pattern.compile("\\[ .* exec as-owner")
        .matcher(dockerfile)
        .results()
        .forEach(line -> scripts.add(line.group()));

    assertThat(scripts).hasSize(3);
    for (String script : scripts) {
      String harmless = stubs + script.replaceAll("exec (setpriv|as-owner).*", "exit 7");
      Process shell = new ProcessBuilder("sh", "-c", harmless, "sh", "true").start();
      assertThat(shell.waitFor()).as(script).isEqualTo(switches ? 7 : 0);
    }
  }

  private List<String> stages() {
    return Pattern.compile("(?m)^FROM \\S+ AS (\\S+)$")
        .matcher(dockerfile)
        .results()
        .map(from -> from.group(1))
        .toList();
  }

  /** Returns the commands that a reader would type instead of a workflow's command. */
  private static Stream<String> commandsAsTyped(String workflowCommand) {
    Matcher command = COMMAND_FOR_SHELL.matcher(workflowCommand);
    return command.matches()
        ? Stream.of(command.group(1), command.group(2))
        : Stream.of(workflowCommand);
  }

  /** Parses with SnakeYAML, because Jackson resolves neither aliases nor merge keys. */
  private static JsonNode yaml(String file) throws IOException {
    Object document = new Yaml().load(Files.readString(Path.of(file)));
    return new YAMLMapper().valueToTree(document);
  }
}
