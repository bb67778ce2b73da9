package dev.glomers.check.report;

import dev.glomers.check.ladder.Finding;
import dev.glomers.explanation.Explanation;
import dev.glomers.output.report.ExplanationPrinter;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints a finding so that the last screen has its anomaly, its rows and the command that repeats
 * its run. Nothing is left out. While the finding is taller than the screen, first the other
 * commands move to the top, then the node's log, and then the source lines. If the rest is still
 * too tall, it loses its empty lines, and the anomaly follows its rows.
 */
final class FindingPrinter {
  private FindingPrinter() {}

  /**
   * Prints a finding.
   *
   * @param verdict the lines that say what the finding means for its part; may be empty
   * @param height the number of lines that will remain on the screen
   */
  static void print(Console out, List<String> verdict, Finding finding, int height) {
    Layout layout = Layout.current();
    ExplanationPrinter printer = new ExplanationPrinter(layout);
    FailureReport report = finding.reportWithoutSpoiler();
    Explanation explanation = report.explanation().withoutRule();
    List<String> headline = printer.headline(explanation.headline());
    List<String> details = printer.details(explanation.headline());
    List<String> replay = report.describeReplay();
    List<String> otherCommands = new ArrayList<>(report.describeVisualizer());
    otherCommands.addAll(finding.describeRunFiles(layout));
    otherCommands.addAll(finding.describeUnitTest(layout));
    // An empty line precedes the commands.
    int room = height - headline.size() - details.size() - replay.size() - 1;

    out.printSection(printer.rule(report.explanation().headline()));
    List<String> lastCommands = new ArrayList<>(replay);
    if (printer.sections(explanation).size() + otherCommands.size() <= room) {
      lastCommands.addAll(otherCommands);
    } else {
      out.printSection(otherCommands);
    }
    // Without source lines, the log is the only view into the node, so it stays.
    List<String> source = printer.source(explanation.source());
    if (!source.isEmpty() && printer.sections(explanation).size() > room) {
      out.printSection(printer.log(explanation.log()));
      explanation = explanation.withoutLog();
    }
    if (!source.isEmpty() && printer.sections(explanation).size() > room) {
      out.printParagraph("The explanation below cites these lines:");
      source.forEach(out::println);
      explanation = explanation.withoutSource();
    }
    List<String> sections = printer.sections(explanation);
    out.println("");
    verdict.forEach(out::println);
    // The verdict has named the test, so only another run, such as a shrunk one, needs a title.
    if (report.isOfAnotherRun()) {
      layout.item(report.title()).forEach(out::println);
    }
    if (sections.size() <= room) {
      out.printBold(headline);
      details.forEach(out::println);
      sections.forEach(out::println);
      out.printSection(lastCommands);
    } else {
      out.printSection(sections.stream().filter(line -> !line.isEmpty()).toList());
      out.printBold(headline);
      details.forEach(out::println);
      lastCommands.forEach(out::println);
    }
  }
}
