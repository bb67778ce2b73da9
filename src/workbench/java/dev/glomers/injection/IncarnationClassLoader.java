package dev.glomers.injection;

import dev.glomers.injection.inspection.UserClasses;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Loads its own copy of the {@linkplain UserClasses user's classes}, so that one incarnation has
 * its own static fields, as a process has. All other classes come from the parent.
 */
final class IncarnationClassLoader extends ClassLoader {
  /** The class files by their binary names. The value is empty if a class is not the user's. */
  private final Map<String, Optional<byte[]>> classFiles;

  private IncarnationClassLoader(
      ClassLoader application, Map<String, Optional<byte[]>> classFiles) {
    super(application);
    this.classFiles = classFiles;
  }

  /** Returns a supplier of new loaders, which together read each class file only once. */
  static Supplier<ClassLoader> factory(ClassLoader application) {
    Map<String, Optional<byte[]>> classFiles = new ConcurrentHashMap<>();
    return () -> new IncarnationClassLoader(application, classFiles);
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    Optional<byte[]> classFile =
        classFiles.computeIfAbsent(name, unused -> UserClasses.read(name, getParent()));
    return classFile.isPresent()
        ? defineClass(name, classFile.get(), 0, classFile.get().length)
        : super.loadClass(name, resolve);
  }
}
