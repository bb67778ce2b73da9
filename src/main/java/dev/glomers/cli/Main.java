package dev.glomers.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.cli.sweep.Terminal;
import dev.glomers.node.StdioNode;
import dev.glomers.part.Parts;
import dev.glomers.runtime.StorageException;
import io.quarkus.runtime.ApplicationLifecycleManager;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import jakarta.enterprise.context.Dependent;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.graalvm.nativeimage.VMRuntime;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * {@code glomers node <part>} goes straight to the node: picocli's model of the commands would slow
 * down every node's start. {@link Glomers} has the other commands.
 */
@QuarkusMain
public final class Main {
  static final int FAILURE = 2;

  /** The exit status of a node whose journal is unusable or no longer reliable. */
  static final int STORAGE_FAILURE = 3;

  public static void main(String... args) {
    if (System.getProperty("org.graalvm.nativeimage.imagecode") != null) {
      startNative();
    }
    // Figures and reports look the same everywhere
    Locale.setDefault(Locale.ROOT);
    // Quarkus sets it too, but JDK 25 needs it at an earlier exit
    System.setProperty("java.util.logging.manager", "org.jboss.logmanager.LogManager");
    Terminal terminal = Terminal.filter();
    try {
      List<String> words = new ArrayList<>(List.of(args));
      Parts.choose(PartsOption.take(words));
      Parts parts = Parts.find();
      Optional<String> part = part(parts, words);
      if (part.isPresent()) {
        StdioNode.open();
        parts.select(part.get());
        Quarkus.run(NodeApplication.class, Main::exit, args);
      } else {
        parts.share();
        Quarkus.run(CommandApplication.class, Main::exit, args);
      }
    } catch (ExceptionInInitializerError | RuntimeException failure) {
      exit(FAILURE, failure);
    } finally {
      // Dev mode and tests call this method again in the same JVM.
      terminal.close();
    }
  }

  /** Makes a native executable behave as the JVM does. */
  private static void startNative() {
    // Installs the handlers of signals, which an executable that parses no options leaves to us
    VMRuntime.initialize();
    // The log has taken hold of stdout already, which a node needs for its messages
    System.setProperty("quarkus.log.console.stderr", "true");
    // It would warn that the profile, which names a part, is not that of the build
    String recorder = "io.quarkus.runtime.configuration.ConfigRecorder";
    System.setProperty("quarkus.log.category.\"" + recorder + "\".level", "ERROR");
  }

  /** The part whose node to start, if the arguments are a valid node command. */
  private static Optional<String> part(Parts parts, List<String> args) {
    if (args.isEmpty() || args.size() > 2 || !args.get(0).equals("node")) {
      return Optional.empty();
    }
    // Quarkus's profile, read before Quarkus starts, because the start depends on it
    String profile = System.getProperty("quarkus.profile", System.getenv("QUARKUS_PROFILE"));
    return Optional.ofNullable(args.size() == 2 ? args.get(1) : profile).flatMap(parts::named);
  }

  /** Runs this process as one node of a cluster until its input ends. */
  @Dependent
  static class NodeApplication implements QuarkusApplication {
    private final StdioNode node;

    NodeApplication(StdioNode node) {
      this.node = node;
    }

    @Override
    public int run(String... args) {
      node.run();
      return 0;
    }
  }

  /** Runs the commands that picocli dispatches. */
  @Dependent
  static class CommandApplication implements QuarkusApplication {
    private final CommandLine commands;

    CommandApplication(CommandLine commands) {
      this.commands = commands;
    }

    @Override
    public int run(String... args) {
      int status =
          commands
              .addMixin("parts", new PartsOption())
              .setExecutionStrategy(CommandApplication::execute)
              .setParameterExceptionHandler(CommandApplication::misused)
              .setExecutionExceptionHandler(CommandApplication::failed)
              .execute(args);
      return System.out.checkError() ? unwritten(status) : status;
    }

    private static int execute(CommandLine.ParseResult args) {
      if (args.asCommandLineList().stream().anyMatch(CommandLine::isUsageHelpRequested)) {
        // The help has colours, and quotes no text from nodes or results.
        PrintWriter out = new PrintWriter(Terminal.unfiltered(System.out), true, UTF_8);
        args.commandSpec().commandLine().setOut(out);
      }
      return new CommandLine.RunLast().execute(args);
    }

    private static int unwritten(int status) {
      // A PrintStream hides the cause of an error; another write to the file shows it.
      try (OutputStream out = new FileOutputStream(FileDescriptor.out)) {
        out.write('\n');
      } catch (IOException e) {
        // A reader that has enough, as grep -q or head, is no failure
        if ("Broken pipe".equals(e.getMessage())) {
          return status;
        }
        System.err.println("glomers: cannot write to stdout: " + e.getMessage());
      }
      return FAILURE;
    }

    private static int misused(CommandLine.ParameterException e, String... args) {
      System.err.println("glomers: " + ErrorReport.misuse(e));
      return FAILURE;
    }

    private static int failed(Exception e, CommandLine command, CommandLine.ParseResult args) {
      ErrorReport.report(e);
      return FAILURE;
    }
  }

  /** Quarkus's default handler ends the process, but in a test it only passes on the status. */
  private static void exit(int status, @Nullable Throwable failure) {
    int actual = status;
    if (failure != null) {
      ErrorReport.report(failure);
      actual = failure instanceof StorageException ? STORAGE_FAILURE : FAILURE;
    }
    ApplicationLifecycleManager.getDefaultExitCodeHandler().accept(actual, null);
  }
}
