package dev.glomers.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.SourceFiles;
import dev.glomers.explanation.fact.Fact;
import dev.glomers.part.Figures;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.simulation.network.JsonLinesTrace;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.workload.CitedNodes;
import dev.glomers.workload.evidence.SourceLine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OriginTrackerTest {
  /** Remembers the type and the origin of every message. The index of each is its packet's ID. */
  private static final class Recorder implements Trace {
    final List<String> types = new ArrayList<>();
    final List<Origin> origins = new ArrayList<>();
    private Origin next = Origin.UNKNOWN;

    @Override
    public void writes(long timeNanos, String node, Origin origin) {
      next = origin;
    }

    @Override
    public void sent(long timeNanos, Packet packet) {
      types.add(packet.message().type());
      origins.add(next);
      next = Origin.UNKNOWN;
    }

    /** Returns the origins of the messages of one type. */
    List<Origin> originsOf(String type) {
      List<Origin> found = new ArrayList<>();
      for (int id = 0; id < types.size(); id++) {
        if (types.get(id).equals(type)) {
          found.add(origins.get(id));
        }
      }
      assertThat(found).as(type).isNotEmpty();
      return found;
    }

    String causeOf(Origin origin) {
      return origin.causeId() == Origin.NO_CAUSE ? "none" : types.get((int) origin.causeId());
    }
  }

  private static Simulation simulate(NodeFactory nodes) {
    return Simulation.of(Tests.of("echo", 1, 5, 1, 0), nodes);
  }

  private static Recorder record(NodeFactory nodes) {
    Recorder recorder = new Recorder();
    simulate(nodes).withOrigins().run(1, recorder);
    return recorder;
  }

  private static Explanation explain(NodeFactory nodes) {
    return Explainer.explain(simulate(nodes), 1, Figures.NONE).orElseThrow();
  }

  /** Returns the comment at the end of each line, by which {@link CitedNodes} labels its lines. */
  private static List<String> labels(List<SourceLine> lines) {
    return lines.stream()
        .map(line -> SourceFiles.read(line).orElseThrow().replaceFirst(".*// ", ""))
        .toList();
  }

  @Test
  void storeCallsCiteTheSolutionsCallAndFormAChainOfCauses() {
    Recorder run = record(CitedNodes::countInStore);

    Origin read = run.originsOf("read").get(0);
    assertThat(run.causeOf(read)).isEqualTo("echo");
    assertThat(labels(read.stack())).containsExactly("update", "caller");
    // KvClient sends the cas with no frame of the solution on the stack.
    Origin cas = run.originsOf("cas").get(0);
    assertThat(run.causeOf(cas)).isEqualTo("error");
    assertThat(cas.stack()).isEqualTo(read.stack());
    assertThat(labels(run.originsOf("echo_ok").get(0).stack())).containsExactly("registration");
    assertThat(run.originsOf("init_ok").get(0).stack()).isEmpty();
  }

  @Test
  void onlyTheFirstTickOfAPeriodicTimerIsTiedToTheRequestThatStartedIt() {
    Recorder run = record(CitedNodes::tickAfterFirstRequest);

    List<Origin> ticks = run.originsOf("tick");
    assertThat(ticks.stream().map(run::causeOf))
        .startsWith("echo", "none")
        .containsOnlyOnce("echo");
    assertThat(ticks).allSatisfy(tick -> assertThat(labels(tick.stack())).containsExactly("tick"));
  }

  @Test
  void resentRequestsCiteTheCallAndTheExplanationNamesTheUnfinishedHandler() {
    List<Origin> attempts = record(CitedNodes::askForever).originsOf("ask");
    assertThat(attempts)
        .hasSizeGreaterThan(4)
        .allSatisfy(attempt -> assertThat(labels(attempt.stack())).startsWith("ask"));

    assertThat(explain(CitedNodes::askForever).waits())
        .anySatisfy(
            wait -> {
              assertThat(wait.sentence()).contains("stage has not completed");
              assertThat(labels(wait.stack())).containsExactly("asking handler");
            });
  }

  @Test
  void exceptionOfACallbackIsAFactWithItsLineButIsNotCalledUncaught() {
    Explanation explanation = explain(CitedNodes::throwInCallback);

    Fact fact = explanation.facts().get(0);
    assertThat(fact.sentence()).contains("A callback of n0 threw", "IndexOutOfBoundsException");
    assertThat(fact.quotation().get(0)).contains("throwInCallback", "(CitedNodes.java:");
    assertThat(explanation.hint()).doesNotContain("uncaught");
  }

  @Test
  void exceptionOfAHandlerIsAFactAndItsErrorReplyCitesTheThrow() {
    Origin error = record(CitedNodes::alwaysThrow).originsOf("error").get(0);
    assertThat(labels(error.stack())).containsExactly("throw");

    assertThat(explain(CitedNodes::throwInTimer).factKinds()).contains(Fact.Kind.LOGGED_ERROR);
    List<String> raised = new ArrayList<>();
    Trace errors =
        new Trace() {
          @Override
          public void raised(long timeNanos, String node, String error, List<String> frames) {
            raised.add(error + " " + frames);
          }
        };
    simulate(CitedNodes::alwaysThrow).run(1, errors);
    assertThat(raised.get(0)).contains("IllegalStateException: broken", "CitedNodes.java:");
  }

  @Test
  void recordingOriginsDoesNotChangeTheRun() {
    Simulation simulation = Simulation.of(Tests.of("echo", 3, 20, 1, 50), CitedNodes::countInStore);
    List<String> plain = new ArrayList<>();
    List<String> recorded = new ArrayList<>();
    Recorder withoutOrigins = new Recorder();

    simulation.run(1, Trace.all(new JsonLinesTrace(plain::add), withoutOrigins));
    simulation.withOrigins().run(1, new JsonLinesTrace(recorded::add));

    assertThat(recorded).isNotEmpty().isEqualTo(plain);
    assertThat(withoutOrigins.origins).containsOnly(Origin.UNKNOWN);
  }
}
