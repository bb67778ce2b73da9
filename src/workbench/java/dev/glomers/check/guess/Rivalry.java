package dev.glomers.check.guess;

import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.ladder.PartResult.Undecided;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.session.project.ProjectFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The result of a part for which several programs may be meant, of which at least one does not
 * solve it. If all tested programs agree, their verdict stands. Otherwise the part has no verdict.
 *
 * @param unsolved the first candidate that does not solve the part
 * @param choices lines that show how to choose each candidate
 */
public record Rivalry(ProgramSettings unsolved, PartResult result, List<String> choices) {
  private static final String INTRODUCTION =
      "Each of these programs may be meant for %s. To choose one, add its line to the end of %s:";

  /**
   * Compares the results of a part's candidates, of which the best comes first.
   *
   * @param toLine returns the line of the project's file that selects a candidate
   * @param skipped lines that show how to choose the programs that have not been tested
   */
  static Optional<Rivalry> among(
      Part part,
      Map<ProgramSettings, PartResult> results,
      Function<ProgramSettings, String> toLine,
      List<String> skipped) {
    Optional<Map.Entry<ProgramSettings, PartResult>> unsolved =
        results.entrySet().stream()
            .filter(entry -> !entry.getValue().verdict().allowsProgress())
            .findFirst();
    if (unsolved.isEmpty() || (results.size() == 1 && skipped.isEmpty())) {
      return Optional.empty();
    }
    PartResult first = unsolved.get().getValue();
    boolean allAgree = results.values().stream().allMatch(each -> agree(each, first));
    List<String> lines = new ArrayList<>();
    if (results.size() > 1) {
      lines.addAll(Layout.current().paragraph("", INTRODUCTION.formatted(part, ProjectFile.NAME)));
      results.forEach(
          (program, result) -> {
            lines.add("  # This program %s:".formatted(describe(result)));
            lines.add("  " + toLine.apply(program));
          });
    }
    lines.addAll(skipped);
    return Optional.of(
        new Rivalry(unsolved.get().getKey(), allAgree ? first : new Undecided(first), lines));
  }

  static boolean agree(PartResult one, PartResult other) {
    return one.verdict().exitStatus() == other.verdict().exitStatus();
  }

  private static String describe(PartResult result) {
    return switch (result.verdict()) {
      case PASSED, INCONCLUSIVE -> "passes";
      case FAILED -> "fails";
      case NO_VERDICT -> "could not be tested";
    };
  }
}
