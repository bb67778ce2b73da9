package dev.glomers.guest.jvm;

import dev.glomers.support.error.UserError;
import dev.glomers.support.files.ClassFiles;
import dev.glomers.support.files.FileSnapshot;
import dev.glomers.support.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/** A Java or Kotlin file with a {@code main} method, in a Maven or Gradle project. */
public record JvmProgram(Path source, String text, JvmModule module) {
  private static final Pattern SOURCE_NAME = Pattern.compile(".*[.](java|kt)");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^\\h*package\\s+([\\p{L}\\w.`]+)");

  /** Matches the first line of a source file that starts itself, for example through JBang. */
  private static final Pattern SHEBANG = Pattern.compile("#!|//+usr/bin/env");

  /** Returns the program whose source is a file, or empty if the file is anything else. */
  public static Optional<JvmProgram> at(Path file) throws IOException {
    if (!SOURCE_NAME.matcher(file.toString()).matches() || !Files.isRegularFile(file)) {
      return Optional.empty();
    }
    Path source = file.toRealPath();
    String text = TextFiles.decode(Files.readAllBytes(source));
    return SHEBANG.matcher(text).lookingAt()
        ? Optional.empty()
        : JvmModule.containing(source).map(module -> new JvmProgram(source, text, module));
  }

  /** Returns the name of the project's build tool, for the display of the progress. */
  public String buildCommand() {
    return module.tool().name().toLowerCase(Locale.ROOT);
  }

  /**
   * A script that starts the program. Maelstrom can run that script too.
   *
   * @param hash covers the class path, and is empty if the classes changed while they were copied
   */
  public record Launcher(Path script, Optional<String> hash) {}

  /**
   * Builds the program and its launcher.
   *
   * @param arguments the arguments with which the script will be started
   */
  public Launcher buildLauncher(List<String> arguments) throws IOException {
    JvmModule.Compiled compiled = module.compile(source);
    for (Path classFile : listClassFilesOfPackage(compiled.classPath())) {
      ClassNode type = ClassFiles.parse(Files.readAllBytes(classFile), ClassReader.SKIP_CODE);
      if (String.valueOf(source.getFileName()).equals(type.sourceFile) && hasMainMethod(type)) {
        String name = type.name.replace('/', '.');
        return writeLauncher(compiled, name, arguments);
      }
    }
    throw new UserError("the build has compiled no main method from " + source.getFileName());
  }

  private Launcher writeLauncher(
      JvmModule.Compiled compiled, String mainClass, List<String> arguments) throws IOException {
    FileSnapshot before = FileSnapshot.of(compiled.classPath(), unused -> false);
    String hash = compiled.java() + before.hash();
    Path script =
        new JvmLauncher(compiled.java(), module.outputDirectory().resolve(mainClass))
            .write(compiled.classPath(), mainClass, arguments);
    boolean isStable = FileSnapshot.of(compiled.classPath(), unused -> false).equals(before);
    return new Launcher(script, isStable ? Optional.of(hash) : Optional.empty());
  }

  /** A class with a shorter name comes first, so a companion object comes after its class. */
  private List<Path> listClassFilesOfPackage(List<Path> classPath) throws IOException {
    Matcher declaration = PACKAGE.matcher(text);
    String packagePath =
        declaration.find() ? declaration.group(1).replace("`", "").replace('.', '/') : "";
    List<Path> classFiles = new ArrayList<>();
    for (Path entry : classPath) {
      if (Files.isDirectory(entry.resolve(packagePath))) {
        try (Stream<Path> files = Files.list(entry.resolve(packagePath))) {
          files
              // On some volumes, macOS keeps a hidden file such as ._Node.class beside each file.
              .filter(file -> String.valueOf(file.getFileName()).matches("[^.].*[.]class"))
              .sorted(Comparator.comparingInt(file -> file.toString().length()))
              .forEach(classFiles::add);
        }
      }
    }
    return classFiles;
  }

  /** Kotlin adds a {@code main} method with arguments to one without, and Java 25 needs none. */
  private static boolean hasMainMethod(ClassNode type) {
    return type.methods.stream()
        .filter(method -> method.name.equals("main"))
        .anyMatch(
            method -> method.desc.equals("([Ljava/lang/String;)V") || method.desc.equals("()V"));
  }
}
