package dev.glomers.session.watch;

import dev.glomers.guest.UserEnvironment;
import dev.glomers.output.page.ListenAddress;
import dev.glomers.output.page.ModuleView;
import dev.glomers.output.page.RunAddress;
import dev.glomers.output.page.SimulatedRun;
import dev.glomers.output.page.VisualizerHtml;
import dev.glomers.output.page.VisualizerServer;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.Refusals;
import dev.glomers.part.Solution;
import dev.glomers.session.beans.CloneBuild;
import dev.glomers.session.nodes.SimulatedModule;
import dev.glomers.session.simulate.ModuleReplay;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.SavedFailure;
import dev.glomers.spec.UserProgram;
import dev.glomers.spec.WhoseNodes;
import dev.glomers.support.error.UserError;
import dev.glomers.support.files.FileSnapshot;
import dev.glomers.support.index.ApplicationClasses;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One execution of {@code glomers watch}: a web server that simulates runs for the visualizer. */
public final class WatchSession {
  private WatchSession() {}

  /**
   * Builds the user's program if there is one, starts the server, and prints the URL of a run.
   *
   * @param address the run that the URL shows; this method adds the module and the properties
   * @param saved the failure from which the address was made, if any
   * @param waitForExit returns when the server should stop
   */
  public static void run(
      RunAddress address,
      @Nullable UserProgram program,
      @Nullable SavedFailure saved,
      ListenAddress listenAddress,
      Runnable waitForExit)
      throws IOException {
    UserEnvironment.passAgain(address.toSpec(name -> true).properties());
    SimulatedModule module = program == null ? null : SimulatedModule.build(program);
    try (ServedModule served = module == null ? null : new ServedModule(module)) {
      ModuleView view = module == null ? null : module.toView();
      if (module != null) {
        selectModule(address, module, saved);
      }
      // Build the run now, so that an invalid option is reported in the terminal, not the browser.
      SimulatedRun run = toRun(address, view);
      // Copy overridden properties into the URL, so that it shows the same run in any environment.
      run.part().overridden().forEach(address::setProperty);
      boolean isOwnBean = program == null && !WhoseNodes.isOurs(run.part().challenge());
      if (isOwnBean) {
        // Outside the user's project, the URL would otherwise run our tuned solution.
        address.setProperty(Solution.PROPERTY, run.part().challenge());
      }
      Map<String, String> started = Map.of();
      if (isOwnBean || view != null) {
        String name = view == null ? run.part().challenge() : view.name();
        started = Map.of("part", run.part().name(), "name", name, "address", address.toString());
      }
      try (VisualizerServer server = serve(listenAddress, served, started)) {
        Notice.print(
            "the nodes run " + WhoseNodes.nameOf(run.part(), Optional.ofNullable(program)));
        System.out.println(server.url() + "#" + address);
        waitForExit.run();
      }
    }
  }

  /** Makes an address ask for a module, with the timing that reproduces a saved failure. */
  private static void selectModule(
      RunAddress address, SimulatedModule module, @Nullable SavedFailure saved) {
    if (!address.acceptsModule(module.sha256())) {
      Notice.print("the module has changed since this URL was made");
    }
    address.setModule(module.sha256());
    UserEnvironment.describePassed().forEach(address::setProperty);
    Optional<ModuleReplay> inexact =
        saved == null ? Optional.empty() : ModuleReplay.ifInexact(saved, module);
    if (inexact.isPresent()) {
      OfficialTest test = toRun(address, module.toView()).simulation().test();
      address.setVariation(inexact.get().findFailingVariation(test));
    }
  }

  /**
   * Starts a server that simulates whichever run the visualizer requests.
   *
   * @param module the only module that an address can ask for, or null if there is none
   * @param started describes the user's program; see {@link VisualizerHtml#forServer}
   */
  public static VisualizerServer serve(
      ListenAddress listenAddress, @Nullable ServedModule module, Map<String, String> started)
      throws IOException {
    FileSnapshot loadedBeans = snapshotOfBeans();
    // The command's own --solution is in the URL that it prints. It must not apply to other links.
    return listenAddress.listen(
        VisualizerHtml.forServer(Parts.find().withWorkload(), started),
        address -> {
          ModuleView view =
              module != null && address.needsModule() ? module.buildFor(address) : null;
          SimulatedRun run = toRun(address.withTunedAsDefault(), view);
          UserEnvironment.requirePassed(run.spec().properties());
          // This process keeps the beans that it has loaded, even if their project is built again.
          UserError.throwUnless(
              view != null || snapshotOfBeans().equals(loadedBeans),
              "The Java source has changed. To run it, start glomers watch again.");
          return sink -> new ServedRun(run, sink).stream();
        });
  }

  private static FileSnapshot snapshotOfBeans() throws IOException {
    Path sources = ApplicationClasses.installation().project().resolve("src/main/java");
    return FileSnapshot.of(
        List.of(sources), path -> path.toFile().isFile() && !path.toString().endsWith(".java"));
  }

  private static SimulatedRun toRun(RunAddress address, @Nullable ModuleView module) {
    if (!address.needsModule()) {
      CloneBuild.requireCurrent();
    }
    Part part = PartSelector.lookUpOne(address.part());
    try {
      return SimulatedRun.of(address, name -> part, module);
    } catch (RuntimeException e) {
      throw Refusals.locateOption(part, e);
    }
  }
}
