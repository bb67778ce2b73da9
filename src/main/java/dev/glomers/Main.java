package dev.glomers;

import dev.glomers.cli.CommandApplication;
import dev.glomers.config.CommandLineProperties;
import dev.glomers.config.RequiredProperties;
import dev.glomers.part.Parts;
import dev.glomers.runtime.StorageException;
import dev.glomers.startup.NodeApplication;
import dev.glomers.startup.StartOptions;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.error.FatalErrors;
import dev.glomers.support.error.UserError;
import dev.glomers.support.installation.Installation;
import dev.glomers.support.text.EscapingStream;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.Application;
import io.quarkus.runtime.ApplicationLifecycleManager;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.graalvm.nativeimage.VMRuntime;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of {@code glomers}. It starts a node directly, because building picocli's model
 * of the commands would slow down the start of every node. A process is a node if its arguments are
 * {@code node <part>}, or if it has no arguments and {@code quarkus.profile} names a part. All
 * other command lines go through picocli.
 */
@QuarkusMain
public final class Main {

  public static void main(String... args) {
    if (System.getProperty("org.graalvm.nativeimage.imagecode") != null) {
      initializeNativeImage();
    }
    // Format numbers and reports identically in every locale.
    Locale.setDefault(Locale.ROOT);
    // Quarkus sets this property too, but JDK 25 also needs it if we exit before Quarkus starts.
    System.setProperty("java.util.logging.manager", "org.jboss.logmanager.LogManager");
    // Until Quarkus has read its configuration, it would queue the debug records of all libraries.
    // The first record is expensive, because it looks up the name of the host.
    Logger.getLogger("").setLevel(Level.INFO);
    if (Installation.isPackaged()) {
      FatalErrors.install();
    }
    PrintStream stdout = System.out;
    PrintStream stderr = System.err;
    try {
      StartOptions options = StartOptions.parse(args);
      if (options.mayStartNode()) {
        System.setErr(new PrintStream(new EscapingStream(stderr), true, StandardCharsets.UTF_8));
      } else {
        CommandApplication.setUpTerminal();
      }
      CommandLineProperties.set(options.properties());
      Parts.setUserDirectory(options.partsDirectory());
      if (!Installation.isPackaged()) {
        determineLaunchMode();
      }
      Quarkus.run(selectApplication(Parts.find(), options.otherArguments()), Main::exit, args);
    } catch (ExceptionInInitializerError | RuntimeException failure) {
      if (!Installation.isPackaged()) {
        // Determining the launch mode has created the bean container. Quarkus never started, so it
        // does not discard that container, and the next start in this JVM would reuse it.
        Arc.shutdown();
      }
      exit(ExitStatus.ERROR.code(), failure);
    } finally {
      // Dev mode and tests call this method again in the same JVM.
      System.setOut(stdout);
      System.setErr(stderr);
      CommandLineProperties.clear();
    }
  }

  /**
   * Makes Quarkus set its launch mode now, because the mode decides which property names the
   * profiles: {@code quarkus.profile}, or {@code quarkus.test.profile} in a test.
   */
  private static void determineLaunchMode() {
    try {
      ClassLoader loader = Thread.currentThread().getContextClassLoader();
      Class.forName(Application.APP_CLASS_NAME, /* initialize= */ true, loader);
    } catch (ClassNotFoundException e) {
      // An IDE has called the main method. Quarkus builds the application and calls it again.
    }
  }

  /** Decides whether this process is a node or a command, and prepares Quarkus's configuration. */
  private static Class<? extends QuarkusApplication> selectApplication(
      Parts parts, List<String> arguments) {
    boolean namesPart = arguments.size() == 2 && arguments.get(0).equals("node");
    // Without a part or a command, the configuration alone can select a node.
    boolean usesProfile = arguments.isEmpty() || arguments.equals(List.of("node"));
    Optional<String> part = Optional.empty();
    if (namesPart) {
      part = parts.resolveName(arguments.get(1));
    } else if (usesProfile) {
      part = parts.requestedByProfile();
    }

    if (part.isPresent()) {
      NodeApplication.startReadingInput();
      parts.configureQuarkusForNode(part.get());
      return NodeApplication.class;
    }
    parts.configureQuarkusForCommand();
    if (usesProfile && parts.hasChallengeWithoutPart()) {
      NodeApplication.startReadingInput();
      return NodeApplication.class;
    }
    if (usesProfile) {
      List<String> profiles = parts.requestedProfiles();
      UserError.throwUnless(
          profiles.isEmpty(),
          "no command is given, and quarkus.profile=%s names no part; see glomers parts"
              .formatted(String.join(",", profiles)));
    }
    return CommandApplication.class;
  }

  /** Makes a native executable behave as the JVM does. */
  private static void initializeNativeImage() {
    // Install the signal handlers. GraalVM skips that when its option parsing is disabled.
    VMRuntime.initialize();
    // The logger has already captured stdout, which a node needs for its protocol messages.
    System.setProperty("quarkus.log.console.stderr", "true");
    // Silence the warning that the run-time profile, which names a part, differs from the build's.
    String recorder = "io.quarkus.runtime.configuration.ConfigRecorder";
    System.setProperty("quarkus.log.category.\"" + recorder + "\".level", "ERROR");
  }

  /**
   * Reports the failure, if any, and exits through Quarkus's default handler. That handler ends the
   * process, except in a test, where it only records the status.
   */
  private static void exit(int status, @Nullable Throwable failure) {
    if (failure instanceof OutOfMemoryError) {
      // Other threads may still fill the heap, so only FatalErrors can end the process reliably.
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
    }
    int exitCode = status;
    if (failure != null) {
      ErrorReport.print(RequiredProperties.explain(failure));
      exitCode =
          (failure instanceof StorageException ? ExitStatus.STORAGE_FAILURE : ExitStatus.ERROR)
              .code();
    }
    ApplicationLifecycleManager.getDefaultExitCodeHandler().accept(exitCode, null);
  }
}
