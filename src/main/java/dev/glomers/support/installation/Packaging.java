package dev.glomers.support.installation;

/** The form in which this program runs. */
public enum Packaging {
  /** Compiled classes: in a test, an IDE or dev mode. */
  CLASSES,
  JAR,
  /** A native executable, or the build that compiles one. */
  NATIVE;

  /** Returns the form of this process. */
  public static Packaging detect() {
    if (isNative()) {
      return NATIVE;
    }
    boolean hasLauncher = System.getProperty(Installation.HOME_PROPERTY) != null;
    return hasLauncher || Installation.codeLocation().endsWith("quarkus-run.jar") ? JAR : CLASSES;
  }

  /** Does a part of {@link #detect}, without the methods that the browser's build lacks. */
  public static boolean isNative() {
    return System.getProperty("org.graalvm.nativeimage.imagecode") != null;
  }
}
