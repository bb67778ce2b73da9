package dev.glomers.spec;

import dev.glomers.config.CommandLineProperties;
import dev.glomers.guest.UserEnvironment;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.Refusals;
import dev.glomers.part.Solution;
import dev.glomers.simulation.Wiring;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import dev.glomers.support.text.Spelling;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Finds the parts that a name selects, and suggests a correction for a name that selects none. */
public final class PartSelector {
  /** The name that selects every part. */
  public static final String ALL = "all";

  private PartSelector() {}

  /**
   * Returns the parts that a test selects, with the test's properties. With the textbook solution,
   * {@code all} means the parts that have a textbook solution. It also {@linkplain
   * #skipPartsWithoutWorkload skips the parts without a workload}. Warns of each setting in a file
   * that has no effect on the parts, and of tuning that they lack. Modules get the variables that
   * the test records.
   *
   * @throws UserError if the part or the selected solution does not exist, or if the test needs a
   *     variable that is not set
   */
  public static List<Part> select(TestSpec spec) {
    UserEnvironment.passAgain(spec.properties());
    if (spec.isWorkload()) {
      return List.of(withProperties(Parts.find().ofWorkload(spec.part()), spec));
    }
    List<Part> parts =
        lookUp(spec.part()).stream().map(part -> withProperties(part, spec)).toList();
    if (spec.selectsAllParts() && !parts.stream().allMatch(Part::lacksSelectedSolution)) {
      parts = parts.stream().filter(part -> !part.lacksSelectedSolution()).toList();
    }
    parts.forEach(PartSelector::requireSolution);
    warnOfSettings(parts);
    return skipPartsWithoutWorkload(parts);
  }

  /**
   * Returns the parts that have a workload, and prints a notice for each other part. If no part has
   * a workload, all are returned, so that the attempt to test the first reports the missing line.
   */
  public static List<Part> skipPartsWithoutWorkload(List<Part> parts) {
    List<Part> skipped = parts.stream().filter(part -> !part.hasWorkload()).toList();
    if (skipped.size() == parts.size()) {
      return parts;
    }
    skipped.forEach(part -> Notice.printOnce("skipping " + part + ", which has no workload"));
    return parts.stream().filter(Part::hasWorkload).toList();
  }

  /** Does the same as {@link #select}, and also selects 3a to 3e for the challenge {@code 3}. */
  public static List<Part> selectPartsOrChallenge(TestSpec spec) {
    return namesChallenge(spec)
        ? skipPartsWithoutWorkload(
            partNamesOfChallenge(spec.part()).stream()
                .flatMap(name -> select(spec.but().part(name).build()).stream())
                .toList())
        : select(spec);
  }

  /** Returns whether a test names a challenge that has several parts: {@code 3}, but not 4. */
  public static boolean namesChallenge(TestSpec spec) {
    return !spec.isWorkload()
        && spec.part().matches("\\d+")
        && Parts.find().resolveName(spec.part()).isEmpty()
        && !partNamesOfChallenge(spec.part()).isEmpty();
  }

  private static List<String> partNamesOfChallenge(String number) {
    return Parts.find().names().stream().filter(name -> name.matches(number + "[a-z]-.*")).toList();
  }

  /**
   * Applies a test's properties. Those from this command's own {@code -D} options are in force
   * already, with the priority and the source that error messages should name.
   */
  private static Part withProperties(Part part, TestSpec spec) {
    CommandLineProperties.get().forEach(part::requireVariables);
    Map<String, String> properties = new HashMap<>(spec.properties());
    properties.entrySet().removeAll(CommandLineProperties.get().entrySet());
    return properties.isEmpty() ? part : part.with(properties);
  }

  /** Returns the one part with this name or number, without checking its solution. */
  public static Part lookUpOne(String name) {
    List<Part> parts = lookUp(name);
    UserError.throwUnless(parts.size() == 1, "only one part can be shown at a time");
    warnOfSettings(parts);
    return parts.get(0);
  }

  private static void warnOfSettings(List<Part> parts) {
    Parts catalog = Parts.find();
    new UnusedSettings(catalog).warnings(parts).forEach(Notice::printOnce);
    for (Part part : parts) {
      new MissingTuning(catalog).warnings(part).forEach(Notice::printOnce);
    }
  }

  private static List<Part> lookUp(String name) {
    Parts parts = Parts.find();
    List<Part> selected = parts.matching(name);
    if (!selected.isEmpty()) {
      return selected;
    }
    List<String> suggestions = suggestions(name, parts.names());
    throw new UserError(
        suggestions.isEmpty()
            ? parts.describeUnknown(name)
            : "unknown part: %s; did you mean %s?"
                .formatted(name, String.join(" or ", suggestions)));
  }

  /** Returns the names that begin or end with the given name, or else the most similar name. */
  private static List<String> suggestions(String given, List<String> names) {
    String lowerCase = given.toLowerCase(Locale.ROOT);
    List<String> partialMatches =
        names.stream()
            .filter(name -> name.startsWith(lowerCase) || name.endsWith("-" + lowerCase))
            .toList();
    return partialMatches.isEmpty()
        ? Spelling.closestMatch(given, names).stream().toList()
        : partialMatches;
  }

  /** Throws a {@link UserError} if the solution that is selected for a part does not exist. */
  public static void requireSolution(Part part) {
    Solution solution = part.solution();
    UserError.throwUnless(
        !part.lacksSelectedSolution(),
        "--solution: %s has no textbook solution, because it does not set %s"
            .formatted(part.name(), Solution.TEXTBOOK_PROPERTY));
    if (solution.equals(Solution.TUNED) || solution.equals(Solution.TEXTBOOK)) {
      return;
    }
    String given = solution.name();
    List<String> names = new ArrayList<>(List.of(Solution.TUNED.name(), Solution.TEXTBOOK.name()));
    names.addAll(Wiring.challengeNames());
    if (!names.contains(given)) {
      String advice =
          Spelling.closestMatch(given, names)
              .or(() -> names.stream().filter(name -> name.endsWith("-" + given)).findFirst())
              .map(name -> "did you mean " + name + "?")
              .orElse("the solutions are " + String.join(" ", names));
      String message = "--solution: unknown solution: %s; %s".formatted(given, advice);
      throw new UserError(Refusals.locate(part, Solution.PROPERTY, message));
    }
  }
}
