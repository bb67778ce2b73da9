package dev.glomers.cli;

import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.output.store.ResultStore;
import dev.glomers.output.store.StoreServer;
import dev.glomers.session.maelstrom.Maelstrom;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.error.UserError;
import io.quarkus.runtime.Quarkus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command {@code glomers serve}, which shows the stored runs in the browser. */
@Command(
    name = "serve",
    customSynopsis = "glomers serve [options]",
    description = {
      "Browse the stored runs.",
      "The command starts a web server that lists the runs of glomers test and of Maelstrom"
          + " in store/, and shows their files. Stop the server with Ctrl-C."
    },
    footer = "glomers serve --port 8080")
@InGroup(OptionGroup.SERVER)
final class ServeCommand implements Callable<Integer> {
  @Spec CommandSpec spec;

  @Option(
      names = "--store",
      paramLabel = "<directory>",
      defaultValue = "store",
      description = "The directory that holds the runs. Default: ${DEFAULT-VALUE}.")
  Path directory;

  @Option(
      names = "--maelstrom",
      paramLabel = "<file>",
      description = "Start Maelstrom's own web server instead, from this script or its directory.")
  Optional<Path> maelstrom = Optional.empty();

  @Option(
      names = {"-b", "--host"},
      defaultValue = "${env:GLOMERS_HOST:-127.0.0.1}",
      description = "The address to listen on. Default: GLOMERS_HOST, or else 127.0.0.1.")
  String host;

  @Option(
      names = {"-p", "--port"},
      converter = PortConverter.class,
      defaultValue = "8080",
      description = "The port to listen on. Default: ${DEFAULT-VALUE}.")
  int port;

  @Override
  public Integer call() throws IOException, InterruptedException {
    return maelstrom.isPresent() ? serveWithMaelstrom() : serve();
  }

  private int serve() {
    UserError.throwUnless(!directory.toString().isEmpty(), "--store needs the name of a directory");
    UserError.throwUnless(
        Files.isDirectory(directory) || !Files.exists(directory), "not a directory: " + directory);
    try (StoreServer server =
        new StoreServer(new InetSocketAddress(host, port), new ResultStore(directory))) {
      System.out.println(server.url());
      Quarkus.waitForExit();
      return ExitStatus.OK.code();
    } catch (IOException | IllegalArgumentException e) {
      throw cannotListen(e);
    }
  }

  private int serveWithMaelstrom() throws IOException, InterruptedException {
    UserError.throwUnless(
        !spec.commandLine().getParseResult().hasMatchedOption("--store"),
        "--store cannot be combined with --maelstrom, whose server always reads store/");
    Maelstrom installed = Maelstrom.require(maelstrom);
    requireBindable();
    return installed.serve(List.of("--host", host, "--port", Integer.toString(port)));
  }

  /** Binds the address briefly, so that an unusable address is reported before Maelstrom starts. */
  private void requireBindable() {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(host, port));
    } catch (IOException | IllegalArgumentException e) {
      throw cannotListen(e);
    }
  }

  private UserError cannotListen(Exception cause) {
    return new UserError("cannot listen on " + host + ":" + port + ": " + cause.getMessage());
  }
}
