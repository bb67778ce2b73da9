package dev.glomers.session.beans;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.error.UserError;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** Compiles Java source in this process, with the options of the parent POM. */
final class Javac {
  /**
   * Later errors are often consequences of the first ones, which they would push off the screen.
   */
  private static final String MAX_ERRORS = "5";

  private Javac() {}

  /**
   * Returns the class files by their resource names. Nothing is written to the disk.
   *
   * @throws BuildFailure with the compiler's messages, if the source has an error
   */
  static Map<String, byte[]> compile(List<Path> sources, List<Path> classPath, String release)
      throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw new UserError(
          "%s has no Java compiler: install a JDK, and name it by JAVA_HOME"
              .formatted(System.getProperty("java.home")));
    }
    Map<String, byte[]> classFiles = new TreeMap<>();
    if (sources.isEmpty()) {
      return classFiles;
    }
    List<String> options =
        List.of(
            "--release",
            release,
            "-g",
            "-parameters",
            "-proc:none",
            "-nowarn",
            "-Xmaxerrs",
            MAX_ERRORS);
    StringWriter messages = new StringWriter();
    boolean succeeded;
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
      files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
      succeeded =
          compiler
              .getTask(
                  messages,
                  writingTo(classFiles, files),
                  /* diagnosticListener= */ null,
                  options,
                  /* classes= */ null,
                  files.getJavaFileObjectsFromPaths(sources))
              .call();
    } catch (IllegalArgumentException unsupportedRelease) {
      throw new UserError(
          "the project needs a JDK for Java %s: name it by JAVA_HOME".formatted(release));
    } finally {
      // An interrupt closes the compiler's files, which then reports errors that do not exist.
      Tasks.throwIfCanceled();
    }
    if (!succeeded) {
      String workingDirectory = Path.of("").toAbsolutePath() + File.separator;
      throw new BuildFailure(
          "the project does not compile", messages.toString().replace(workingDirectory, ""));
    }
    return classFiles;
  }

  private static JavaFileManager writingTo(Map<String, byte[]> classFiles, JavaFileManager files) {
    return new ForwardingJavaFileManager<>(files) {
      @Override
      public JavaFileObject getJavaFileForOutput(
          Location location, String className, JavaFileObject.Kind kind, FileObject source) {
        return new ClassFileInMemory(className.replace('.', '/') + kind.extension, classFiles);
      }
    };
  }

  private static final class ClassFileInMemory extends SimpleJavaFileObject {
    private final String resourceName;
    private final Map<String, byte[]> classFiles;

    ClassFileInMemory(String resourceName, Map<String, byte[]> classFiles) {
      super(URI.create("memory:/output.class"), Kind.CLASS);
      this.resourceName = resourceName;
      this.classFiles = classFiles;
    }

    @Override
    public OutputStream openOutputStream() {
      return new ByteArrayOutputStream() {
        @Override
        public void close() {
          classFiles.put(resourceName, toByteArray());
        }
      };
    }
  }
}
