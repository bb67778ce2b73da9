package dev.glomers.cli;

import dev.glomers.guest.module.ModuleReplay;
import dev.glomers.guest.module.ModuleSource;
import dev.glomers.guest.module.UserModule;
import dev.glomers.output.page.ModuleView;
import dev.glomers.output.page.RunAddress;
import dev.glomers.output.page.SimulatedRun;
import dev.glomers.output.page.VisualizerHtml;
import dev.glomers.output.page.VisualizerServer;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.support.error.UserError;
import dev.glomers.sweep.SavedFailure;
import io.quarkus.runtime.Quarkus;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The command {@code glomers watch}, which serves the visualizer for a simulated run. The fragment
 * of the printed URL is the run's {@link RunAddress}: the part, seed, options and injected faults
 * that determine the run.
 */
@Command(
    name = "watch",
    customSynopsis = "glomers watch <part|url> [options] [-- <argument>...]",
    description = {
      "Show a simulated run in the browser.",
      "The command starts the visualizer's web server and prints a URL. In the visualizer"
          + " you can step through the run, change its speed, rewind it, and click to kill nodes"
          + " or partition links. The URL records everything that you do. Stop the server with"
          + " Ctrl-C."
    },
    footer = {
      "glomers watch 3c",
      "glomers watch 4 --go ./cmd/counter",
      "glomers watch 3d --nemesis kill --seed 7",
      "glomers watch 4 --do '3.5 kill n0' --do '4 cut n1 n2' --at 3.4",
      "glomers watch 'http://127.0.0.1:1234/.../#part=3c-broadcast&seed=7'",
    })
final class WatchCommand implements Callable<Integer> {
  /** The options that do not define the run, and therefore do not belong in its address. */
  private static final List<String> NON_ADDRESS_OPTIONS =
      List.of("host", "port", "replay", "parts", "go", "bin");

  /** The number of hexadecimal digits of a module's hash that an address holds. */
  private static final int HASH_DIGITS = 12;

