package dev.glomers.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.explanation.corpus.Bug;
import dev.glomers.explanation.corpus.CounterBug;
import dev.glomers.explanation.corpus.TransactionBug;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.runtime.Challenge;
import dev.glomers.session.nodes.RealProcesses;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Simulation;
import dev.glomers.spec.UserProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkloadDetectorTest {

  @Test
  void workloadsWithTheSameRequestTypesAreDistinguishedByTheirReplyValues() throws Exception {
    assertThat(partsImplementedBy(CounterBug.COUNTER_TRUSTS_STALE_READS))
        .contains("4-g-counter")
        .doesNotContain("g-set", "lin-kv");
    assertThat(partsImplementedBy(TransactionBug.TXN_LAST_ARRIVAL_WINS))
        .contains("6a-txn", "6c-txn")
        .doesNotContain("txn-list-append");
  }

  record Topology() {}

  @Test
  void crashIsToldFromARefusal() throws Exception {
    Challenge crashing =
        (cluster, on) ->
            on.request(
                Topology.class,
                request -> {
                  throw new IllegalStateException("a typo");
                });
    TestRunner nodes =
        (test, seed, trace) ->
            Simulation.of(test, (NodeFactory) unused -> crashing).run(seed, trace);
    List<Part> parts = List.of(Parts.find().get("1"), Parts.find().get("3a"));

    assertThat(WorkloadDetector.reactionsOf(nodes, parts).crashed()).containsExactly(parts.get(1));
  }

  @Test
  @Requires(Tool.PYTHON)
  void exitOnEveryUnknownRequestIsARefusalButAnotherExitIsACrash(@TempDir Path directory)
      throws Exception {
    String script =
        """
        import json, sys
        handlers = {"init": lambda body: {}, "topology": lambda body: {}["topology"]}
        for line in sys.stdin:
            message = json.loads(line)
            body = message["body"]
            reply = handlers[body["type"]](body)
            reply.update(type="init_ok", in_reply_to=body["msg_id"])
            print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
        """;
    Path file = Files.writeString(directory.resolve("node.py"), script);
    UserProgram program =
        new UserProgram(Path.of("python3"), UserProgram.Kind.FILE, null, List.of(file.toString()));
    List<Part> parts = Stream.of("1", "2", "3a").map(Parts.find()::get).toList();

    try (RealProcesses nodes = RealProcesses.build(program)) {
      assertThat(WorkloadDetector.reactionsOf(nodes::run, parts).crashed())
          .containsExactly(parts.get(2));
    }
  }

  private static List<String> partsImplementedBy(Bug bug) throws Exception {
    TestRunner nodes = (test, seed, trace) -> bug.simulation(test).run(seed, trace);
    return WorkloadDetector.reactionsOf(nodes, Parts.find().matching("all")).answered().stream()
        .map(Part::name)
        .toList();
  }
}
