package dev.glomers.cli;

import dev.glomers.cli.sweep.SavedFailure;
import dev.glomers.cli.sweep.UserError;
import dev.glomers.page.Address;
import dev.glomers.page.Page;
import dev.glomers.page.WatchServer;
import dev.glomers.page.WatchedRun;
import dev.glomers.part.Parts;
import io.quarkus.runtime.Quarkus;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Shows a simulated cluster at work. */
@Command(
    name = "watch",
    description =
        "Serve a page that shows a part's nodes at work in the simulation:"
            + " step by step, at any speed, back to any moment. Kill nodes and cut links by a"
            + " click. The address contains everything that you did. Ends with Ctrl-C.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  glomers watch 3c",
      "  glomers watch 3d --nemesis kill --seed 7",
      "  glomers watch 4 --do '3.5 kill n0' --do '4 cut n1 n2' --at 3.4",
      "  glomers watch 'http://127.0.0.1:1234/.../#part=3c-broadcast&seed=7'",
    })
final class WatchCommand implements Callable<Integer> {
  @Spec CommandSpec spec;

  @Mixin PartArgument part;

  @Option(
      names = "--seed",
      paramLabel = "<n>",
      defaultValue = "1",
      description = "The seed (default: ${DEFAULT-VALUE}).")
  long seed;

  @Mixin TestOptions testOptions;

  @Option(
      names = "--do",
      paramLabel = "<what>",
      description =
          "An intervention, as in the page's address, such as '2.5 kill n1'. Verbs: kill, start,"
              + " pause, resume, cut, mend, lose, ask.")
  List<String> done = List.of();

  @Option(names = "--at", paramLabel = "<s>", description = "The moment that the page shows first.")
  @Nullable String at;

  @Option(
      names = "--replay",
      paramLabel = "<file>",
      description =
          "Show a failure that glomers simulate has shrunk and saved, at the moment when it is"
              + " found.")
  @Nullable Path replay;

  @Mixin ListenOptions listenOptions;

  @Override
  public Integer call() {
    Address address = address();
    // A mistake is better reported here than on the page
    WatchedRun first = run(address);
    // So that the link is the same run without this environment
    first.part().overridden().forEach((name, value) -> address.remove(name).add(name, value));
    try (WatchServer server = serve(listenOptions)) {
      PrintWriter out = spec.commandLine().getOut();
      out.println(server.address() + "#" + address);
      out.flush();
      Quarkus.waitForExit();
      return 0;
    }
  }

  static WatchServer serve(ListenOptions options) {
    return options.listen(Page.served(Parts.find().names()), address -> run(address)::tell);
  }

  private static WatchedRun run(Address address) {
    return WatchedRun.of(address, PartArgument::one);
  }

  /** The page's address: from a link, from a file, or from options. */
  Address address() {
    Address address;
    if (replay != null) {
      SavedFailure saved = SavedFailure.read(replay);
      saved.doubt(List.of()).ifPresent(words -> System.err.println("glomers: " + words));
      address = Address.of(saved.part()).add("seed", Long.toString(saved.seed()));
      saved
          .options()
          .forEach(
              (name, value) -> address.add(name.substring(2), value.isEmpty() ? "true" : value));
      saved.properties().forEach(address::add);
      address.add("at", "failure");
    } else if (part.part != null && part.part.contains("#")) {
      try {
        address = Address.parse(part.part.substring(part.part.indexOf('#') + 1));
      } catch (IllegalArgumentException e) {
        throw new UserError("a % that begins no escape such as %20: " + part.part);
      }
    } else {
      address = Address.of(PartArgument.one(part.part).name());
    }
    for (OptionSpec option : spec.commandLine().getParseResult().matchedOptionsSet()) {
      String name = option.longestName().substring(2);
      if (!List.of("host", "port", "replay", "parts").contains(name)) {
        if (!option.isMultiValue()) {
          address.remove(name);
        }
        option.originalStringValues().forEach(value -> address.add(name, value));
      }
    }
    return address;
  }
}
