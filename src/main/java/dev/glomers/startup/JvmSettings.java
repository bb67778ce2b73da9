package dev.glomers.startup;

import dev.glomers.support.error.FatalErrors;
import dev.glomers.support.index.StartMode;
import dev.glomers.support.installation.Installation;
import dev.glomers.support.installation.Packaging;
import java.util.Locale;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.graalvm.nativeimage.VMRuntime;

/** The global settings of the JVM that every process needs before Quarkus starts. */
public final class JvmSettings {
  private JvmSettings() {}

  /** Sets the locale, the logging and the handling of fatal errors. */
  public static void apply(StartMode mode) {
    if (mode.packaging() == Packaging.NATIVE) {
      // Install the signal handlers. GraalVM skips that when its option parsing is disabled.
      VMRuntime.initialize();
    }
    // Format numbers and reports identically in every locale.
    Locale.setDefault(Locale.ROOT);
    // Quarkus sets this property too, but JDK 25 also needs it if we exit before Quarkus starts.
    System.setProperty("java.util.logging.manager", "org.jboss.logmanager.LogManager");
    // Until Quarkus has read its configuration, it would queue the debug records of all libraries.
    // The first record is expensive, because it looks up the name of the host.
    Logger.getLogger("").setLevel(Level.INFO);
    if (mode.isPackaged()) {
      FatalErrors.install();
    }
  }

  /**
   * Points the system property {@code user.dir} at a directory without a {@code .env} file. {@code
   * ConfigFiles} reads that file, so Quarkus must not read it too. Call this method after the files
   * have been read: the JDK has then cached the original directory for resolving relative paths.
   * The configuration keeps the original too, because {@code PartSources.sourcesOf} supplies it.
   */
  public static void hideEnvFileFromQuarkus(StartMode mode) {
    if (mode.isPackaged()) {
      System.setProperty("user.dir", Installation.find().launchers().toString());
    }
  }
}
