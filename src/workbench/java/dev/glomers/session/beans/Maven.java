package dev.glomers.session.beans;

import dev.glomers.guest.jvm.JvmTool;
import dev.glomers.output.terminal.Progress;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.text.Sha256;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** Runs Maven in a project: the project's wrapper if it has one, and otherwise {@code mvn}. */
record Maven(BeanProject project) {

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
      try (CleanupScope cleanup = CleanupScope.open()) {
        Path draft = Files.createFile(cleanup.newDirectoryIn(cache).resolve("class-path"));
        run(
            "resolving the dependencies",
            JvmTool.MAVEN_CLASS_PATH_GOAL,
            "-DincludeScope=" + scope,
            "-DoutputEncoding=UTF-8",
            "-Dmdep.outputFile=" + draft);
        Files.move(draft, list, StandardCopyOption.ATOMIC_MOVE);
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
    try (Progress progress = Progress.start("building")) {
      progress.show(activity);
      JvmTool.MAVEN.run(project.root(), List.of(arguments));
    }
  }
}
