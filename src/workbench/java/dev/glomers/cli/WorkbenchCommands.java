package dev.glomers.cli;

import dev.glomers.output.terminal.Terminal;
import dev.glomers.output.terminal.TerminalWidth;
import dev.glomers.session.beans.BeanProject;
import dev.glomers.session.beans.PlainJvm;
import dev.glomers.startup.Workbench;
import io.quarkus.runtime.Quarkus;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The entry point of the workbench, which the main method finds as a service. */
public final class WorkbenchCommands implements Workbench {
  /**
   * Makes stdout and stderr safe for text from nodes and files, and fits messages to the terminal.
   */
  @Override
  public void setUpTerminal() {
    Terminal.installFilter();
    TerminalWidth.detect();
  }

  @Override
  public boolean isInProject() {
    return BeanProject.find(Path.of("").toAbsolutePath()).isPresent();
  }

  @Override
  public void run(String[] arguments, BiConsumer<Integer, @Nullable Throwable> exit) {
    if (Boolean.getBoolean(PlainJvm.PROPERTY)) {
      exit.accept(new CommandApplication().run(arguments), null);
    } else {
      Quarkus.run(CommandApplication.class, exit, arguments);
    }
  }

  @Override
  public int printHelp() {
    return new CommandApplication().run("--help");
  }
}
