package dev.glomers.simulation.injection;

import dev.glomers.simulation.inspection.UserClasses;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Loads its own copy of the {@linkplain UserClasses user's classes}, so that one incarnation has
 * its own static fields, as a process has. All other classes come from the parent.
 */
final class IncarnationClassLoader extends ClassLoader {
  /** The class files that have been read, or empty for other classes. Siblings share this map. */
  private final Map<String, Optional<byte[]>> classFiles;

  IncarnationClassLoader(ClassLoader application) {
    this(application, new ConcurrentHashMap<>());
  }

  private IncarnationClassLoader(
      ClassLoader application, Map<String, Optional<byte[]>> classFiles) {
    super(application);
    this.classFiles = classFiles;
  }

  /** Returns a loader for another incarnation, which need not read the class files again. */
  IncarnationClassLoader newSibling() {
    return new IncarnationClassLoader(getParent(), classFiles);
  }

  /** Returns this loader's copy of one of the user's classes, and any other class unchanged. */
  Class<?> copyOf(Class<?> original) {
    try {
      return loadClass(original.getName());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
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
