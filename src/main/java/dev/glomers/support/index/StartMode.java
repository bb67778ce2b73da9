package dev.glomers.support.index;

import dev.glomers.support.installation.Packaging;

/**
 * The way in which Glomers was started. An entry point, such as the main method, a command or the
 * simulator's public API, asks for the {@link #current} mode and passes it on. Only the static
 * lookups of parts and of the JSON mapper ask for themselves, because users' code calls them.
 */
public record StartMode(Packaging packaging, Project project) {
  /** Whether the application includes a user's project, which has Glomers as a library. */
  public enum Project {
    NONE,
    /** Maven and Quarkus have built the project, and this process is its application. */
    FULL_BUILD,
    /** This process has compiled the project, which Quarkus has therefore never seen. */
    QUICK_BUILD
  }

  /** Returns the mode of the calling thread. */
  public static StartMode current() {
    if (ApplicationClasses.loader() instanceof ProjectClassLoader) {
      return new StartMode(Packaging.detect(), Project.QUICK_BUILD);
    }
    return new StartMode(
        Packaging.detect(), ClassIndex.hasIndexOfProject() ? Project.FULL_BUILD : Project.NONE);
  }

  /** Returns the mode of the work that this process runs in a quick build. */
  public StartMode withinQuickBuild() {
    return new StartMode(packaging, Project.QUICK_BUILD);
  }

  public boolean isPackaged() {
    return packaging != Packaging.CLASSES;
  }

  public boolean hasProject() {
    return project != Project.NONE;
  }

  public boolean isQuickBuild() {
    return project == Project.QUICK_BUILD;
  }
}
