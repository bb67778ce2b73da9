package dev.glomers.cli;

import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.output.page.ListenAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose where the visualizer's web server listens. */
@InGroup(OptionGroup.VISUALIZER)
final class ListenOptions {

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

  ListenAddress toAddress() {
    return new ListenAddress(
        Objects.requireNonNullElse(host, ListenAddress.DEFAULT.host()),
        Objects.requireNonNullElse(port, ListenAddress.DEFAULT.port()));
  }
}
