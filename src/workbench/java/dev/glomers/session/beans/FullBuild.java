package dev.glomers.session.beans;

import dev.glomers.support.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The application that {@code mvn package} builds from a project, with its own command. */
public record FullBuild(BeanProject project) {
  /** This variable tells a project's own command that its caller has just built it. */
  private static final String IS_FRESH_VARIABLE = "DEV_GLOMERS_BUILD_IS_FRESH";

  /** Returns whether this process was started by {@link #run}. */
  static boolean isThisProcess() {
    return System.getenv(IS_FRESH_VARIABLE) != null;
  }

  /**
   * Runs Maven, unless the build is up to date.
   *
   * @throws dev.glomers.support.error.BuildFailure if the build fails
   */
  public FullBuild update() throws IOException {
    if (isUpToDate()) {
      return this;
    }
    // Maven would keep the copy of a resource that has been deleted.
    Directories.deleteTree(project.root().resolve("target/classes"));
    new Maven(project).packageApplication();
    return this;
  }

  /**
   * Returns whether the last build has succeeded with today's inputs. The parent POM copies the
   * inputs before it compiles them, and moves that copy into the application as its last step.
   */
  boolean isUpToDate() throws IOException {
    Path inputsOfBuild = project.root().resolve("target/quarkus-app/inputs");
    return Files.isExecutable(launcher())
        && Fingerprint.ofBuild(inputsOfBuild).equals(Fingerprint.ofBuild(project.root()));
  }

  /** Runs the built command on this terminal, and returns its exit status. */
  public int run(List<String> arguments) throws IOException {
    List<String> words = new ArrayList<>(List.of(launcher().toString()));
    words.addAll(arguments);
    ProcessBuilder command = new ProcessBuilder(words);
    command.environment().put(IS_FRESH_VARIABLE, "true");
    return ChildCommand.run(command);
  }

  private Path launcher() {
    return project.root().resolve("target/glomers");
  }
}
