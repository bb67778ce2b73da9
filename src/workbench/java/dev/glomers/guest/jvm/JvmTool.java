package dev.glomers.guest.jvm;

import dev.glomers.guest.source.BuildTool;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.installation.CommandPath;
import dev.glomers.support.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The build tools of JVM projects. A project's own wrapper takes precedence over an installed tool.
 */
public enum JvmTool {
  MAVEN("Maven", "mvnw", "mvn", "--batch-mode"),
  GRADLE("Gradle", "gradlew", "gradle", "--console=plain");

  /** The goal that writes a module's dependencies to the file in {@code mdep.outputFile}. */
  public static final String MAVEN_CLASS_PATH_GOAL =
      "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath";

  /**
   * The options with which a JVM loads any class of a node or of its libraries, even one that uses
   * preview features. An old JVM ignores the options that it does not know.
   */
  public static final List<String> NODE_OPTIONS =
      List.of("-XX:+IgnoreUnrecognizedVMOptions", "--enable-preview");

  private final String title;
  private final String wrapper;
  private final String command;
  private final String plainOutputOption;

  JvmTool(String title, String wrapper, String command, String plainOutputOption) {
    this.title = title;
    this.wrapper = wrapper;
    this.command = command;
    this.plainOutputOption = plainOutputOption;
  }

  /** Returns the command that starts the user's JVM, which is also the one that Maven uses. */
  public static String javaCommand() {
    String home = System.getenv().getOrDefault("JAVA_HOME", "");
    return home.isEmpty() ? "java" : home + "/bin/java";
  }

  /**
   * Runs the tool quietly in the root directory of a project.
   *
   * @throws UserError if the tool is missing, or if the build fails
   */
  public void run(Path root, List<String> arguments) throws IOException {
    List<String> installed = List.of(command);
    boolean hasWrapper = Files.isRegularFile(root.resolve(wrapper));
    List<String> preferred = hasWrapper ? wrapperCommand(root) : installed;
    BuildTool.Result result = run(root, preferred, arguments);
    // Many repositories have lost their wrapper's jar to a rule in .gitignore.
    if (!result.succeeded()
        && hasWrapper
        && CommandPath.find(Path.of(command)).isPresent()
        && !run(root, preferred, List.of("--version")).succeeded()) {
      result = run(root, installed, arguments);
    }
    if (!result.succeeded()) {
      throw new BuildFailure(title + " could not build the project", essenceOf(result.stdout()));
    }
  }

  private BuildTool.Result run(Path root, List<String> tool, List<String> arguments)
      throws IOException {
    List<String> words = new ArrayList<>(tool);
    words.addAll(List.of("--quiet", plainOutputOption));
    words.addAll(arguments);
    return BuildTool.run(
        new ProcessBuilder(words).directory(root.toFile()).redirectErrorStream(true),
        "the project needs %s: install %s, or add the %1$s wrapper".formatted(title, command));
  }

  /**
   * Starts the wrapper through its shell, because many wrappers have lost their permission to
   * execute. The path has a slash, at which Maven Wrapper 3.3.2 cuts it to find its directory.
   */
  private List<String> wrapperCommand(Path root) throws IOException {
    String script = TextFiles.decode(Files.readAllBytes(root.resolve(wrapper)));
    boolean needsBash = script.lines().findFirst().orElse("").matches("#!.*bash.*");
    return List.of(needsBash ? "bash" : "sh", "./" + wrapper);
  }

  /** Removes the tool's advice about itself, and its repetition of the compiler's messages. */
  private String essenceOf(String output) {
    String endForMaven =
        output.contains("COMPILATION ERROR") ? "Failed to execute goal" : "To see the full";
    String end = this == MAVEN ? endForMaven : "* Try:";
    return output
        .lines()
        .takeWhile(line -> !line.contains(end))
        .map(line -> line.replaceAll("^\\[ERROR] ?| ?-> \\[Help \\d+]", ""))
        .filter(line -> !line.isBlank() && !line.matches("COMPILATION ERROR.*|\\s+at .*"))
        .collect(Collectors.joining("\n"));
  }
}
