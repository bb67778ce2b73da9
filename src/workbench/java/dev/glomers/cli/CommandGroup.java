package dev.glomers.cli;

import java.util.List;
import java.util.stream.Stream;

/** The headings under which the help lists the commands. */
enum CommandGroup {
  SOLVE("Solve the challenges in your own project", "init", "check"),
  VIRTUAL_CLOCK("Run one test in the simulator, on a virtual clock", "simulate", "watch"),
  REAL_CLOCK("Run one test with real processes, on the real clock", "test", "maelstrom"),
  OTHER("Other commands");

  private final String heading;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> commands;

  CommandGroup(String heading, String... commands) {
    this.heading = heading;
    this.commands = List.of(commands);
  }

  static CommandGroup of(String command) {
    return Stream.of(values())
        .filter(group -> group.commands.contains(command))
        .findFirst()
        .orElse(OTHER);
  }

  String heading() {
    return heading;
  }
}
