package dev.glomers.cli;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.support.error.UserError;
import dev.glomers.support.installation.Installation;
import dev.glomers.support.text.Spelling;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/** The positional argument that selects one part, or all parts, to test. */
final class PartArgument {
  /** The argument that selects every part. */
  static final String ALL = "all";

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "<part|all>",
      completionCandidates = Completions.class,
      description =
          "A part, such as 3d or 3d-broadcast (see glomers parts), or 'all' to run every"
              + " part in turn.")
  @Nullable String name;

  /**
   * Returns the parts that an argument selects. With {@code --solution textbook}, {@code all} means
   * the parts that have a textbook solution.
   *
   * @throws UserError if the argument is missing or names no part, or if the solution does not
   *     exist
   */
  static List<Part> resolve(@Nullable String argument) {
    List<Part> selected = lookUp(argument);
    if (ALL.equals(argument) && !selected.stream().allMatch(Part::lacksSelectedSolution)) {
      selected = selected.stream().filter(part -> !part.lacksSelectedSolution()).toList();
    }
    selected.forEach(SolutionOption::requireExists);
    return selected;
  }

  private static List<Part> lookUp(@Nullable String argument) {
    Parts parts = Parts.find();
    List<String> names = parts.names();
    if (argument == null) {
      throw new UserError("missing part: choose one of " + String.join(" ", names) + ", or all");
    }
    List<Part> selected = parts.matching(argument);
    if (!selected.isEmpty()) {
      return selected;
    }
    List<String> suggestions = suggestions(argument, names);
    throw new UserError(
        suggestions.isEmpty()
            ? unknownPartMessage(argument, names)
            : "unknown part: %s; did you mean %s?"
                .formatted(argument, String.join(" or ", suggestions)));
  }

  /** Returns the part that an argument selects for the visualizer, which shows only one part. */
  static Part resolveSingle(@Nullable String argument) {
    List<Part> parts = lookUp(argument);
    UserError.throwUnless(parts.size() == 1, "only one part can be watched at a time");
    return parts.get(0);
  }

  static String unknownPartMessage(String argument, List<String> names) {
    if (names.isEmpty()) {
      return "unknown part: %s; there are no parts in %s"
          .formatted(argument, Installation.find().config());
    }
    return "unknown part: " + argument + "; the parts are " + String.join(" ", names);
  }

  /** Returns the names that begin or end with the argument, or else the most similar name. */
  private static List<String> suggestions(String argument, List<String> names) {
    String lowerCase = argument.toLowerCase(Locale.ROOT);
    List<String> partialMatches =
        names.stream()
            .filter(name -> name.startsWith(lowerCase) || name.endsWith("-" + lowerCase))
            .toList();
    return partialMatches.isEmpty()
        ? Spelling.closestMatch(argument, names).stream().toList()
        : partialMatches;
  }

  /** The values that shell completion offers for a part argument. */
  static final class Completions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.concat(Parts.find().names().stream(), Stream.of(ALL)).iterator();
    }
  }
}
