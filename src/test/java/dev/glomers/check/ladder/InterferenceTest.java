package dev.glomers.check.ladder;

import static dev.glomers.check.ladder.ScriptedProcesses.Behavior.CORRECT;
import static dev.glomers.check.ladder.ScriptedProcesses.Behavior.INVENTS_A_VALUE;
import static dev.glomers.check.ladder.ScriptedProcesses.Behavior.LATE;
import static dev.glomers.check.ladder.ScriptedProcesses.Behavior.LOSES_A_VALUE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.check.ladder.ScriptedProcesses.Attempt;
import dev.glomers.check.ladder.ScriptedProcesses.Behavior;
import dev.glomers.guest.process.StderrFilter;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.session.WorkloadDetector;
import dev.glomers.session.nodes.Interference;
import dev.glomers.session.nodes.RealProcesses;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that clusters side by side fail no correct node, and excuse no faulty one. */
class InterferenceTest {
  /** A correct node for parts 1 and 2 that exits if another cluster holds its lock. */
  private static final String LOCKING_NODE =
      """
      import fcntl, json, sys, uuid
      for line in sys.stdin:
          message = json.loads(line)
          body = message["body"]
          reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
          if body["type"] == "init":
              lock = open(sys.argv[1] + "/" + body["node_id"] + ".lock", "w")
              fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
          elif body["type"] == "echo":
              reply["echo"] = body["echo"]
          elif body["type"] == "generate":
              reply["id"] = str(uuid.uuid4())
          else:
              reply.update(type="error", code=10)
          print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
      """;

  @TempDir Path directory;

  private static boolean interferes(Function<Attempt, Behavior> script) throws IOException {
    Part part = Parts.find().get("3b");
    return new Interference(new ScriptedProcesses(script), part.tests().get(0)).exists();
  }

  @Test
  void failuresThatVanishAloneAndReturnSideBySideAreInterference() throws IOException {
    assertThat(interferes(run -> run.isAlone() ? CORRECT : INVENTS_A_VALUE)).isTrue();
  }

  @Test
  void anotherFailureAloneHidesNoInterference() throws IOException {
    assertThat(interferes(run -> run.isAlone() ? LOSES_A_VALUE : INVENTS_A_VALUE)).isTrue();
  }

  @Test
  void bugOfSomeSeedsIsNoInterference() throws IOException {
    assertThat(interferes(run -> run.seed() > 3 ? INVENTS_A_VALUE : CORRECT)).isFalse();
  }

  @Test
  void rareBugIsNoInterferenceEvenIfItNeverShowsAlone() throws IOException {
    assertThat(interferes(run -> run.isAlone() || run.seed() > 2 ? CORRECT : INVENTS_A_VALUE))
        .isFalse();
  }

  @Test
  void failuresThatDoNotReturnAreNoInterference() throws IOException {
    assertThat(interferes(run -> run.number() == 1 ? INVENTS_A_VALUE : CORRECT)).isFalse();
  }

  @Test
  void latenessSideBySideIsNoInterference() throws IOException {
    assertThat(interferes(run -> run.isAlone() ? CORRECT : LATE)).isFalse();
  }

  private RealProcesses lockingNodes() throws IOException {
    List<String> arguments = List.of("-c", LOCKING_NODE, directory.toString());
    return RealProcesses.build(
        new UserProgram(Path.of("python3"), UserProgram.Kind.FILE, null, arguments));
  }

  @Test
  @Tag("long")
  @Requires(Tool.PYTHON)
  void nodeWithAFixedLockPassesItsPart() throws IOException {
    TestSpec spec = TestSpec.of("1").properties(Map.of("glomers.part.time-limit", "4")).build();
    try (RealProcesses nodes = lockingNodes()) {
      assertThat(FactoryNodes.labelOf(FactoryNodes.check(spec, nodes, directory)))
          .isEqualTo("PASSED");
    }
  }

  @Test
  @Tag("long")
  @Requires(Tool.PYTHON)
  void fixedLockChangesNeitherTheDetectedPartsNorASmokeTest() throws IOException {
    Part echo = Parts.find().get("1");
    Part ids = Parts.find().get("2");
    List<Part> parts = List.of(echo, ids, Parts.find().get("3a"), Parts.find().get("5a"));
    try (RealProcesses nodes = lockingNodes()) {
      assertThat(
              WorkloadDetector.reactionsOf(
                  adjustment -> nodes.runner(adjustment, StderrFilter.NONE), parts))
          .isEqualTo(new WorkloadDetector.Reactions(List.of(echo, ids), List.of()));
      assertThat(SmokeTest.findFailing(Map.of(echo, nodes, ids, nodes))).isEmpty();
    }
  }
}
