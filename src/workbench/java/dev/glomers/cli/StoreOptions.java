package dev.glomers.cli;

import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.output.store.ResultStore;
import dev.glomers.support.error.UserError;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that choose where {@code glomers test} stores its runs. */
@InGroup(OptionGroup.STORE)
final class StoreOptions {
  @Option(
      names = "--store",
      paramLabel = "<directory>",
      defaultValue = "store",
      description =
          "Where to keep the files of every run, in Maelstrom's layout. Default:"
              + " ${DEFAULT-VALUE}.")
  Path directory;

  @Option(names = "--no-store", description = "Store nothing, even if --store is given.")
  boolean disabled;

  /** Returns the store, or empty if runs are not to be stored. */
  Optional<ResultStore> toStore() {
    UserError.throwUnless(!directory.toString().isEmpty(), "--store needs the name of a directory");
    return disabled ? Optional.empty() : Optional.of(new ResultStore(directory));
  }
}
