package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import io.quarkus.test.junit.main.QuarkusMainLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the workflows and the Kubernetes job, which no test can run, fit the program. */
@ExtendWith(InProcess.class)
@Isolated("replaces stdout")
class DeploymentFilesTest {
  /** The default size at which Kubernetes rotates the log of a container. */
  private static final int KUBELET_LOG_BYTES = 10 << 20;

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
        .as("the list 'part' in .github/workflows/%s must name every part with a workload", file)
        .containsExactlyInAnyOrderElementsOf(
            parts.withWorkload().stream().map(Part::name).toList());
    assertThat(commands(job)).contains(command.formatted("${{ matrix.part }}"));
  }

  @Test
  void maelstromWorkflowEnforcesOnlyTheOfficialLimits() throws IOException {
    assertThat(commands(workflow("maelstrom.yml")))
        .contains("glomers maelstrom")
        .doesNotContain("--goals");
  }

  @Test
  void kubernetesSweepJobTellsItsPodsTheNumberOfShards() throws IOException {
    JsonNode job = yaml("docker/sweep.yaml").path("spec");
    JsonNode container = job.at("/template/spec/containers/0");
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
