package dev.glomers.output.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.Explanation.CitedLine;
import dev.glomers.explanation.Explanation.Headline;
import dev.glomers.explanation.Row;
import dev.glomers.explanation.fact.Fact;
import dev.glomers.output.terminal.Layout;
import dev.glomers.workload.evidence.SourceLine;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExplanationPrinterTest {
  private static final SourceLine LINE = new SourceLine("/home/me/main.go", 38);

  private static List<String> print(String label, String sourceText) {
    List<SourceLine> stack = List.of(LINE, new SourceLine("/home/me/main.go", 72));
    List<Row> rows =
        List.of(
            new Row.Message(
                0, 0, "c1", "n0", "add", "NO REPLY", true, false, List.of(), List.of(), List.of()),
            new Row.Message(0, 1, "n0", "n1", label, "", true, true, stack, List.of(1), List.of()));
    Fact fact = new Fact(Fact.Kind.UNANSWERED, "A fact.", List.of(1L), List.of(), List.of(), "");
    return new ExplanationPrinter(new Layout(50))
        .body(
            new Explanation(
                new Headline("unanswered", false, "A sentence", List.of(), ""),
                rows,
                List.of(fact),
                List.of(),
                List.of(),
                List.of(new CitedLine(LINE, sourceText)),
                "A hint."));
  }

  @Test
  void causedMessageIsIndentedAndHasItsSourceLinesAtTheMargin() {
    assertThat(String.join("\n", print("sum", "n.Send(peer, body)")) + "\n")
        .isEqualTo(
            """

             0.000 s  c1 → n0 add NO REPLY
                        n0 → n1 sum (1)        main.go:38 ← 72

            (1) A fact.

            main.go:38  n.Send(peer, body)

            Hint: A hint.
            """);
  }

  @Test
  void longTextsOfANodeFitTheWidthAndCannotControlTheTerminal() {
    String hostile = "\u001b[2J\u202e" + "世界 ".repeat(30);

    assertThat(print(hostile, hostile))
        .allMatch(line -> Layout.columns(line) <= 50)
        .noneMatch(line -> line.contains("\u001b") || line.contains("\u202e"));
  }
}
