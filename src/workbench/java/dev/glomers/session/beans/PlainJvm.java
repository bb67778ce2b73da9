package dev.glomers.session.beans;

import dev.glomers.guest.jvm.JvmTool;
import dev.glomers.support.error.UserError;
import dev.glomers.support.index.StartMode;
import dev.glomers.support.installation.CommandPath;
import dev.glomers.support.installation.Installation;
import dev.glomers.support.installation.Packaging;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A JVM that runs Glomers without starting Quarkus. It takes over a command whose own process is
 * unfit for a {@link QuickBuild}. A project's build gives it the project's dependencies. The native
 * command gives it the jars of its own installation, because the project's library may be older.
 */
public final class PlainJvm {
  /** The system property that tells the main method to start no Quarkus. */
  public static final String PROPERTY = "dev.glomers.plain";

  private PlainJvm() {}

  /**
   * Returns whether this process is unfit. A native executable cannot load classes, and the
   * application of a project already contains classes that may be stale.
   */
  static boolean isNeeded(StartMode mode) {
    return mode.packaging() == Packaging.NATIVE || mode.hasProject();
  }

  /** Runs a command, and returns its exit status. */
  static int run(BeanProject project, List<String> arguments, StartMode mode) throws IOException {
    Path java =
        findJava()
            .orElseThrow(
                () ->
                    new UserError(
                        "a Quarkus project needs a JDK: put java on the PATH, or set JAVA_HOME"));
    Path library = Installation.find().home().resolve("quarkus-app/library");
    List<Path> jars =
        mode.hasProject()
            ? new Maven(project).resolveClassPath("runtime")
            : List.of(library.resolve("glomers.jar"), library.resolve("dependencies/*"));
    List<String> words =
        new ArrayList<>(
            List.of(
                java.toString(),
                "-D" + PROPERTY + "=true",
                "-D" + Installation.HOME_PROPERTY + "=" + Installation.find().home(),
                "-cp",
                jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                "dev.glomers.Main"));
    words.addAll(arguments);
    return ChildCommand.run(new ProcessBuilder(words));
  }

  private static Optional<Path> findJava() {
    Path java = Path.of(JvmTool.javaCommand());
    return CommandPath.find(java).or(() -> Optional.of(java).filter(Files::isExecutable));
  }
}
