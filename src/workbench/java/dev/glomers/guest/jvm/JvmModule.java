package dev.glomers.guest.jvm;

import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.TextFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The module of a Maven or Gradle project that contains a source file.
 *
 * @param directory the nearest directory above the file that has a build script
 */
record JvmModule(JvmTool tool, Path directory) {
  /** The result of a build: the {@code java} command, and the class path at run time. */
  record Compiled(String java, List<Path> classPath) {}

  /** Maven 4 calls a module a subproject. */
  private static final Pattern MAVEN_MODULE = Pattern.compile("<(?:module|subproject)>([^<]+)</");

  private static final Pattern MAVEN_4_MODEL =
      Pattern.compile("(?:<modelVersion>\\s*|/POM/)4\\.[1-9]");
  private static final Pattern POM_PACKAGING = Pattern.compile("<packaging>\\s*pom\\s*<");
  private static final Pattern MODULE_LIST = Pattern.compile("<(?:modules|subprojects)\\b");
  private static final List<String> GRADLE_SETTINGS =
      List.of("settings.gradle", "settings.gradle.kts");
  private static final List<String> GRADLE_SCRIPTS = List.of("build.gradle", "build.gradle.kts");

  /**
   * Adds a task to the project that has the source file, which writes a {@link Compiled} as lines.
   */
  private static final String GRADLE_INIT_SCRIPT =
      """
      allprojects { project ->
        project.tasks.register('glomersClassPath') { task ->
          def source = new File(project.property('glomersSource')).toPath()
          def output = new File(project.property('glomersOutput'))
          def main = project.extensions.findByName('sourceSets')?.findByName('main')
          if (main?.allSource?.srcDirs?.any { source.startsWith(it.canonicalFile.toPath()) }) {
            def classPath = main.runtimeClasspath
            def toolchains = project.extensions.findByName('javaToolchains')
            def java = toolchains?.launcherFor(project.java.toolchain)?.getOrNull()?.executablePath
            task.dependsOn(classPath)
            task.doLast {
              def command = java ?: "${System.getProperty('java.home')}/bin/java"
              output.setText("${command}\\n${classPath.asPath}", 'UTF-8')
            }
          }
        }
      }
      """;

  /** Returns the module of a file, which must be given by its absolute path. */
  static Optional<JvmModule> containing(Path file) {
    for (Path directory : ancestorsOf(file)) {
      if (hasAny(directory, List.of("pom.xml"))) {
        return Optional.of(new JvmModule(JvmTool.MAVEN, directory));
      } else if (hasAny(directory, GRADLE_SCRIPTS) || hasAny(directory, GRADLE_SETTINGS)) {
        return Optional.of(new JvmModule(JvmTool.GRADLE, directory));
      }
    }
    return Optional.empty();
  }

  /** Returns the directories above a path, nearest first, up to the root of its Git repository. */
  private static List<Path> ancestorsOf(Path path) {
    List<Path> ancestors = new ArrayList<>();
    for (Path each = path.getParent(); each != null; each = each.getParent()) {
      ancestors.add(each);
      if (Files.exists(each.resolve(".git"))) {
        break;
      }
    }
    return ancestors;
  }

  private static boolean hasAny(Path directory, List<String> names) {
    return names.stream().map(directory::resolve).anyMatch(Files::isRegularFile);
  }

  /** Returns the directory for our own files, which lies among the outputs of the tool. */
  Path outputDirectory() {
    return directory.resolve(tool == JvmTool.MAVEN ? "target" : "build").resolve("glomers");
  }

  /** Compiles the module that has a source file, and the modules that it needs, without tests. */
  Compiled compile(Path source) throws IOException {
    try (CleanupScope scope = CleanupScope.open()) {
      Path output = Files.createFile(scope.newDirectory().resolve("class-path"));
      return tool == JvmTool.MAVEN ? compileWithMaven(output) : compileWithGradle(source, output);
    }
  }

  /** Each module overwrites the output, and Maven builds this module after all that it needs. */
  private Compiled compileWithMaven(Path output) throws IOException {
    Path root = findMavenRoot();
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "compile",
                JvmTool.MAVEN_CLASS_PATH_GOAL,
                "-DincludeScope=runtime",
                "-DoutputEncoding=UTF-8",
                "-Dmdep.outputFile=" + output));
    if (!root.equals(directory)) {
      arguments.addAll(List.of("--also-make", "--projects", root.relativize(directory).toString()));
    }
    tool.run(root, arguments);

    return new Compiled(
        JvmTool.javaCommand(),
        splitClassPath(
            directory.resolve("target/classes") + File.pathSeparator + Files.readString(output)));
  }

  /** Returns the outermost project that aggregates this module, or else this module. */
  private Path findMavenRoot() throws IOException {
    Path root = directory;
    for (Path ancestor : ancestorsOf(directory.resolve("pom.xml"))) {
      if (aggregates(ancestor, root)) {
        root = ancestor;
      }
    }
    return root;
  }

  /** Returns whether a directory has a POM that counts another directory among its modules. */
  private static boolean aggregates(Path project, Path module) throws IOException {
    Path pom = project.resolve("pom.xml");
    if (!Files.isRegularFile(pom)) {
      return false;
    }
    String text = TextFiles.decode(Files.readAllBytes(pom)).replaceAll("(?s)<!--.*?-->", "");
    if (!MODULE_LIST.matcher(text).find()) {
      // Without a list, Maven 4 takes each subdirectory that has a POM for a subproject.
      return MAVEN_4_MODEL.matcher(text).find()
          && POM_PACKAGING.matcher(text).find()
          && project.equals(module.getParent());
    }
    return MAVEN_MODULE
        .matcher(text)
        .results()
        .map(entry -> project.resolve(entry.group(1).strip()).normalize())
        .map(path -> Files.isDirectory(path) ? path.resolve("pom.xml") : path)
        .anyMatch(module.resolve("pom.xml")::equals);
  }

  private Compiled compileWithGradle(Path source, Path output) throws IOException {
    Path root =
        ancestorsOf(source).stream()
            .filter(each -> hasAny(each, GRADLE_SETTINGS))
            .findFirst()
            .orElse(directory);
    Path script = Files.writeString(output.resolveSibling("glomers.gradle"), GRADLE_INIT_SCRIPT);
    tool.run(
        root,
        List.of(
            "--init-script",
            script.toString(),
            "-Dorg.gradle.configuration-cache=false",
            "-PglomersSource=" + source,
            "-PglomersOutput=" + output,
            "glomersClassPath"));
    List<String> lines = Files.readAllLines(output);
    UserError.throwUnless(
        lines.size() == 2,
        "%s is in no main source set of the Gradle project; name a start script and its build command instead"
            .formatted(source.getFileName()));
    return new Compiled(lines.get(0), splitClassPath(lines.get(1)));
  }

  private static List<Path> splitClassPath(String text) {
    return Stream.of(text.strip().split(File.pathSeparator))
        .map(Path::of)
        .filter(Files::exists)
        .toList();
  }
}
