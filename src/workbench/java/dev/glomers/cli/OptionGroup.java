package dev.glomers.cli;

import dev.glomers.part.TestOption;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.fault.NodeKind;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The headings under which a command's help lists its options, in the order of the help. A group
 * affects only the help. Picocli's {@code @ArgGroup} can print headings too, but it also changes
 * how options are parsed.
 */
enum OptionGroup {
  NODE("Node options"),
  TEST("Test options"),
  NODE_NAMES("Node name options"),
  FAULTS("Fault options"),
  RUN("Run options"),
  SWEEP("Sweep options"),
  OUTPUT("Output options"),
  FAILURE("Failure options"),
  STORE("Store options"),
  VISUALIZER("Visualizer options"),
  MAELSTROM("Maelstrom options"),
  SERVER("Server options"),
  GENERAL("General options");

  /**
   * Assigns an option, or all options of a class, to a group. The annotation of a field overrides
   * that of its class, and an option without either is a general option.
   */
  @Retention(RetentionPolicy.RUNTIME)
  @Target({ElementType.FIELD, ElementType.TYPE})
  @interface InGroup {
    OptionGroup value();
  }

  /** The {@link TestOption}s in the group {@link #FAULTS}. All others are in {@link #TEST}. */
  private static final Set<String> FAULT_OPTIONS =
      Set.of(
          "--nemesis",
          "--nemesis-interval",
          "--victims",
          "--heal",
          "--recovery",
          "--faults",
          "--operations");

  private static final String ONE_FILE_PER_TEST =
      " If several tests run, each test's name is added to the file names.";

  private final String heading;

  OptionGroup(String heading) {
    this.heading = heading;
  }

  /** Returns the groups in which a command has visible options. */
  static List<OptionGroup> of(CommandSpec command) {
    return Stream.of(values()).filter(group -> !group.optionsIn(command).isEmpty()).toList();
  }

  /** Returns a command's visible options in this group, in the order of their declaration. */
  List<OptionSpec> optionsIn(CommandSpec command) {
    return command.options().stream()
        .filter(option -> !option.hidden() && groupOf(option) == this)
        .toList();
  }

  private static OptionGroup groupOf(OptionSpec option) {
    if (option.userObject() instanceof TestOption) {
      return FAULT_OPTIONS.contains(option.longestName()) ? FAULTS : TEST;
    }
    if (!(option.userObject() instanceof Field field)) {
      return GENERAL;
    }
    InGroup own = field.getAnnotation(InGroup.class);
    InGroup group = own == null ? field.getDeclaringClass().getAnnotation(InGroup.class) : own;
    return group == null ? GENERAL : group.value();
  }

  String heading() {
    return heading;
  }

  /** Returns a paragraph that applies to all of a command's options in this group, or "". */
  String noteIn(CommandSpec command) {
    boolean runsProcesses = command.name().equals("test");
    return switch (this) {
      case TEST ->
          "Test and fault options override the part's official test. A default applies only if"
              + " the official test does not set the option either.";
      case FAULTS ->
          runsProcesses
              ? "Only the simulator can inject the faults "
                  + String.join(", ", Fault.idsWhere(fault -> !fault.worksOn(NodeKind.PROCESS)))
                  + "."
              : "";
      case OUTPUT ->
          runsProcesses
              ? "The output files show the last run of a test." + ONE_FILE_PER_TEST
              : "The output files and the log show the first invalid seed, or else the first seed"
                  + " over a limit, or else the first seed."
                  + ONE_FILE_PER_TEST;
      default -> "";
    };
  }
}
