package dev.glomers.support.index;

import dev.glomers.support.installation.Installation;

/**
 * Finds the class loader that can see the whole application. In dev mode and in tests, Quarkus
 * loads a user's project with a child of the loader that loads this library, and replaces that
 * child after each change to the sources.
 *
 * <p>A thread whose context loader is a {@link ProjectClassLoader} always gets that loader, so a
 * thread that outlives its check never sees the classes of a later save.
 */
public final class ApplicationClasses {
  private static final ClassLoader LIBRARY_LOADER = ApplicationClasses.class.getClassLoader();

  /** The result for threads that Quarkus did not start, such as those of the common pool. */
  private static volatile ClassLoader latest = LIBRARY_LOADER;

  private ApplicationClasses() {}

  /** Returns the loader of the application's classes and resources. */
  public static ClassLoader loader() {
    ClassLoader context = Thread.currentThread().getContextClassLoader();
    if (context instanceof ProjectClassLoader) {
      return context;
    }
    if (context != null
        && !context.equals(latest)
        && !context.equals(LIBRARY_LOADER)
        && sharesLibrary(context)) {
      latest = context;
    }
    return latest;
  }

  /** Makes a quick build the application of all threads that have no build of their own. */
  public static void setLatest(ProjectClassLoader build) {
    latest = build;
  }

  /** Returns the directories of the application whose classes {@link #loader} loads. */
  public static Installation installation() {
    return loader() instanceof ProjectClassLoader project
        ? project.installation()
        : Installation.find();
  }

  /** Returns whether a loader uses this copy of the library, and not a second copy or none. */
  private static boolean sharesLibrary(ClassLoader loader) {
    try {
      return loader.loadClass(ApplicationClasses.class.getName()) == ApplicationClasses.class;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }
}
