package dev.glomers.session.beans;

import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Parts;
import dev.glomers.protocol.mapper.MessageMapper;
import dev.glomers.support.index.ApplicationClasses;
import dev.glomers.support.index.ProjectClassLoader;
import dev.glomers.support.installation.Packaging;
import io.smallrye.config.SmallRyeConfigProviderResolver;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;

/**
 * Compiles a project's beans with javac, and loads them into this process. That takes a fraction of
 * a second once the compiler is warm. Every build compiles all sources and has a new class loader,
 * so nothing of an earlier build remains.
 */
public final class QuickBuild {
  /** Work that sees the project's classes and configuration as those of the application. */
  public interface Work<T> {
    T run() throws IOException;
  }

  /** The project uses something that only a {@link FullBuild} provides. */
  public static final class NotPossibleException extends Exception {
    private static final long serialVersionUID = 1L;

    private NotPossibleException(String reason) {
      super("using the full Maven build, which is slower, because " + reason);
    }
  }

  private QuickBuild() {}

  /**
   * Builds a project, and does some work with the result.
   *
   * @throws dev.glomers.support.error.BuildFailure if the source does not compile
   */
  public static <T> T runWith(BeanProject project, Work<T> work)
      throws IOException, NotPossibleException {
    ProjectClassLoader classes = build(project);
    requireNone(BuildTimeFeatures.findOwnMapper(classes.index()));
    // A report reads the parts' configuration after the work has ended, so the loader stays open
    // and in effect. Only tests build several projects in one JVM.
    if (Packaging.detect() != Packaging.CLASSES) {
      ApplicationClasses.setLatest(classes);
    }
    return runIn(
        classes,
        () -> {
          Parts.find().rejectMisnamedProfiles();
          return work.run();
        });
  }

  /** Does some work with the project's configuration, but without its classes. */
  static <T> T runWithConfiguration(BeanProject project, Work<T> work) throws IOException {
    List<Path> classPath = List.of(project.resources());
    return runIn(new ProjectClassLoader(project.root(), Map.of(), classPath), work);
  }

  private static ProjectClassLoader build(BeanProject project)
      throws IOException, NotPossibleException {
    Pom pom = Pom.read(project.pom());
    BundledLibrary.warnIfOutdated(pom);
    requireNone(pom.findNeedForFullBuild());
    requireNone(BuildTimeFeatures.findInResources(project));
    List<Path> compileJars = furtherJars(project, pom, "compile");
    List<Path> jars = furtherJars(project, pom, "runtime");
    requireNone(
        BuildTimeFeatures.findInJars(
            Stream.concat(compileJars.stream(), jars.stream()).distinct().toList()));
    Map<String, byte[]> classFiles = compile(project, compileJars, pom.javaRelease());
    requireNone(BuildTimeFeatures.findInClassFiles(classFiles));
    try {
      classFiles.replaceAll((name, classFile) -> ClassRewriter.rewrite(classFile));
    } catch (IllegalArgumentException unknownVersion) {
      throw new NotPossibleException(
          "the quick build does not support Java %s; an older maven.compiler.release is faster"
              .formatted(pom.javaRelease()));
    }
    List<Path> classPath = Stream.concat(Stream.of(project.resources()), jars.stream()).toList();
    return new ProjectClassLoader(project.root(), classFiles, classPath);
  }

  /** Returns the jars of a Maven scope, if the project needs more than this process has. */
  private static List<Path> furtherJars(BeanProject project, Pom pom, String scope)
      throws IOException {
    if (!pom.hasFurtherDependencies()) {
      return List.of();
    }
    return new Maven(project)
        .resolveClassPath(scope).stream()
            .filter(jar -> !jar.toString().contains("/dev/glomers/glomers/"))
            .toList();
  }

  private static Map<String, byte[]> compile(BeanProject project, List<Path> jars, String release)
      throws IOException {
    List<Path> sources =
        BeanProject.listFiles(project.javaSources()).stream()
            .filter(file -> file.toString().endsWith(".java"))
            .toList();
    Stream<Path> ofThisProcess =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of);
    try (Progress progress = Progress.start("building")) {
      progress.show("javac");
      return Javac.compile(sources, Stream.concat(ofThisProcess, jars.stream()).toList(), release);
    }
  }

  private static void requireNone(Optional<String> obstacle) throws NotPossibleException {
    if (obstacle.isPresent()) {
      throw new NotPossibleException(obstacle.get());
    }
  }

  /** The threads that the work starts inherit the loader; see {@link ApplicationClasses}. */
  private static <T> T runIn(ProjectClassLoader classes, Work<T> work) throws IOException {
    Thread thread = Thread.currentThread();
    ClassLoader previous = thread.getContextClassLoader();
    thread.setContextClassLoader(classes);
    try {
      return work.run();
    } finally {
      thread.setContextClassLoader(previous);
      // These caches would keep the classes of every save in memory.
      MessageMapper.forgetClasses();
      if (ConfigProviderResolver.instance() instanceof SmallRyeConfigProviderResolver configs) {
        configs.releaseConfig(classes);
      }
    }
  }
}
