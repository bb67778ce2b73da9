package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.glomers.part.Parts;
import io.quarkus.test.junit.main.QuarkusMainLauncher;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the GitHub workflows and the Docker and Kubernetes files, which no test can execute. */
@ExtendWith(InProcess.class)
@Isolated("replaces stdout")
class DeploymentFilesTest {
  /** The default size at which Kubernetes rotates the log of a container. */
  private static final int KUBELET_LOG_BYTES = 10 << 20;

  /** The first major version of each action that runs on Node.js 24 instead of Node.js 20. */
  private static final Map<String, Integer> FIRST_VERSION_ON_NODE_24 =
      Map.of(
          "actions/checkout", 5,
          "actions/setup-go", 6,
          "actions/setup-java", 5,
          "actions/setup-node", 5,
          "actions/upload-artifact", 6,
          "actions/download-artifact", 7,
          "actions/upload-pages-artifact", 5,
          "actions/deploy-pages", 5,
          "graalvm/setup-graalvm", 1);

  @ParameterizedTest
  @CsvSource({
    "maelstrom.yml, part, maelstrom %s",
    "nightly.yml, swarm, simulate %s --swarm --seeds 20000"
  })
  void workflowMatrixRunsEveryPart(String file, String jobName, String command) throws IOException {
    JsonNode job = workflow(file).at("/jobs/" + jobName);
    Parts parts = Parts.find();
    assertThat(job.at("/strategy/matrix/part"))
        .map(part -> parts.resolveName(part.asText()).orElseThrow())
        .containsExactlyInAnyOrderElementsOf(parts.names());
    assertThat(commands(job)).contains(command.formatted("${{ matrix.part }}"));
  }

  @Test
  void maelstromWorkflowRunsEachConsensusTestFiveTimes() throws IOException {
    JsonNode job = workflow("maelstrom.yml").at("/jobs/part");
    assertThat(job.at("/strategy/matrix/include"))
        .filteredOn(entry -> entry.path("test-count").asInt() == 5)
        .map(entry -> entry.path("part").asText())
        .contains("lin-kv", "txn-list-append");
    assertThat(commands(job)).contains("-- --test-count ${{ matrix.test-count }}");
  }

  @Test
  void nightlyArtifactsExpireWithinAWeek() throws IOException {
    assertThat(workflow("nightly.yml").findParents("uses"))
        .filteredOn(step -> step.path("uses").asText().startsWith("actions/upload-artifact"))
        .isNotEmpty()
        .allSatisfy(step -> assertThat(step.at("/with/retention-days").asInt()).isBetween(1, 7));
  }

  @Test
  void ciCoversTheOldestAndTheNewestJdkAndMacOs() throws IOException {
    JsonNode matrix = workflow("ci.yml").at("/jobs/verify/strategy/matrix");
    assertThat(matrix.path("java")).map(JsonNode::asInt).contains(17).anyMatch(jdk -> jdk >= 27);
    assertThat(matrix.path("include").findValuesAsText("os")).contains("macos-latest");
  }

  static List<String> workflows() {
    return List.of(new File(".github/workflows").list());
  }

  @ParameterizedTest
  @MethodSource("workflows")
  void workflowUsesNoDeprecatedActionVersionOrRunnerImage(String file) throws IOException {
    JsonNode workflow = workflow(file);
    for (String action : workflow.findValuesAsText("uses")) {
      String[] nameAndVersion = action.split("@v", 2);
      assertThat(FIRST_VERSION_ON_NODE_24)
          .hasEntrySatisfying(
              nameAndVersion[0],
              minVersion ->
                  assertThat(Integer.parseInt(nameAndVersion[1]))
                      .as(action)
                      .isGreaterThanOrEqualTo(minVersion));
    }
    assertThat(workflow.toString()).doesNotContainPattern("ubuntu-2[02]|macos-1[0-4]");
  }

  @Test
  void composeBuildsEveryImageInsteadOfPullingIt() throws IOException {
    // A service with the YAML merge key << inherits its pull policy from the service "glomers".
    assertThat(yaml("docker/compose.yaml").path("services"))
        .filteredOn(service -> !service.has("<<"))
        .isNotEmpty()
        .allSatisfy(service -> assertThat(service.path("pull_policy").asText()).isEqualTo("build"));
  }

  @Test
  void kubernetesSweepJobSetsResourceLimitsAndTheNumberOfShards() throws IOException {
    JsonNode job = yaml("docker/sweep.yaml").path("spec");
    JsonNode container = job.at("/template/spec/containers/0");
    assertThat(container.at("/resources/limits").fieldNames())
        .toIterable()
        .contains("cpu", "memory");
    assertThat(container.path("env"))
        .filteredOn(variable -> variable.path("name").asText().equals("JOB_COMPLETIONS"))
        .map(variable -> variable.path("value").asInt())
        .containsExactly(job.path("completions").asInt());
  }

  @Test
  void outputOfOneSweepPodFitsTheKubernetesLogLimit(QuarkusMainLauncher launcher)
      throws IOException {
    JsonNode job = yaml("docker/sweep.yaml").path("spec");
    List<String> arguments =
        job.at("/template/spec/containers/0/args").valueStream().map(JsonNode::asText).toList();
    assertThat(arguments).contains("--seeds");
    int seeds = Integer.parseInt(arguments.get(arguments.indexOf("--seeds") + 1));
    int seedsPerPod = seeds / job.path("completions").asInt();

    // Measure how many bytes one seed adds to the log. A short run suffices, because its JSON line
    // has the same fields, and so about the same length, as the line of a full-length run.
    String oneSeed = "simulate all --seeds 1 --time-limit 1 --rate 10 --json --shrink 0s";
    int bytesPerSeed = launcher.launch(oneSeed.split(" ")).getOutput().length();
    // Leave a third of the log free for failed runs, whose lines are longer.
    assertThat(bytesPerSeed * seedsPerPod).isBetween(1, KUBELET_LOG_BYTES * 2 / 3);
  }

  private static String commands(JsonNode job) {
    return String.join("\n", job.findValuesAsText("run"));
  }

  private static JsonNode workflow(String file) throws IOException {
    return yaml(".github/workflows/" + file);
  }

  private static JsonNode yaml(String file) throws IOException {
    return new YAMLMapper().readTree(Files.readString(Path.of(file)));
  }
}
