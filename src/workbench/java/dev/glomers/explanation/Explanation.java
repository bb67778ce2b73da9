package dev.glomers.explanation;

import dev.glomers.explanation.fact.Fact;
import dev.glomers.workload.evidence.SourceLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The one explanation of a failed run, which the terminal, the report and the sequence diagram all
 * show. The texts contain no markup, but they may quote anything that a node wrote.
 *
 * @param headline the anomaly, or the limit that the run exceeded
 * @param rows the few messages and faults that led to the anomaly, in the order of their times
 * @param facts the facts that hold. Rows refer to them by their numbers, counted from 1.
 * @param waits the places at which goroutines or Java stages were still waiting at the end
 * @param log the last lines that the failing node logged before the anomaly; empty unless the lines
 *     may help
 * @param source the cited lines of the nodes' source code
 * @param hint advice that often helps with such a failure, and that the run does not prove; may be
 *     empty
 */
public record Explanation(
    Headline headline,
    List<Row> rows,
    List<Fact> facts,
    List<Wait> waits,
    List<String> log,
    List<CitedLine> source,
    String hint) {

  /**
   * Says what went wrong.
   *
   * @param kind the kind of the anomaly, or {@code limit}
   * @param isCause whether the sentence quotes a crash or a violation of the protocol, and so names
   *     the cause of the failure instead of a symptom
   * @param details further lines, such as a stack trace or the steps of a cycle
   * @param rule sentences that state the broken rule and whose rule it is; may be empty
   */
  public record Headline(
      String kind, boolean isCause, String sentence, List<String> details, String rule) {}

  /**
   * A place at which goroutines or stages of one node were waiting, or a handler that sent nothing.
   *
   * @param sentence says how many goroutines wait for what, such as {@code At the end, n0 has 2
   *     goroutines waiting for a lock.}
   * @param stack the place, innermost frame first
   */
  public record Wait(String sentence, List<SourceLine> stack) {}

  /** A line of source code, with its text. The text is empty if the file is not at hand. */
  public record CitedLine(SourceLine line, String text) {}

  /** Returns a copy in which each cited line has the text that a reader of source files finds. */
  public Explanation withSourceText(Function<SourceLine, Optional<String>> reader) {
    List<CitedLine> withText = new ArrayList<>();
    for (CitedLine cited : source) {
      withText.add(new CitedLine(cited.line(), reader.apply(cited.line()).orElse("").strip()));
    }
    return new Explanation(headline, rows, facts, waits, log, withText, hint);
  }

  /** Returns a copy with one more line below the headline. */
  public Explanation withDetail(String line) {
    List<String> details = Stream.concat(headline.details().stream(), Stream.of(line)).toList();
    Headline longer =
        new Headline(
            headline.kind(), headline.isCause(), headline.sentence(), details, headline.rule());
    return new Explanation(longer, rows, facts, waits, log, source, hint);
  }

  public Explanation withoutHint() {
    return new Explanation(headline, rows, facts, waits, log, source, "");
  }

  /** Returns a copy that does not state the broken rule. */
  public Explanation withoutRule() {
    Headline bare =
        new Headline(
            headline.kind(), headline.isCause(), headline.sentence(), headline.details(), "");
    return new Explanation(bare, rows, facts, waits, log, source, hint);
  }

  /** Returns a copy that quotes no source code. Its rows still name their lines. */
  public Explanation withoutSource() {
    return new Explanation(headline, rows, facts, waits, log, List.of(), hint);
  }

  /** Returns a copy that does not quote the node's log. */
  public Explanation withoutLog() {
    return new Explanation(headline, rows, facts, waits, List.of(), source, hint);
  }

  /** Returns whether every kind of fact that holds in another explanation holds in this one too. */
  public boolean keepsFactsOf(Explanation other) {
    return factKinds().containsAll(other.factKinds());
  }

  public List<Fact.Kind> factKinds() {
    return facts.stream().map(Fact::kind).toList();
  }
}
