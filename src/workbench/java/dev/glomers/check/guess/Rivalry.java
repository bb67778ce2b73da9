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
 * The result of a part with several candidates, of which at least one does not solve it. If all
 * agree, their verdict stands. Otherwise the part has no verdict.
 *
 * @param unsolved the first candidate that does not solve the part
 * @param choices lines that show how to choose each candidate
 */
public record Rivalry(ProgramSettings unsolved, PartResult result, List<String> choices) {
  /**
   * Compares the results of a part's candidates, of which the best comes first.
   *
   * @param toLine returns the line of the project's file that selects a candidate
   */
  static Optional<Rivalry> among(
      Part part,
      Map<ProgramSettings, PartResult> results,
      Function<ProgramSettings, String> toLine) {
    Optional<Map.Entry<ProgramSettings, PartResult>> unsolved =
        results.entrySet().stream()
            .filter(entry -> !entry.getValue().verdict().allowsProgress())
            .findFirst();
    if (results.size() == 1 || unsolved.isEmpty()) {
      return Optional.empty();
    }
    PartResult first = unsolved.get().getValue();
    boolean allAgree = results.values().stream().allMatch(each -> agree(each, first));
    String introduction =
        "Each of these programs may be meant for %s. To choose one, add its line to the end of %s:"
            .formatted(part, ProjectFile.NAME);
    List<String> lines = new ArrayList<>(Layout.current().paragraph("", introduction));
    results.forEach(
        (program, result) -> {
          lines.add("  # This program %s:".formatted(describe(result)));
          lines.add("  " + toLine.apply(program));
        });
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
