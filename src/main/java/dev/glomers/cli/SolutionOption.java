package dev.glomers.cli;

import dev.glomers.part.Part;
import dev.glomers.part.Solution;
import dev.glomers.simulation.Wiring;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Spelling;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The option {@code --solution}, which is short for {@code -Dglomers.solution}. {@link
 * ConfigOptions} sets that property before Quarkus starts, so this class only declares the option
 * and checks its value.
 */
final class SolutionOption {
  static final String NAME = "--solution";

  @Option(
      names = NAME,
      paramLabel = "<name>",
      description =
          "The solution that the nodes run: tuned, textbook, or the name of any challenge, such as"
              + " textbook-flooding. Default: tuned, the part's own solution.")
  @Nullable String name;

  /** Throws a {@link UserError} if the solution that is selected for a part does not exist. */
  static void requireExists(Part part) {
    Solution solution = part.solution();
    UserError.throwUnless(
        !part.lacksSelectedSolution(),
        "--solution: %s has no textbook solution, because it does not set %s"
            .formatted(part.name(), Solution.TEXTBOOK_PROPERTY));
    if (solution.equals(Solution.TUNED) || solution.equals(Solution.TEXTBOOK)) {
      return;
    }
    List<String> names = new ArrayList<>(List.of(Solution.TUNED.name(), Solution.TEXTBOOK.name()));
    names.addAll(Wiring.challengeNames());
    if (!names.contains(solution.name())) {
      String advice =
          Spelling.closestMatch(solution.name(), names)
              .or(
                  () ->
                      names.stream()
                          .filter(name -> name.endsWith("-" + solution.name()))
                          .findFirst())
              .map(name -> "did you mean " + name + "?")
              .orElse("the solutions are " + String.join(" ", names));
      throw new UserError(
          "--solution: unknown solution: %s; %s".formatted(solution.name(), advice));
    }
  }
}
