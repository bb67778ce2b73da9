package dev.glomers.startup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.node.StdioNode;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.index.StartMode;
import dev.glomers.support.installation.Installation;
import dev.glomers.support.text.EscapingStream;
import dev.glomers.support.text.Notice;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.QuarkusApplication;
import jakarta.enterprise.context.Dependent;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs this process as one node of a cluster until its input ends. */
@Dependent
public class NodeApplication implements QuarkusApplication {
  private final StdioNode node;

  NodeApplication(StdioNode node) {
    this.node = node;
  }

  /** Escapes control characters on stderr, where the node's log quotes the received messages. */
  public static void setUpStderr() {
    System.setErr(new PrintStream(new EscapingStream(System.err), true, UTF_8));
  }

  /** Starts to read stdin while Quarkus starts. In dev mode and tests, {@link #run} does that. */
  public static void startReadingEarly(StartMode mode) {
    if (mode.isPackaged()) {
      StdioNode.startReadingStdin();
    }
  }

  @Override
  public int run(String... args) {
    if (ProcessConfig.hasNoCommand()) {
      return Workbench.load().printHelp();
    }
    if (!StartMode.current().isPackaged()) {
      // Dev mode and tests replace the standard streams. A test cannot write to the new System.in,
      // so its node gets an empty input, and exits once it has created its beans.
      boolean isTest = LaunchMode.current() == LaunchMode.TEST;
      StdioNode.startReading(isTest ? InputStream.nullInputStream() : System.in, System.out);
    }
    warnIfInOtherProject();
    node.run();
    return ExitStatus.OK.code();
  }

  /** Unlike the other commands, a node never builds the project in its working directory. */
  private static void warnIfInOtherProject() {
    Path root = Path.of("").toAbsolutePath();
    while (root != null
        && !Files.exists(root.resolve("glomers.properties"))
        && !Files.exists(root.resolve("pom.xml"))) {
      root = root.getParent();
    }
    if (root != null
        && !root.equals(Installation.find().project())
        && !StartMode.current().hasProject()) {
      Notice.print("this node runs Glomers' own solution, and not the project in " + root);
    }
  }
}
