package dev.glomers.session.beans;

import dev.glomers.guest.source.BuildTool;
import dev.glomers.output.terminal.Progress;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.text.Sha256;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs Maven in a project: the project's wrapper if it has one, and otherwise {@code mvn}. */
record Maven(BeanProject project) {
  private static final String LIST_CLASS_PATH =
      "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath";

  /** Builds the application and its launchers, without the project's tests. */
  void packageApplication() throws IOException {
    run("mvn package", "package", "-Dmaven.test.skip");
  }

  /**
   * Returns the jars of the scope {@code compile} or {@code runtime}. Maven runs only if the POM
   * has changed since the last call, or if a jar has disappeared.
   */
  List<Path> resolveClassPath(String scope) throws IOException {
    Path cache = CacheDirectory.ofProject(project.root()).create();
    Path list =
        cache.resolve(scope + "-class-path-" + Sha256.of(Files.readAllBytes(project.pom())));
    if (!Files.exists(list) || !readClassPath(list).stream().allMatch(Files::exists)) {
      Path draft = Files.createTempFile(cache, "class-path", ".tmp");
      try {
        run(
            "resolving the dependencies",
            LIST_CLASS_PATH,
            "-DincludeScope=" + scope,
            "-DoutputEncoding=UTF-8",
            "-Dmdep.outputFile=" + draft);
        Files.move(draft, list, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(draft);
      }
    }
    return readClassPath(list);
  }

  private static List<Path> readClassPath(Path list) throws IOException {
    return Stream.of(Files.readString(list).strip().split(File.pathSeparator))
        .map(Path::of)
        .toList();
  }

  private void run(String activity, String... arguments) throws IOException {
    boolean hasWrapper = Files.isRegularFile(project.root().resolve("mvnw"));
    List<String> command = new ArrayList<>(hasWrapper ? List.of("sh", "mvnw") : List.of("mvn"));
    command.addAll(List.of("--quiet", "--batch-mode"));
    command.addAll(List.of(arguments));
    ProcessBuilder maven =
        new ProcessBuilder(command).directory(project.root().toFile()).redirectErrorStream(true);
    try (Progress progress = Progress.start("building")) {
      progress.show(activity);
      BuildTool.Result result =
          BuildTool.run(maven, "the project needs Maven: install mvn, or add the Maven wrapper");
      if (!result.succeeded()) {
        throw new BuildFailure("Maven could not build the project", essenceOf(result.stdout()));
      }
    }
  }

  /** Removes Maven's advice about itself, and its repetition of the compiler's messages. */
  static String essenceOf(String output) {
    String end =
        output.contains("COMPILATION ERROR") ? "Failed to execute goal" : "To see the full";
    return output
        .lines()
        .takeWhile(line -> !line.contains(end))
        .map(line -> line.replaceAll("^\\[ERROR] ?| ?-> \\[Help \\d+]", ""))
        .filter(line -> !line.isBlank() && !line.matches("COMPILATION ERROR.*|\\s+at .*"))
        .collect(Collectors.joining("\n"));
  }
}
