package dev.glomers.support.index;

import dev.glomers.support.installation.Installation;
import dev.glomers.support.installation.Packaging;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.CompositeIndex;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexReader;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.Indexer;
import org.jspecify.annotations.Nullable;

/**
 * Finds classes by their annotations, so that a new challenge or configuration interface does not
 * have to be registered in a list. The build writes a Jandex index of this project's classes. A
 * separate project that uses this one as a library adds a second index with its own classes.
 *
 * <p>Dev mode and IDEs compile classes without updating an index. If the program runs from the
 * build's output directory and the index there is out of date, the classes are indexed afresh.
 */
public final class ClassIndex {
  private static final String BUILT_IN_INDEX = "META-INF/glomers.idx";
  private static final String USER_PROJECT_INDEX = "META-INF/glomers-project.idx";
  private static final String OWN_CLASS_FILE =
      ClassIndex.class.getName().replace('.', '/') + ".class";

  /** An index, with the loader of its classes. Dev mode replaces that loader at each restart. */
  private record Loaded(ClassLoader loader, IndexView index) {}

  private static @Nullable Loaded loaded;

  private ClassIndex() {}

  /** Returns the classes that declare the annotation themselves; inherited ones do not count. */
  public static List<Class<?>> annotatedBy(Class<? extends Annotation> annotation) {
    return index().getAnnotations(annotation).stream()
        .filter(usage -> usage.target().kind() == AnnotationTarget.Kind.CLASS)
        .<Class<?>>map(usage -> load(usage.target().asClass().name().toString()))
        .toList();
  }

  /**
   * Returns the classes that use one of the annotations, on the class, a member or a parameter.
   *
   * @param nameFilter selects classes by their binary names; the other classes are not loaded
   */
  public static List<Class<?>> using(
      List<Class<? extends Annotation>> annotations, Predicate<String> nameFilter) {
    return usingNamed(annotations.stream().map(Class::getName).toList(), nameFilter);
  }

  /** Does the same as {@link #using}, for annotations that may be missing from the class path. */
  public static List<Class<?>> usingNamed(List<String> annotations, Predicate<String> nameFilter) {
    return annotations.stream()
        .flatMap(annotation -> index().getAnnotations(annotation).stream())
        .flatMap(usage -> enclosingClassName(usage.target()).stream())
        .distinct()
        .filter(nameFilter)
        .<Class<?>>map(ClassIndex::load)
        .toList();
  }

  private static Optional<String> enclosingClassName(AnnotationTarget target) {
    return switch (target.kind()) {
      case CLASS -> Optional.of(target.asClass().name().toString());
      case FIELD -> enclosingClassName(target.asField().declaringClass());
      case METHOD -> enclosingClassName(target.asMethod().declaringClass());
      case METHOD_PARAMETER -> enclosingClassName(target.asMethodParameter().method());
      default -> Optional.empty();
    };
  }

  /**
   * Returns whether the application includes a separate project. A node reads no index for this.
   */
  static boolean hasIndexOfProject() {
    return Packaging.detect() == Packaging.CLASSES
        ? index() instanceof CompositeIndex
        : ApplicationClasses.loader().getResource(USER_PROJECT_INDEX) != null;
  }

  /** Returns whether the application has a class in the same package as the named class. */
  public static boolean hasPackageOf(String className) {
    DotName packageName = DotName.createSimple(className).packagePrefixName();
    return !index().getClassesInPackage(packageName).isEmpty();
  }

  /** Returns the binary names of all indexed classes. */
  public static List<String> classNames() {
    return index().getKnownClasses().stream().map(type -> type.name().toString()).toList();
  }

  private static Class<?> load(String className) {
    try {
      return Class.forName(className, false, ApplicationClasses.loader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the index of all classes of the application. */
  public static IndexView index() {
    ClassLoader loader = ApplicationClasses.loader();
    return loader instanceof ProjectClassLoader project
        ? CompositeIndex.create(project.index(), indexOf(project.getParent()))
        : indexOf(loader);
  }

  private static synchronized IndexView indexOf(ClassLoader loader) {
    if (loaded == null || !loaded.loader().equals(loader)) {
      try {
        loaded = new Loaded(loader, readIndexes(loader));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return loaded.index();
  }

  private static IndexView readIndexes(ClassLoader loader) throws IOException {
    Path classes = Packaging.detect() == Packaging.CLASSES ? Installation.find().classes() : null;
    if (classes != null && Files.exists(classes.resolve(OWN_CLASS_FILE))) {
      return indexDirectory(classes, BUILT_IN_INDEX);
    }
    IndexView builtIn =
        Objects.requireNonNull(
            readResource(loader, BUILT_IN_INDEX),
            "the resource " + BUILT_IN_INDEX + " is missing; build with Maven");
    IndexView userProject =
        classes != null && Files.isDirectory(classes)
            ? indexDirectory(classes, USER_PROJECT_INDEX)
            : readResource(loader, USER_PROJECT_INDEX);
    return userProject == null ? builtIn : CompositeIndex.create(userProject, builtIn);
  }

  private static @Nullable IndexView readResource(ClassLoader loader, String name)
      throws IOException {
    try (InputStream in = loader.getResourceAsStream(name)) {
      return in == null ? null : new IndexReader(in).read();
    }
  }

  /** Indexes the classes in a directory, unless the index file there is up to date. */
  private static IndexView indexDirectory(Path directory, String indexName) throws IOException {
    List<Path> classFiles = new ArrayList<>();
    try (Stream<Path> files = Files.walk(directory)) {
      files.filter(file -> file.toString().endsWith(".class")).sorted().forEach(classFiles::add);
    }
    Path indexFile = directory.resolve(indexName);
    // The time is zero if the file does not exist.
    long indexedAt = indexFile.toFile().lastModified();
    if (indexedAt > 0
        && classFiles.stream().allMatch(file -> file.toFile().lastModified() <= indexedAt)) {
      try (InputStream in = Files.newInputStream(indexFile)) {
        IndexView index = new IndexReader(in).read();
        // Deleting a class leaves no newer file, so the number of classes must match too.
        if (index.getKnownClasses().size() == classFiles.size()) {
          return index;
        }
      }
    }
    Indexer indexer = new Indexer();
    for (Path file : classFiles) {
      try (InputStream in = Files.newInputStream(file)) {
        indexer.index(in);
      }
    }
    return indexer.complete();
  }
}
