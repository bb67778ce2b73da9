package dev.glomers.cli;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.fault.Faults;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@linkplain TestOption options of a test} on the command line. */
@Command(modelTransformer = TestOptions.class)
final class TestOptions implements IModelTransformer {
  @Spec(Spec.Target.MIXEE)
  CommandSpec command;

  /** The former name of {@code --heal none}. */
  @Option(names = "--safety", hidden = true)
  boolean safety;

  @Override
  public CommandSpec transform(CommandSpec given) {
    TestOption.ALL.forEach(option -> given.addOption(spec(option)));
    return given;
  }

  private static OptionSpec spec(TestOption<?> option) {
    OptionSpec.Builder spec =
        OptionSpec.builder("--" + option.name()).description(option.description());
    if (option.label().isEmpty()) {
      return spec.type(boolean.class).build();
    }
    spec.paramLabel(option.label()).arity("1").type(String.class);
    if (option.form() instanceof TestOption.OneOf one) {
      spec.completionCandidates(one.words());
    } else if (option.form() instanceof TestOption.ListOf) {
      spec.type(List.class).auxiliaryTypes(String.class).splitRegex(",");
    }
    if (option == TestOption.NEMESIS) {
      spec.completionCandidates(Stream.concat(Faults.names().stream(), Stream.of("none")).toList());
    }
    return spec.build();
  }

  /** The names and texts of the options that were given. */
  private Map<String, String> texts() {
    Map<String, String> texts = new LinkedHashMap<>();
    if (safety) {
      texts.put(TestOption.HEAL.name(), "none");
    }
    for (OptionSpec option : command.commandLine().getParseResult().matchedOptions()) {
      String name = option.longestName().substring(2);
      if (TestOption.ALL.stream().anyMatch(each -> each.name().equals(name))) {
        texts.put(name, String.join(",", option.originalStringValues()));
      }
    }
    return texts;
  }

  boolean has(TestOption<?> option) {
    return texts().containsKey(option.name());
  }

  /** The part's test, changed by the options given. */
  OfficialTest changed(OfficialTest test) {
    OfficialTest.Builder changed = test.but();
    texts().forEach((name, text) -> changed.read(TestOption.named(name), text));
    return changed.build();
  }

  /** These options as given, each after a space; empty if the test is the official one. */
  String given() {
    StringBuilder given = new StringBuilder();
    for (Map.Entry<String, String> option : texts().entrySet()) {
      String text = option.getValue();
      given.append(" --").append(option.getKey());
      if (!TestOption.named(option.getKey()).label().isEmpty()) {
        given.append(' ').append(text.contains(" ") ? '"' + text + '"' : text);
      }
    }
    return given.toString();
  }
}
