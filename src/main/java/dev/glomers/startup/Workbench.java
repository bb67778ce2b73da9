package dev.glomers.startup;

import dev.glomers.support.error.UserError;
import java.util.ServiceLoader;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The commands that test solutions, such as {@code check} and {@code simulate}. They are in {@code
 * src/workbench}, and {@code src/main} calls them only through this interface.
 */
public interface Workbench {
  /** Finds the workbench on the class path, which loads its first class. */
  static Workbench load() {
    return ServiceLoader.load(Workbench.class, Workbench.class.getClassLoader())
        .findFirst()
        .orElseThrow(() -> new UserError("this build has no workbench, and can only run a node"));
  }

  /** Prepares stdout and stderr. Call this method before anything is printed. */
  void setUpTerminal();

  /** Returns whether the working directory is in a user's Quarkus project. */
  boolean isInProject();

  /**
   * Runs a command.
   *
   * @param exit receives the exit status, and the failure or null
   */
  void run(String[] arguments, BiConsumer<Integer, @Nullable Throwable> exit);

  /** Prints the help when Quarkus is already running, and returns the exit status. */
  int printHelp();
}
