package dev.glomers.session.check.selection;

import dev.glomers.session.project.ProjectFiles;
import dev.glomers.support.files.FileSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Everything that could change the behavior of a built program, at one point in time.
 *
 * @param build describes what Glomers has compiled, and the environment if the program can see it
 * @param files the further files that the program could read
 */
record Inputs(String build, FileSnapshot files) {
  /** The shell changes these variables by itself. */
  private static final Set<String> SHELL_VARIABLES = Set.of("PWD", "OLDPWD", "SHLVL", "_");

  /** Returns the inputs of a program that sees the environment, and the files below some paths. */
  static Inputs withEnvironment(String build, List<Path> paths) throws IOException {
    Map<String, String> environment = new TreeMap<>(System.getenv());
    environment.keySet().removeAll(SHELL_VARIABLES);
    return new Inputs(build + environment, ProjectFiles.inputs(paths));
  }
}
