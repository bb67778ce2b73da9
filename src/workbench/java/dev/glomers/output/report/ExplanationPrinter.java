package dev.glomers.output.report;

import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.Explanation.CitedLine;
import dev.glomers.explanation.Explanation.Headline;
import dev.glomers.explanation.Explanation.Wait;
import dev.glomers.explanation.Row;
import dev.glomers.explanation.fact.Fact;
import dev.glomers.output.terminal.Layout;
import dev.glomers.workload.evidence.SourceLine;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lays out an {@link Explanation} as lines for the terminal, without any styles. */
public record ExplanationPrinter(Layout layout) {
  private static final String DETAIL_INDENT = "    ";

  /** Returns the lines of the sentence that says what went wrong. */
  public List<String> headline(Headline headline) {
    String label = headline.isCause() ? "Cause" : headline.kind();
    return layout.forProse().item(label + ": " + headline.sentence());
  }

  /** Returns the lines that belong below the headline's sentence, such as a stack trace. */
  public List<String> details(Headline headline) {
    return quote(headline.details());
  }

  public List<String> rule(Headline headline) {
    return labeled("Rule: ", headline.rule());
  }

  /** Returns all that follows the headline's sentence. */
  public List<String> body(Explanation explanation) {
    List<String> lines = new ArrayList<>(details(explanation.headline()));
    lines.addAll(sections(explanation));
    return lines;
  }

  /** Returns all that follows the headline's details. An empty line precedes each section. */
  public List<String> sections(Explanation explanation) {
    List<String> ruleAndHint = new ArrayList<>(rule(explanation.headline()));
    ruleAndHint.addAll(labeled("Hint: ", explanation.hint()));
    return Stream.of(
            rows(explanation.rows()),
            findings(explanation),
            source(explanation.source()),
            ruleAndHint)
        .filter(section -> !section.isEmpty())
        .flatMap(section -> Stream.concat(Stream.of(""), section.stream()))
        .toList();
  }

  private List<String> labeled(String label, String text) {
    return text.isEmpty() ? List.of() : layout.paragraph(label, text);
  }

  private List<String> quote(List<String> quotation) {
    return quotation.stream().flatMap(line -> layout.item(DETAIL_INDENT + line).stream()).toList();
  }

  /** Returns the rows. A time that equals that of the row above is left out. */
  private List<String> rows(List<Row> rows) {
    List<String> lines = new ArrayList<>();
    String previousTime = "";
    for (Row row : rows) {
      String time = "%6.3f s  ".formatted(row.timeNanos() / 1e9);
      String prefix = time.equals(previousTime) ? " ".repeat(time.length()) : time;
      previousTime = time;
      if (row instanceof Row.Message message) {
        String indent = prefix + (message.isCaused() ? "  " : "");
        List<String> text = layout.wrap(indent, indent.length() + 4, message.text());
        lines.addAll(withStack(text, message.stack()));
        String stateIndent = " ".repeat(indent.length() + 2) + message.dest() + ": ";
        for (String change : message.changedFields()) {
          lines.addAll(layout.wrap(stateIndent, stateIndent.length() + 2, change));
        }
      } else {
        List<String> text = layout.wrap(prefix, prefix.length() + 3, "-- " + row.text());
        lines.addAll(withStack(text, row.stack()));
      }
    }
    return lines;
  }

  /** Puts source lines at the right margin: beside the end of a text if they fit, or else below. */
  private List<String> withStack(List<String> text, List<SourceLine> stack) {
    if (stack.isEmpty()) {
      return text;
    }
    int width = layout.forProse().width();
    String place = cut(SourceLine.describe(stack), width);
    List<String> lines = new ArrayList<>(text);
    String last = lines.get(lines.size() - 1);
    if (Layout.columns(last + " " + place) <= width) {
      lines.remove(lines.size() - 1);
    } else {
      last = "";
    }
    lines.add(last + " ".repeat(width - Layout.columns(last + place)) + place);
    return lines;
  }

  /** Returns the numbered facts, the blocked goroutines, and the failing node's log. */
  private List<String> findings(Explanation explanation) {
    List<String> lines = new ArrayList<>();
    int number = 1;
    for (Fact fact : explanation.facts()) {
      lines.addAll(layout.paragraph("(" + number++ + ") ", fact.sentence()));
      lines.addAll(quote(fact.quotation()));
    }
    for (Wait wait : explanation.waits()) {
      lines.addAll(withStack(layout.item(wait.sentence()), wait.stack()));
    }
    lines.addAll(log(explanation.log()));
    return lines;
  }

  public List<String> log(List<String> log) {
    List<String> lines = new ArrayList<>();
    if (!log.isEmpty()) {
      lines.add("The node's log until the anomaly ends with:");
      log.forEach(line -> lines.addAll(layout.item("  " + line)));
    }
    return lines;
  }

  public List<String> source(List<CitedLine> source) {
    List<CitedLine> withText = source.stream().filter(cited -> !cited.text().isEmpty()).toList();
    int nameWidth =
        withText.stream().mapToInt(cited -> cited.line().toString().length()).max().orElse(0);
    return withText.stream()
        .map(cited -> ("%-" + nameWidth + "s  %s").formatted(cited.line(), cited.text()))
        .map(line -> cut(line, layout.width()))
        .toList();
  }

  private static String cut(String text, int width) {
    String printable = Layout.printable(text);
    return Layout.columns(printable) <= width
        ? printable
        : Layout.longestPrefix(printable, width - 1) + "…";
  }
}
