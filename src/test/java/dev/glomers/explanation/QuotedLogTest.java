package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.corpus.ScriptedBug;
import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.Figures;
import dev.glomers.simulation.Run;
import dev.glomers.workload.evidence.SourceLine;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which lines of its log are quoted for a node whose error reply repeats its exception. */
class QuotedLogTest {
  private static final String ERROR = "AssertionError";
  private static final String FIRST_LINE = "0.000 s  n0: " + ERROR;
  private static final String OWN_FRAME = "at glomers.Echo.echo(Echo.java:11)";
  private static final String STACK_TRACE =
      """
      AssertionError
      \tat glomers.Echo.echo(Echo.java:11)
      \tat glomers.Node.handle(Node.java:200)
      \tat java.base/java.lang.Thread.run(Thread.java:840)
      """;

  private static final ScriptedBug REPLIES_WITH_ERROR =
      new ScriptedBug(
          "echo", 1, request -> request.reply("'type':'error','code':13,'text':'" + ERROR + "'"));

  private final Transcript transcript = new Transcript();
  private final Run run =
      REPLIES_WITH_ERROR.simulation(REPLIES_WITH_ERROR.test()).run(1, transcript);

  private List<String> quotationOf(String stderr) {
    stderr.lines().forEach(line -> transcript.keptStderr(0, "n0", "n0: " + line));
    return Explainer.explain(run, transcript, Figures.NONE).orElseThrow().log();
  }

  @Test
  void exceptionThatTheAnomalyQuotesAddsOnlyItsFrames() {
    transcript.raised(0, "n0", ERROR, List.of(OWN_FRAME));

    assertThat(quotationOf("starting\n" + STACK_TRACE)).isEmpty();
    Explanation explanation = Explainer.explain(run, transcript, Figures.NONE).orElseThrow();
    assertThat(explanation.facts()).flatMap(Fact::quotation).containsExactly(OWN_FRAME);
    assertThat(explanation.facts()).noneMatch(fact -> fact.sentence().contains(ERROR));
  }

  @Test
  void logThatGoesOnAfterAStackTraceIsQuotedFromTheError() {
    assertThat(quotationOf(STACK_TRACE + "Caused by: java.io.IOException\nretrying"))
        .startsWith(FIRST_LINE, "  " + OWN_FRAME)
        .endsWith("0.000 s  n0: retrying");
  }

  @Test
  void errorOfRustIsQuotedWithItsCause() {
    assertThat(quotationOf("no count\n\nCaused by:\n    invalid digit"))
        .containsExactly("0.000 s  n0: no count", "  Caused by:", "  invalid digit");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "    at a (n.js:1:1)\n    at b (n.js:2:1)\n    at c (n.js:3:1)\n    at d {\n  code: 1\n}",
        "goroutine 7 [running]:\nmain.a({0x1, 0x2})\n\t/n.go:1\ncreated by main.b\n\t/n.go:2\n\n",
        "stack backtrace:\n   0: a\n   1: b\n   2: c\nnote: Some details are omitted"
      })
  void errorInNoKnownFormatIsQuotedFromItsFirstLine(String stack) {
    assertThat(quotationOf("starting\ngave up: no such key\n" + stack))
        .hasSize(4)
        .startsWith("0.000 s  n0: gave up: no such key");
  }

  @Test
  void plainLogIsQuotedByItsLastLines() {
    assertThat(quotationOf("recv(1)\nrecv(2)\n INFO 3\nrecv(4)"))
        .containsExactly("0.000 s  n0: recv(2)", "0.000 s  n0:  INFO 3", "0.000 s  n0: recv(4)");
  }

  @Test
  void eachPlaceThatThrowsHasOneFact() {
    transcript.raised(0, "n0", "KeyError: 1", List.of("at first"));
    transcript.raised(0, "n0", "KeyError: 2", List.of("at first"));
    transcript.raised(0, "n0", "KeyError: 3", List.of("at second"));

    assertThat(Explainer.explain(run, transcript, Figures.NONE).orElseThrow().facts())
        .flatMap(Fact::quotation)
        .containsExactly("at first", "at second");
  }

  @Test
  void lineThatThrowsIsCited() {
    transcript.raised(
        0, "n0", "NullPointerException", List.of("at a.b.Echo$1.lambda$run$0(Echo.java:7)"));

    assertThat(Explainer.explain(run, transcript, Figures.NONE).orElseThrow().source())
        .map(Explanation.CitedLine::line)
        .contains(new SourceLine("a/b/Echo.java", 7));
  }
}
