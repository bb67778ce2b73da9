package dev.glomers.startup;

import dev.glomers.node.StdioNode;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.installation.Installation;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.QuarkusApplication;
import jakarta.enterprise.context.Dependent;
import java.io.InputStream;

/** Runs this process as one node of a cluster until its input ends. */
@Dependent
public class NodeApplication implements QuarkusApplication {
  private final StdioNode node;

  NodeApplication(StdioNode node) {
    this.node = node;
  }

  /** Starts to read the node's input. Must be called before Quarkus starts. */
  public static void startReadingInput() {
    if (Installation.isPackaged()) {
      StdioNode.startReadingStdin();
      return;
    }
    // Dev mode and tests replace the standard streams. A test cannot write to the new System.in, so
    // its node gets an empty input, and exits once it has created its beans.
    boolean isTest = LaunchMode.current() == LaunchMode.TEST;
    StdioNode.startReading(isTest ? InputStream.nullInputStream() : System.in, System.out);
  }

  @Override
  public int run(String... args) {
    node.run();
    return ExitStatus.OK.code();
  }
}
