package dev.glomers.cli;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.fault.Fault;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The options that change a part's official test, such as {@code --rate} and {@code --nemesis}.
 * They are generated from {@link TestOption#ALL} instead of being declared as fields.
 */
@Command(modelTransformer = TestOptions.class)
final class TestOptions implements IModelTransformer {
  @Spec(Spec.Target.MIXEE)
  CommandSpec command;

  /** A deprecated alias of {@code --heal none}. */
  @Option(names = "--safety", hidden = true)
  boolean safety;

  /** The values that take the place of those on the command line, keyed by option name. */
  private final Map<String, String> replacedValues = new LinkedHashMap<>();

  @Override
  public CommandSpec transform(CommandSpec mixin) {
    // The defaults are the same for every workload.
    Map<String, String> defaults = OfficialTest.of("echo").build().options();
    for (TestOption<?> option : TestOption.ALL) {
      mixin.addOption(toPicocli(option, defaults.get("--" + option.name())));
    }
    return mixin;
  }

  private static OptionSpec toPicocli(TestOption<?> option, @Nullable String defaultText) {
    String description =
        option.description() + (defaultText == null ? "" : " Default: " + defaultText + ".");
    OptionSpec.Builder spec = OptionSpec.builder("--" + option.name()).description(description);
    if (isFlag(option)) {
      return spec.type(boolean.class).build();
    }
    spec.paramLabel(option.placeholder()).arity("1").type(String.class);
    if (option.parser() instanceof TestOption.OneOf choices) {
      spec.completionCandidates(choices.keywords());
    } else if (option.parser() instanceof TestOption.ListOf) {
      spec.type(List.class).auxiliaryTypes(String.class).splitRegex(",");
    }
    if (option.equals(TestOption.NEMESIS)) {
      spec.completionCandidates(Stream.concat(Fault.ids().stream(), Stream.of("none")).toList());
    }
    return spec.build();
  }

  private static boolean isFlag(TestOption<?> option) {
    return option.placeholder().isEmpty();
  }

  /** Returns the unparsed value of each test option on the command line, keyed by option name. */
  private Map<String, String> givenValues() {
    Map<String, String> values = new LinkedHashMap<>();
    if (safety) {
      values.put(TestOption.HEAL.name(), "none");
    }
    for (OptionSpec option : command.commandLine().getParseResult().matchedOptions()) {
      String name = option.longestName().substring("--".length());
      if (TestOption.ALL.stream().anyMatch(known -> known.name().equals(name))) {
        values.put(name, String.join(",", option.originalStringValues()));
      }
    }
    values.putAll(replacedValues);
    if (values.containsKey(TestOption.NODE_COUNT.name())) {
      values.remove(TestOption.NODES.name());
    }
    return values;
  }

  /** Returns the unparsed value of an option, or empty if the option was not given. */
  Optional<String> givenValue(TestOption<?> option) {
    return Optional.ofNullable(givenValues().get(option.name()));
  }

  /** Treats an option as if the command line had given it this unparsed value. */
  void replace(TestOption<?> option, String value) {
    replacedValues.put(option.name(), value);
  }

  boolean isGiven(TestOption<?> option) {
    return givenValues().containsKey(option.name());
  }

  /** Returns a copy of the test with the given options applied. */
  OfficialTest applyTo(OfficialTest test) {
    OfficialTest.Builder builder = test.but();
    givenValues().forEach((name, text) -> builder.read(TestOption.named(name), text));
    return builder.build();
  }

  /**
   * Returns the given options as text for a replay command, each preceded by a space. The result is
   * empty if the user did not change the official test.
   */
  String asCommandLine() {
    StringBuilder text = new StringBuilder();
    for (Map.Entry<String, String> option : givenValues().entrySet()) {
      text.append(" --").append(option.getKey());
      if (!isFlag(TestOption.named(option.getKey()))) {
        String value = option.getValue();
        text.append(' ').append(value.contains(" ") ? '"' + value + '"' : value);
      }
    }
    return text.toString();
  }
}
