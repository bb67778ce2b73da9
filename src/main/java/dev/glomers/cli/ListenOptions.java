package dev.glomers.cli;

import dev.glomers.output.page.VisualizerServer;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose where the visualizer's web server listens. */
final class ListenOptions {
  private static final String LOOPBACK = "127.0.0.1";

  @Option(
      names = "--host",
      paramLabel = "<address>",
      description =
          "The address on which the visualizer listens. In a container, use 0.0.0.0 and"
              + " publish the port. Default: 127.0.0.1, which only this machine can reach.")
  @Nullable String host;

  @Option(
      names = "--port",
      converter = PortConverter.class,
      paramLabel = "<n>",
      description = "The port on which the visualizer listens. Default: any free port.")
  @Nullable Integer port;

  /** Returns whether the user passed {@code --host} or {@code --port}. */
  boolean isGiven() {
    return host != null || port != null;
  }

  /**
   * Starts the visualizer's web server.
   *
   * @param html the visualizer's HTML document
   * @param runs the source of the runs that the visualizer shows
   * @throws UserError if the address is unknown, belongs to another machine, or is in use
   */
  VisualizerServer listen(String html, VisualizerServer.RunSource runs) {
    String chosenHost = host == null ? LOOPBACK : host;
    int chosenPort = port == null ? 0 : port;
    try {
      return new VisualizerServer(new InetSocketAddress(chosenHost, chosenPort), html, runs);
    } catch (IOException | IllegalArgumentException e) {
      throw new UserError(
          "cannot listen on " + chosenHost + ":" + chosenPort + ": " + e.getMessage());
    }
  }
}
