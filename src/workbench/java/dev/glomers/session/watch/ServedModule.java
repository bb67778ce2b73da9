package dev.glomers.session.watch;

import dev.glomers.output.page.ModuleView;
import dev.glomers.output.page.RunAddress;
import dev.glomers.session.nodes.SimulatedModule;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * The user's module in a server that outlives edits of its source. Only the compiler knows all
 * inputs of a module, so each run begins with a build.
 */
public final class ServedModule implements AutoCloseable {
  /** The hashes of all builds so far. After an edit, the page still has an earlier hash. */
  private final Set<String> hashes = new HashSet<>();

  private SimulatedModule latest;

  /** Takes over the first build of a program. */
  public ServedModule(SimulatedModule first) {
    latest = first;
    hashes.add(first.sha256());
  }

  /**
   * Returns the module as its source is now.
   *
   * @throws UserError if the address was made for another module, or if the build fails
   */
  synchronized ModuleView buildFor(RunAddress address) throws IOException {
    // The build comes first, because another command may have made the address after an edit.
    latest = latest.rebuild();
    hashes.add(latest.sha256());
    UserError.throwUnless(
        hashes.stream().anyMatch(address::acceptsModule),
        "This run is of another node, or of another version of yours. Open it with glomers watch"
            + " --replay <file>, or with glomers watch '<URL>' and --go, --cargo or --bin.");
    return latest.toView();
  }

  @Override
  public synchronized void close() {
    latest.close();
  }
}
