package dev.glomers.output.page;

import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.net.InetSocketAddress;

/**
 * The address on which the visualizer's web server listens.
 *
 * @param port a TCP port, or 0 for any free port
 */
public record ListenAddress(String host, int port) {
  /** Any free port on the loopback interface, which only this machine can reach. */
  public static final ListenAddress DEFAULT = new ListenAddress("127.0.0.1", 0);

  /**
   * Starts the visualizer's web server.
   *
   * @param html the visualizer's HTML document
   * @param runs the source of the runs that the visualizer shows
   * @throws UserError if the address is unknown, belongs to another machine, or is in use
   */
  public VisualizerServer listen(String html, VisualizerServer.RunSource runs) {
    try {
      return new VisualizerServer(new InetSocketAddress(host, port), html, runs);
    } catch (IOException | IllegalArgumentException e) {
      throw new UserError("cannot listen on " + host + ":" + port + ": " + e.getMessage());
    }
  }
}
