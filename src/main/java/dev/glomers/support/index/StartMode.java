package dev.glomers.support.index;

import dev.glomers.support.installation.Packaging;

/**
 * The way in which Glomers was started. An entry point asks for the {@link #current} mode, and
 * passes it on. Only code that follows the thread's class loader asks again, because a quick build
 * begins and ends within one process.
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
