package dev.glomers.cli;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.spec.TestSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/**
 * The options that change a part's official test, such as {@code --rate} and {@code --nemesis}.
 * They are generated from {@link TestOption#ALL} instead of being declared as fields.
 */
@Command(modelTransformer = TestOptions.class)
final class TestOptions implements IModelTransformer {
  @Spec(Spec.Target.MIXEE)
  CommandSpec command;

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
    OptionSpec.Builder spec =
        OptionSpec.builder("--" + option.name()).description(description).userObject(option);
    if (option.isFlag()) {
      return spec.type(boolean.class).build();
    }
    spec.paramLabel(option.placeholder()).arity("1").type(String.class);
    if (option.parser() instanceof TestOption.OneOf choices) {
      spec.completionCandidates(choices.keywords());
    } else if (option.isList()) {
      spec.type(List.class).auxiliaryTypes(String.class).splitRegex(",");
    }
    if (option.equals(TestOption.NEMESIS)) {
      spec.completionCandidates(Stream.concat(Fault.ids().stream(), Stream.of("none")).toList());
    }
    return spec.build();
  }

  /** Adds the options that the user has given to a test. */
  void addTo(TestSpec.Builder test) {
    for (OptionSpec matched : command.commandLine().getParseResult().matchedOptionsSet()) {
      if (matched.userObject() instanceof TestOption<?> option) {
        test.option(option, String.join(",", matched.originalStringValues()));
      }
    }
  }
}
