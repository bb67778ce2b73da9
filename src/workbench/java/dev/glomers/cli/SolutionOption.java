package dev.glomers.cli;

import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.part.Solution;
import dev.glomers.spec.UserProgram;
import dev.glomers.startup.StartOptions;
import dev.glomers.support.error.UserError;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The option {@code --solution}, which is short for {@code -Dglomers.solution}. {@link
 * StartOptions} has already set that property, because a node needs it before Quarkus starts.
 */
@InGroup(OptionGroup.NODE)
final class SolutionOption {
  @Option(
      names = "--solution",
      paramLabel = "<name>",
      description =
          "Run this Java challenge: tuned (our tuned solution, or in a Quarkus project your bean),"
              + " textbook, or any challenge's name, such as textbook-flooding.")
  @Nullable String name;

  /** Returns the property that this option sets, or an empty map if the option is absent. */
  Map<String, String> asProperties() {
    return name == null ? Map.of() : Map.of(Solution.PROPERTY, name);
  }

  /** Throws a {@link UserError} if both this option and a user's program are given. */
  void rejectIfGivenWith(@Nullable UserProgram program) {
    if (name != null && program != null) {
      throw new UserError(
          "--solution and %s both select the node to test; give only one of them"
              .formatted(program.option()));
    }
  }
}
