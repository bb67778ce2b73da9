package dev.glomers.cli;

import dev.glomers.config.CommandLineProperties;
import dev.glomers.part.Parts;
import dev.glomers.part.Solution;
import dev.glomers.session.beans.BeanProject;
import dev.glomers.session.beans.ProjectCommands;
import dev.glomers.session.beans.QuickBuild.Work;
import dev.glomers.spec.SavedFailure;
import dev.glomers.spec.UserProgram;
import dev.glomers.spec.WhoseNodes;
import dev.glomers.support.index.StartMode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.ParseResult;

/**
 * Makes a command in a Quarkus project run the project's beans. A command that names other nodes,
 * or a built-in part that the project does not define, runs as it does anywhere else.
 */
final class ProjectDispatch {
  private ProjectDispatch() {}

  /** Runs a parsed command line, and returns its exit status. */
  static int run(ParseResult line, Work<Integer> execution) throws IOException {
    ParseResult options = line.subcommand();
    Optional<BeanProject> project = options == null ? Optional.empty() : projectOf(options);
    if (options == null || project.isEmpty()) {
      return execution.run();
    }
    ProjectCommands commands =
        new ProjectCommands(project.get(), line.originalArgs(), StartMode.current());
    String command = options.commandSpec().name();
    if (command.equals("check")) {
      return commands.runBuilding(execution);
    } else if (!List.of("simulate", "watch", "parts", "config", "test", "maelstrom")
            .contains(command)
        || namesOnlyOurPart(options, commands)) {
      return execution.run();
    }
    return command.equals("test") || command.equals("maelstrom")
        ? commands.runWithLaunchers(execution)
        : commands.runWithClasses(execution);
  }

  /** Returns the project of the working directory, unless the options name other nodes. */
  static Optional<BeanProject> projectOf(ParseResult options) {
    boolean namesProgram =
        Stream.of(UserProgram.Kind.values())
            .map(UserProgram.Kind::option)
            .anyMatch(options::hasMatchedOption);
    if (namesProgram || namedSolution().filter(ProjectDispatch::isOurs).isPresent()) {
      return Optional.empty();
    }
    return BeanProject.find(Path.of("").toAbsolutePath());
  }

  private static Optional<String> namedSolution() {
    return Optional.ofNullable(CommandLineProperties.get().get(Solution.PROPERTY));
  }

  private static boolean isOurs(String solution) {
    return solution.equals(Solution.TEXTBOOK.name()) || WhoseNodes.isOurs(solution);
  }

  private static boolean namesOnlyOurPart(ParseResult options, ProjectCommands commands)
      throws IOException {
    if (commands.mode().hasProject()) {
      return false;
    }
    Optional<String> part = partOf(options);
    // Ask the project first, because reading our part would treat its files as foreign ones.
    return part.isPresent()
        && namedSolution().isEmpty()
        && !commands.definesPart(part.get())
        && Parts.find().resolveName(part.get()).filter(ProjectDispatch::runsOurs).isPresent();
  }

  private static boolean runsOurs(String part) {
    return WhoseNodes.isOurs(Parts.find().get(part).challenge());
  }

  /**
   * Returns the part that the arguments, the URL or the saved failure of one of our solutions name.
   */
  private static Optional<String> partOf(ParseResult options) {
    Path replayFile = options.matchedOptionValue("--replay", null);
    if (replayFile != null) {
      SavedFailure saved = SavedFailure.read(replayFile);
      String solution = saved.properties().get(Solution.PROPERTY);
      return solution == null || isOurs(solution) ? Optional.of(saved.part()) : Optional.empty();
    }
    return options.matchedPositionals().stream()
        .flatMap(positional -> positional.originalStringValues().stream())
        .findFirst()
        .map(word -> word.replaceFirst(".*[#&]part=([^&]*).*", "$1"));
  }
}
