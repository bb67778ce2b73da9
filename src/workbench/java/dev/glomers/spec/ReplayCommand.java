package dev.glomers.spec;

import dev.glomers.part.PartSources;
import dev.glomers.part.Solution;
import dev.glomers.part.TestOption;
import dev.glomers.spec.TestSpec.Mode;
import dev.glomers.spec.TestSpec.Runner;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.ShellWords;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes a {@link TestSpec} as the shell command that runs it, and reads such a command back.
 *
 * <p>Sweep lines and saved failures store a test in these words, so the reader has to understand
 * whatever an earlier release wrote. It knows only the options that define a test. The command line
 * that a user types has many more options, and picocli parses it.
 */
public final class ReplayCommand {
  private static final String PROGRAM = "glomers";
  private static final String PROPERTY = "-D";
  private static final String SOLUTION = "--solution";

  private ReplayCommand() {}

  /**
   * Returns the command that runs a test.
   *
   * @param furtherOptions words to add that do not define the test, such as {@code --shrink 0s}
   */
  public static String format(TestSpec spec, String... furtherOptions) {
    Path savedIn = spec.savedIn();
    List<String> words = new ArrayList<>(List.of(PROGRAM, spec.runner().command));
    if (savedIn != null) {
      words.addAll(List.of("--replay", savedIn.toString()));
    } else {
      words.addAll(spec.isWorkload() ? List.of("-w", spec.part()) : List.of(spec.part()));
    }
    List<String> options = settingsOf(savedIn == null ? spec : onlyPropertiesOf(spec));
    options.addAll(List.of(furtherOptions));
    return join(words, spec.program(), options);
  }

  /** Returns the command that checks a part with the program and the properties of a spec. */
  public static String formatCheck(TestSpec spec, String part, String... furtherOptions) {
    List<String> options = settingsOf(onlyPropertiesOf(spec));
    options.addAll(List.of(furtherOptions));
    return join(List.of(PROGRAM, "check", part), spec.program(), options);
  }

  private static TestSpec onlyPropertiesOf(TestSpec spec) {
    return TestSpec.of(spec.part()).properties(spec.properties()).build();
  }

  /** The program's arguments come last, because the node gets every word after {@code --}. */
  private static String join(
      List<String> command, @Nullable UserProgram program, List<String> options) {
    List<String> words = new ArrayList<>(command);
    if (program != null) {
      words.addAll(List.of(program.option(), program.path().toString()));
      if (program.binary() != null) {
        words.addAll(List.of("--bin", program.binary()));
      }
    }
    words.addAll(options);
    // Properties can repeat the user's changes to one of our parts, but cannot define a new part.
    Path parts = PartSources.userDirectory();
    if (parts != null) {
      words.addAll(List.of(PartSources.DIRECTORY_OPTION, parts.toString()));
    }
    if (program != null && !program.arguments().isEmpty()) {
      words.add("--");
      words.addAll(program.arguments());
    }
    return ShellWords.join(words);
  }

  /** Returns the options that select a program, which have to stand at the end of a command. */
  public static String formatProgram(UserProgram program) {
    return join(List.of(), program, List.of());
  }

  /** Returns the command {@code simulate} or {@code watch} for a saved failure. */
  public static String formatSavedFailure(String command, Path file) {
    return join(List.of(PROGRAM, command, "--replay", file.toString()), null, List.of());
  }

  private static List<String> settingsOf(TestSpec spec) {
    List<String> words = new ArrayList<>();
    spec.options().forEach((option, text) -> words.addAll(wordsOf(option, text)));
    spec.modes().forEach(mode -> words.add(mode.flag));
    for (Map.Entry<String, String> property : spec.properties().entrySet()) {
      words.addAll(
          property.getKey().equals(Solution.PROPERTY)
              ? List.of(SOLUTION, property.getValue())
              : List.of(PROPERTY + property.getKey() + "=" + property.getValue()));
    }
    spec.interventions().forEach(action -> words.addAll(List.of("--do", action)));
    spec.seed().ifPresent(seed -> words.addAll(List.of("--seed", Long.toString(seed))));
    return words;
  }

  private static List<String> wordsOf(TestOption<?> option, String text) {
    String name = "--" + option.name();
    if (option.isFlag()) {
      return List.of(text.isEmpty() ? name : name + "=" + text);
    }
    return List.of(name, text);
  }

  /**
   * Reads a command that {@link #format} or an earlier release has written for a part or workload.
   *
   * @throws UserError if the command does not describe a test
   */
  public static TestSpec parse(String command) {
    List<String> words = ShellWords.split(command);
    for (Runner runner : Runner.values()) {
      if (words.size() > 2 && words.subList(0, 2).equals(List.of(PROGRAM, runner.command))) {
        return parseArguments(words.subList(2, words.size())).runner(runner).build();
      }
    }
    throw new UserError("not a command that runs a test: " + command);
  }

  /** Reads the words after {@code glomers simulate}, which begin with the part or workload. */
  static TestSpec.Builder parseArguments(List<String> arguments) {
    Deque<String> rest = new ArrayDeque<>(arguments);
    String first = rest.removeFirst();
    TestSpec.Builder spec =
        first.equals("-w") ? TestSpec.ofWorkload(takeValue(first, rest)) : TestSpec.of(first);
    Path goPackage = null;
    Path cargoProject = null;
    Path bin = null;
    List<String> interventions = new ArrayList<>();
    while (!rest.isEmpty() && !rest.getFirst().equals("--")) {
      String word = rest.removeFirst();
      switch (word) {
        case "--go" -> goPackage = Path.of(takeValue(word, rest));
        case "--cargo" -> cargoProject = Path.of(takeValue(word, rest));
        case "--bin" -> bin = Path.of(takeValue(word, rest));
        case "--do" -> interventions.add(takeValue(word, rest));
        case "--seed" -> spec.seed(parseSeed(takeValue(word, rest)));
        case SOLUTION -> spec.properties(Map.of(Solution.PROPERTY, takeValue(word, rest)));
        case PartSources.DIRECTORY_OPTION -> takeValue(word, rest); // It differs between machines.
        case "--safety" -> spec.option(TestOption.HEAL, "none"); // Only stored files have it.
        default -> parseSetting(word, rest, spec);
      }
    }
    return spec.interventions(interventions)
        .program(
            UserProgram.ofOptions(goPackage, cargoProject, bin, rest.stream().skip(1).toList()));
  }

  /** Reads a mode, a property or a test option. */
  private static void parseSetting(String word, Deque<String> rest, TestSpec.Builder spec) {
    for (Mode mode : Mode.values()) {
      if (word.equals(mode.flag)) {
        spec.modeIf(true, mode);
        return;
      }
    }
    String[] nameAndValue = word.split("=", 2);
    String name = nameAndValue[0];
    String attachedValue = nameAndValue.length == 2 ? nameAndValue[1] : "";
    if (name.startsWith(PROPERTY)) {
      spec.properties(Map.of(name.substring(PROPERTY.length()), attachedValue));
      return;
    }
    TestOption<?> option =
        TestOption.ALL.stream()
            .filter(known -> name.equals("--" + known.name()))
            .findFirst()
            .orElseThrow(() -> new UserError("unknown option: " + name));
    boolean isComplete = nameAndValue.length == 2 || option.isFlag();
    spec.option(option, isComplete ? attachedValue : takeValue(word, rest));
  }

  private static String takeValue(String option, Deque<String> rest) {
    UserError.throwUnless(!rest.isEmpty(), "the value of " + option + " is missing");
    return rest.removeFirst();
  }

  private static long parseSeed(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new UserError("--seed: not a number: " + text);
    }
  }
}
