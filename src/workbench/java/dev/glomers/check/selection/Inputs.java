package dev.glomers.check.selection;

import dev.glomers.session.project.ProjectFiles;
import dev.glomers.support.files.FileSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Everything that could change the behavior of a built program, at one point in time.
 *
 * @param values the hashes of what Glomers has compiled, and the environment if the program can see
 *     it. Each key is the name by which the user knows that input.
 * @param files the further files that the program could read
 */
record Inputs(Map<String, String> values, FileSnapshot files) {
  /** The shell changes these variables by itself. */
  private static final Set<String> SHELL_VARIABLES = Set.of("PWD", "OLDPWD", "SHLVL", "_");

  /** Returns the inputs of a program that sees the environment, and the files below some paths. */
  static Inputs withEnvironment(Map<String, String> build, List<Path> paths) throws IOException {
    return new Inputs(withVariables(build, name -> true), ProjectFiles.inputs(paths));
  }

  /** Returns the hashes of a build, together with the selected environment variables. */
  static Map<String, String> withVariables(Map<String, String> build, Predicate<String> isRead) {
    Map<String, String> values = new HashMap<>(build);
    for (Map.Entry<String, String> variable : System.getenv().entrySet()) {
      if (!SHELL_VARIABLES.contains(variable.getKey()) && isRead.test(variable.getKey())) {
        values.put("$" + variable.getKey(), variable.getValue());
      }
    }
    return values;
  }
}
