package dev.glomers.output.diagram;

import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.Explanation.CitedLine;
import dev.glomers.explanation.Explanation.Headline;
import dev.glomers.explanation.Explanation.Wait;
import dev.glomers.explanation.fact.Fact;
import dev.glomers.workload.evidence.SourceLine;
import java.util.List;

/** Writes the sentences and the source code of an explanation into a column, from the top down. */
final class Notes {
  private static final int PARAGRAPH_GAP = 6;
  private static final int SECTION_GAP = 10;

  private final Svg svg;
  private final int left;
  private final int width;

  /** The upper edge of the next line. */
  private int y;

  Notes(Svg svg, int left, int top, int width) {
    this.svg = svg;
    this.left = left;
    this.width = width;
    y = top;
  }

  int bottom() {
    return y;
  }

  /** Writes what went wrong, and in which run. */
  void writeHeadline(Headline headline, String runTitle) {
    write(Font.PROSE, "dim", 0, runTitle);
    write(Font.CODE, "bad bold", 0, headline.isCause() ? "Cause" : headline.kind());
    write(Font.HEADLINE, "", 0, headline.sentence());
    y += PARAGRAPH_GAP;
    writeQuotation(0, headline.details());
  }

  /** Writes all that follows the rows of an explanation. Sections without content are left out. */
  void writeFindings(Explanation explanation) {
    if (!explanation.facts().isEmpty() || !explanation.waits().isEmpty()) {
      writeHeading("Facts of this run");
      writeFacts(explanation.facts());
      explanation.waits().forEach(this::writeWait);
    }
    if (!explanation.log().isEmpty()) {
      writeHeading("The node's log until then");
      writeQuotation(0, explanation.log());
    }
    List<CitedLine> source =
        explanation.source().stream().filter(cited -> !cited.text().isEmpty()).toList();
    if (!source.isEmpty()) {
      writeHeading("Source");
      writeSource(source);
    }
    if (!explanation.headline().rule().isEmpty()) {
      writeHeading("Rule");
      write(Font.PROSE, "", 0, explanation.headline().rule());
    }
    if (!explanation.hint().isEmpty()) {
      writeHeading("Hint, which the run does not prove");
      write(Font.PROSE, "", 0, explanation.hint());
    }
  }

  private void writeHeading(String heading) {
    y += SECTION_GAP;
    write(Font.PROSE, "dim bold", 0, heading);
    svg.line("lane", left, y + 1, left + width, y + 1);
    y += PARAGRAPH_GAP;
  }

  private void writeFacts(List<Fact> facts) {
    int number = 1;
    for (Fact fact : facts) {
      FactBadge.draw(svg, number++, left, y + 1);
      write(Font.PROSE, "", FactBadge.WIDTH + 2, fact.sentence());
      y += PARAGRAPH_GAP;
      writeQuotation(FactBadge.WIDTH + 2, fact.quotation());
    }
  }

  private void writeWait(Wait wait) {
    write(Font.PROSE, "", 0, wait.sentence());
    if (!wait.stack().isEmpty()) {
      write(Font.CODE, "source", 0, SourceLine.describe(wait.stack()));
    }
    y += PARAGRAPH_GAP;
  }

  private void writeQuotation(int indent, List<String> lines) {
    lines.forEach(line -> write(Font.CODE, "", indent, line));
    y += lines.isEmpty() ? 0 : PARAGRAPH_GAP;
  }

  /** Writes a listing for each file: the file's name, and then the lines with their numbers. */
  private void writeSource(List<CitedLine> source) {
    int lastNumber = source.stream().mapToInt(cited -> cited.line().number()).max().orElse(0);
    int numberWidth = Font.CODE.widthOf(String.valueOf(lastNumber));
    String path = "";
    for (CitedLine cited : source) {
      if (!cited.line().path().equals(path)) {
        path = cited.line().path();
        write(Font.CODE, "source bold", 0, path.substring(path.lastIndexOf('/') + 1));
      }
      String number = String.valueOf(cited.line().number());
      svg.text(Font.CODE, "source right", left + numberWidth, y, number);
      write(Font.CODE, "", numberWidth + 10, cited.text());
      y += 3;
    }
  }

  private void write(Font font, String classes, int indent, String text) {
    for (String line : font.wrap(text, width - indent)) {
      svg.text(font, classes, left + indent, y, line);
      y += font.lineHeight();
    }
  }
}
