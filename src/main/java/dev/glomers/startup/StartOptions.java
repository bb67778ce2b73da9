package dev.glomers.startup;

import dev.glomers.part.PartSources;
import dev.glomers.part.Solution;
import dev.glomers.support.error.UserError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The options that change the configuration: {@code -D}, {@code --solution} and {@code --parts}.
 * They are parsed by hand, because their values are needed before Quarkus starts, and because a
 * node starts without picocli.
 *
 * @param properties the properties that {@code -D} and {@code --solution} set
 * @param partsDirectory the value of {@code --parts}, or null if the option is absent
 * @param otherArguments the rest of the command line, in order
 */
public record StartOptions(
    Map<String, String> properties, @Nullable String partsDirectory, List<String> otherArguments) {
  private static final String PROPERTY_OPTION = "-D";
  private static final String SOLUTION_OPTION = "--solution";

  /** Signals that neither the command line nor the configuration says what to run. */
  public static final class NoCommandException extends UserError {
    private static final long serialVersionUID = 1L;

    NoCommandException() {
      super("no command is given; see glomers --help");
    }
  }

  /** Parses a command line. The arguments after {@code --} belong to a program under test. */
  public static StartOptions parse(String... arguments) {
    Map<String, String> properties = new HashMap<>();
    String solution = null;
    String partsDirectory = null;
    List<String> others = new ArrayList<>();
    Deque<String> rest = new ArrayDeque<>(List.of(arguments));
    while (!rest.isEmpty() && !rest.getFirst().equals("--")) {
      String argument = rest.removeFirst();
      if (argument.startsWith(PROPERTY_OPTION)) {
        addProperty(argument, rest, properties);
      } else if (hasValue(SOLUTION_OPTION, argument, rest)) {
        solution = takeValue(argument, rest);
      } else if (hasValue(PartSources.DIRECTORY_OPTION, argument, rest)) {
        partsDirectory = takeValue(argument, rest);
      } else {
        others.add(argument);
      }
    }
    others.addAll(rest);
    if (solution != null) {
      UserError.throwUnless(!solution.isEmpty(), "--solution needs a name, such as textbook");
      properties.put(Solution.PROPERTY, solution);
    }
    return new StartOptions(properties, partsDirectory, others);
  }

  /** Reads {@code -Dname=value} or {@code -D name=value}. The value may be left out. */
  private static void addProperty(
      String argument, Deque<String> rest, Map<String, String> properties) {
    String setting = argument.substring(PROPERTY_OPTION.length());
    if (setting.isEmpty() && !rest.isEmpty() && !rest.getFirst().equals("--")) {
      setting = rest.removeFirst();
    }
    String[] nameAndValue = setting.split("=", 2);
    UserError.throwUnless(
        !nameAndValue[0].isEmpty(), "-D needs the name of a property, as in -Dname=value");
    properties.put(nameAndValue[0], nameAndValue.length == 2 ? nameAndValue[1] : "");
  }

  /** Returns whether an argument begins {@code --option=value} or {@code --option value}. */
  private static boolean hasValue(String option, String argument, Deque<String> rest) {
    return argument.startsWith(option + "=") || (argument.equals(option) && !rest.isEmpty());
  }

  private static String takeValue(String argument, Deque<String> rest) {
    int separator = argument.indexOf('=');
    return separator < 0 ? rest.removeFirst() : argument.substring(separator + 1);
  }

  /**
   * Returns whether the process is a node: its other arguments are {@code node <part>}, {@code
   * node}, or nothing. Without a part here, the configuration must select the node.
   */
  public boolean runsNode() {
    return otherArguments.isEmpty()
        || otherArguments.equals(List.of("node"))
        || namedPart() != null;
  }

  /**
   * Returns the part of a node: the part that the arguments name, or else the part that the profile
   * names. Returns null if {@code glomers.challenge} is set without a part.
   *
   * @throws UserError if the part is unknown, or if nothing selects a part or a challenge
   */
  @Nullable String partOfNode(PartSources parts) {
    String name = namedPart();
    if (name != null) {
      return parts.resolveName(name).orElseThrow(() -> new UserError(parts.describeUnknown(name)));
    }
    Optional<String> requested = parts.requestedByProfile();
    if (requested.isPresent() || parts.hasChallengeWithoutPart()) {
      return requested.orElse(null);
    }
    List<String> profiles = parts.requestedProfiles();
    UserError.throwUnless(
        profiles.isEmpty(),
        "no command is given, and quarkus.profile=%s names no part; see glomers parts"
            .formatted(String.join(",", profiles)));
    throw otherArguments.isEmpty()
        ? new NoCommandException()
        : new UserError("no part is given; see glomers node --help");
  }

  /** Returns the part in the arguments {@code node <part>}, or null for any other arguments. */
  private @Nullable String namedPart() {
    boolean namesPart =
        otherArguments.size() == 2
            && otherArguments.get(0).equals("node")
            && !otherArguments.get(1).startsWith("-");
    return namesPart ? otherArguments.get(1) : null;
  }
}
