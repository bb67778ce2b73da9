package dev.glomers.startup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.node.StdioNode;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.installation.Installation;
import dev.glomers.support.text.EscapingStream;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.QuarkusApplication;
import jakarta.enterprise.context.Dependent;
import java.io.InputStream;
import java.io.PrintStream;

/** Runs this process as one node of a cluster until its input ends. */
@Dependent
public class NodeApplication implements QuarkusApplication {
  private final StdioNode node;

  NodeApplication(StdioNode node) {
    this.node = node;
  }

  /** Selects the node's configuration and sets up its streams, before Quarkus starts. */
  public static void prepare(StartOptions options) {
    // The node's log quotes the messages that it receives, and may go to a terminal.
    System.setErr(new PrintStream(new EscapingStream(System.err), true, UTF_8));
    ProcessConfig.selectForNode(options);
    if (Installation.isPackaged()) {
      StdioNode.startReadingStdin();
    }
  }

  @Override
  public int run(String... args) {
    if (!Installation.isPackaged()) {
      // Dev mode and tests replace the standard streams. A test cannot write to the new System.in,
      // so its node gets an empty input, and exits once it has created its beans.
      boolean isTest = LaunchMode.current() == LaunchMode.TEST;
      StdioNode.startReading(isTest ? InputStream.nullInputStream() : System.in, System.out);
    }
    node.run();
    return ExitStatus.OK.code();
  }
}
