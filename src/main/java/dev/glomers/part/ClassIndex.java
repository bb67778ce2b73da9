package dev.glomers.part;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Objects;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.CompositeIndex;
import org.jboss.jandex.IndexReader;
import org.jboss.jandex.IndexView;

/**
 * Finds classes by their annotations, so that a new challenge or configuration interface does not
 * have to be registered in a list. The build writes a Jandex index of this project's classes. A
 * separate project that uses this one as a library adds a second index with its own classes.
 */
public final class ClassIndex {
  private static final String BUILT_IN_INDEX = "/META-INF/glomers.idx";
  private static final String USER_PROJECT_INDEX = "/META-INF/glomers-project.idx";

  private static final IndexView INDEX = readIndexes();

  private ClassIndex() {}

  /** Returns the classes that declare the annotation themselves; inherited ones do not count. */
  public static List<Class<?>> annotatedBy(Class<? extends Annotation> annotation) {
    return INDEX.getAnnotations(annotation).stream()
        .filter(usage -> usage.target().kind() == AnnotationTarget.Kind.CLASS)
        .<Class<?>>map(usage -> load(usage.target().asClass().name().toString()))
        .toList();
  }

  /** Returns the binary names of all indexed classes. */
  static List<String> classNames() {
    return INDEX.getKnownClasses().stream().map(type -> type.name().toString()).toList();
  }

  private static Class<?> load(String className) {
    try {
      return Class.forName(className, false, ClassIndex.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  private static IndexView readIndexes() {
    try (InputStream builtIn = ClassIndex.class.getResourceAsStream(BUILT_IN_INDEX);
        InputStream userProject = ClassIndex.class.getResourceAsStream(USER_PROJECT_INDEX)) {
      Objects.requireNonNull(
          builtIn, "the resource " + BUILT_IN_INDEX + " is missing; build with Maven");
      IndexView index = new IndexReader(builtIn).read();
      return userProject == null
          ? index
          : CompositeIndex.create(new IndexReader(userProject).read(), index);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