  @Spec CommandSpec spec;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "<part|url>",
      completionCandidates = PartArgument.Completions.class,
      description =
          "A part, such as 3d or 3d-broadcast (see glomers parts), or a URL from the"
              + " visualizer, to reopen that run.")
  @Nullable String partOrUrl;

  @Option(
      names = "--seed",
      paramLabel = "<n>",
      defaultValue = "1",
      description = "The seed that determines the run. Default: ${DEFAULT-VALUE}.")
  long seed;

  @Mixin SolutionOption solution;

  @Parameters(index = "1..*", paramLabel = "<argument>", description = ModuleOptions.ARGUMENTS_HELP)
  List<String> moduleArguments = List.of();

  @Mixin ModuleOptions moduleOptions;

  @Mixin TestOptions testOptions;

  @Option(
      names = "--do",
      paramLabel = "<action>",
      description =
          "Intervene at a time in seconds, as in '2.5 kill n1'. May be repeated. The verbs"
              + " are kill, start, pause and resume (a node); cut and mend (partition and heal one"
              + " link, or all links of a node); lose (drop the next message from one node to"
              + " another); and ask (send a node a client request).")
  List<String> interventions = List.of();

  @Option(
      names = "--at",
      paramLabel = "<s>",
      description =
          "The time in the run, in seconds, at which the visualizer opens. Default: the"
              + " start, or the sequence diagram if the run fails.")
  @Nullable String startTime;

  @Option(
      names = "--replay",
      paramLabel = "<file>",
      description = "Instead of a part, show a failure that glomers simulate saved.")
  @Nullable Path replayFile;

  @Mixin ListenOptions listenOptions;

  @Override
  public Integer call() throws IOException {
    Optional<SavedFailure> saved = readSavedFailure();
    RunAddress address = address(saved);
    Optional<ModuleSource> source =
        saved.isPresent()
            ? moduleOptions.sourceForReplayOf(saved.get(), moduleArguments)
            : moduleOptions.source(moduleArguments);
    if (source.isEmpty()) {
      return serveUntilExit(address, null);
    }
    try (UserModule module = new UserModule(source.get())) {
      selectModule(address, module);
      saved
          .flatMap(failure -> ModuleReplay.ifInexact(failure, module))
          .ifPresent(replay -> selectFailingVariation(address, module, replay));
      return serveUntilExit(address, module.toView());
    }
  }

  private static void selectModule(RunAddress address, UserModule module) {
    if (!module.sha256().startsWith(address.get(RunAddress.MODULE))) {
      System.err.println("glomers: the module has changed since this URL was made");
    }
    address
        .remove(RunAddress.MODULE)
        .add(RunAddress.MODULE, module.sha256().substring(0, HASH_DIGITS));
  }

  private static void selectFailingVariation(
      RunAddress address, UserModule module, ModuleReplay replay) {
    int variation =
        replay.findFailingVariation(toRun(address, module.toView()).simulation().test());
    if (variation != 0) {
      address.add(RunAddress.VARIATION, Integer.toString(variation));
    }
  }

  private int serveUntilExit(RunAddress address, @Nullable ModuleView module) {
    // Build the run now, so that an invalid option is reported in the terminal, not in the browser.
    SimulatedRun run = toRun(address, module);
    // Copy overridden properties into the URL, so that it shows the same run in any environment.
    run.part().overridden().forEach(address::setProperty);
    try (VisualizerServer server = serve(listenOptions, module)) {
      PrintWriter out = spec.commandLine().getOut();
      out.println(server.url() + "#" + address);
      out.flush();
      Quarkus.waitForExit();
      return 0;
    }
  }

  /**
   * Starts a server that simulates whichever run the visualizer requests.
   *
   * @param module the only module that an address can ask for, or null if there is none
   */
  static VisualizerServer serve(ListenOptions options, @Nullable ModuleView module) {
    // The command's own --solution is in the URL that it prints. It must not apply to other links.
    return options.listen(
        VisualizerHtml.forServer(Parts.find().matching(PartArgument.ALL)),
        address -> {
          SimulatedRun run = toRun(address.withTunedAsDefault(), module);
          boolean hasInterventions = !address.get("do").isEmpty();
          return sink -> new ServedRun(run, hasInterventions, sink).stream();
        });
  }

  private static SimulatedRun toRun(RunAddress address, @Nullable ModuleView module) {
    return SimulatedRun.of(address, PartArgument::resolveSingle, module);
  }

  /** Returns the address of the run to show. Options override the values from a URL or a file. */
  RunAddress address() {
    return address(readSavedFailure());
  }

  private Optional<SavedFailure> readSavedFailure() {
    return Optional.ofNullable(replayFile).map(SavedFailure::read);
  }

  private RunAddress address(Optional<SavedFailure> saved) {
    RunAddress address =
        saved.map(WatchCommand::addressOfFailure).orElseGet(this::addressOfArgument);
    for (OptionSpec option : spec.commandLine().getParseResult().matchedOptionsSet()) {
      String name = withoutDashes(option.longestName());
      // The properties of -D reach the address through the part.
      if (!NON_ADDRESS_OPTIONS.contains(name)
          && !option.longestName().equals(ConfigOptions.PROPERTY_OPTION)) {
        if (!option.isMultiValue()) {
          address.remove(name);
        }
        option.originalStringValues().forEach(value -> address.add(name, value));
      }
    }
    return address;
  }

  private RunAddress addressOfArgument() {
    if (partOrUrl != null && partOrUrl.contains("#")) {
      return addressInUrl(partOrUrl);
    }
    Part part = PartArgument.resolveSingle(partOrUrl);
    SolutionOption.requireExists(part);
    return RunAddress.of(part.name());
  }

  private static RunAddress addressOfFailure(SavedFailure saved) {
    saved.versionWarning(List.of()).ifPresent(warning -> System.err.println("glomers: " + warning));
    RunAddress address = RunAddress.of(saved.part()).add("seed", Long.toString(saved.seed()));
    saved
        .options()
        .forEach(
            (name, value) -> address.add(withoutDashes(name), value.isEmpty() ? "true" : value));
    saved.properties().forEach(address::setProperty);
    address.add("at", "failure");
    return address;
  }

  private static RunAddress addressInUrl(String url) {
    try {
      return RunAddress.parse(url.substring(url.indexOf('#') + 1));
    } catch (IllegalArgumentException e) {
      throw new UserError("invalid percent-encoding in the URL: " + url);
    }
  }

  private static String withoutDashes(String option) {
    return option.substring("--".length());
  }
}
