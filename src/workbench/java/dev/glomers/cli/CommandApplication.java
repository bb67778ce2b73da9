package dev.glomers.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Terminal;
import dev.glomers.session.nodes.MisnamedProgram;
import dev.glomers.startup.ProcessConfig;
import dev.glomers.support.error.BrokenPipe;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.error.UserError;
import dev.glomers.support.index.ClassIndex;
import dev.glomers.support.text.Notice;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.configuration.ConfigurationException;
import jakarta.enterprise.inject.Vetoed;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;

/**
 * Runs the commands that picocli dispatches, which are all commands except a node. This class is
 * vetoed as a bean, because the container of a node would load it.
 */
@Vetoed
public class CommandApplication implements QuarkusApplication {
  /** The name that picocli gives to a command whose annotation has none. */
  private static final String UNNAMED = "<main class>";

  private final CommandLine commands;

  /** Quarkus calls this constructor once it has started. */
  public CommandApplication() {
    this(new CommandLine(Glomers.class, new BeanFactory()));
  }

  CommandApplication(CommandLine commands) {
    this.commands = commands;
  }

  @Override
  public int run(String... args) {
    Console.useEscapeSequences(commands.getColorScheme().ansi().enabled());
    HelpPage.install(commands);
    commands.addMixin("config", new ConfigOptions());
    addUserCommands();
    int status = parseAndExecute(args);
    return System.out.checkError() ? handleStdoutError(status) : status;
  }

  /** Adds each {@code @Command} class of a user's project, unless it is a subcommand already. */
  private void addUserCommands() {
    List<Class<?>> userCommands = new ArrayList<>(ClassIndex.annotatedBy(Command.class));
    userCommands.removeIf(type -> type.getPackageName().equals(Glomers.class.getPackageName()));
    for (Class<?> type : List.copyOf(userCommands)) {
      userCommands.removeAll(List.of(type.getAnnotation(Command.class).subcommands()));
    }
    for (Class<?> type : userCommands) {
      String name = type.getAnnotation(Command.class).name();
      if (!name.equals(UNNAMED) && !commands.getSubcommands().containsKey(name)) {
        CommandLine command = new CommandLine(type, commands.getFactory());
        removeInheritedOptions(command);
        commands.addSubcommand(command);
      }
    }
  }

  /** Removes options such as {@code --help}, which picocli does not let a subcommand redefine. */
  private void removeInheritedOptions(CommandLine command) {
    for (OptionSpec shared : commands.getCommandSpec().options()) {
      for (String name : shared.names()) {
        OptionSpec own = command.getCommandSpec().findOption(name);
        if (own != null && shared.scopeType() == ScopeType.INHERIT) {
          command.getCommandSpec().remove(own);
        }
      }
    }
    command.getSubcommands().values().forEach(this::removeInheritedOptions);
  }

  private int parseAndExecute(String... args) {
    try {
      return execute(commands.parseArgs(args));
    } catch (CommandLine.ParameterException e) {
      Notice.print(UsageErrors.describe(e));
    } catch (CommandLine.ExecutionException e) {
      if (e.getCause() instanceof MisnamedProgram misnamed) {
        Notice.print(misnamed.introduction());
        misnamed.optionLines().forEach(System.err::println);
      } else {
        Throwable failure = Objects.requireNonNullElse(e.getCause(), e);
        ErrorReport.print(ProcessConfig.explainMissingMapping(failure));
      }
    } catch (CommandLine.InitializationException e) {
      // A user's command could not be created, for example because it lacks a property.
      ErrorReport.print(ProcessConfig.explainMissingMapping(e));
    } catch (IOException | UserError | ConfigurationException e) {
      ErrorReport.print(e); // The project in the working directory could not be built.
    }
    return ExitStatus.ERROR.code();
  }

  private static int execute(CommandLine.ParseResult args) throws IOException {
    if (args.asCommandLineList().stream().anyMatch(CommandLine::isUsageHelpRequested)) {
      // The help needs its colors and quotes no text from nodes or files, so it bypasses the
      // filter.
      PrintWriter out = new PrintWriter(Terminal.unfiltered(System.out), true, UTF_8);
      args.commandSpec().commandLine().setOut(out);
      return new CommandLine.RunLast().execute(args);
    }
    return ProjectDispatch.run(args, () -> new CommandLine.RunLast().execute(args));
  }

  /** Returns the exit status of a command that could not write all of its output to stdout. */
  private static int handleStdoutError(int status) {
    // PrintStream swallows the exception, so write once more to learn what went wrong.
    try (OutputStream out = new FileOutputStream(FileDescriptor.out)) {
      out.write('\n');
    } catch (IOException e) {
      // A reader such as head or grep -q may close the pipe early, which is not an error.
      if (BrokenPipe.hasCaused(e)) {
        return status;
      }
      Notice.print("cannot write to stdout: " + e.getMessage());
    }
    return ExitStatus.ERROR.code();
  }
}
