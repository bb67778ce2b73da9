package dev.glomers.injection.inspection;

import dev.glomers.support.index.ClassIndex;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the class files that belong to challenges: those of the user's project and its tests, and
 * those of the package {@code dev.glomers.challenge}, which users edit in a clone. The JDK, other
 * libraries and the rest of Glomers do not belong to them.
 */
public final class UserClasses {
  private UserClasses() {}

  /** Returns the class file with a binary name, or empty if it is not one of the user's. */
  public static Optional<byte[]> read(String className, ClassLoader loader) {
    if (isJdkOrGlomers(className)) {
      return Optional.empty();
    }
    String path = className.replace('.', '/') + ".class";
    // The classes of tests are in no index, but unlike a library's they lie in a directory.
    if (!isInDirectory(loader.getResource(path)) && !ClassIndex.hasPackageOf(className)) {
      return Optional.empty();
    }
    try (InputStream in = loader.getResourceAsStream(path)) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the loader that can see all of some classes. */
  public static ClassLoader loaderOf(List<Class<?>> classes) {
    // In dev mode and in tests, the user's classes have a child of the library's loader.
    ClassLoader library = UserClasses.class.getClassLoader();
    return classes.stream()
        .map(Class::getClassLoader)
        .filter(loader -> loader != null && !loader.equals(library))
        .findFirst()
        .orElse(library);
  }

  /** Returns whether a class is one of the user's. A lambda belongs to the class around it. */
  static boolean contains(Class<?> type) {
    Class<?> declared = type.isHidden() ? type.getNestHost() : type;
    ClassLoader loader = declared.getClassLoader();
    return loader != null && read(declared.getName(), loader).isPresent();
  }

  private static boolean isJdkOrGlomers(String className) {
    return className.startsWith("java.")
        || (className.startsWith("dev.glomers.")
            && !className.startsWith("dev.glomers.challenge."));
  }

  private static boolean isInDirectory(@Nullable URL classFile) {
    return classFile != null && classFile.getProtocol().equals("file");
  }
}
