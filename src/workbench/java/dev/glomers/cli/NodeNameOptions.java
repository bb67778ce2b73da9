package dev.glomers.cli;

import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.part.TestOption;
import dev.glomers.spec.NodesFile;
import dev.glomers.spec.TestSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code maelstrom test} names nodes, in addition to {@code --nodes}. */
@InGroup(OptionGroup.NODE_NAMES)
final class NodeNameOptions {
  @Option(
      names = {"-n", "--node"},
      paramLabel = "<name>",
      description = "The name of one node, which is added to --nodes. May be repeated.")
  List<String> singleNames = List.of();

  @Option(
      names = "--nodes-file",
      paramLabel = "<file>",
      description = "A file with the name of one node on each line, which are added to --nodes.")
  @Nullable Path file;

  /** Adds the names to the option {@code --nodes}, in the same order as Maelstrom. */
  void addTo(TestSpec.Builder test) {
    Map<TestOption<?>, String> given = test.build().options();
    Optional<NodesFile> nodesFile = Optional.ofNullable(file).map(NodesFile::read);
    if (given.containsKey(TestOption.NODE_COUNT)) {
      return; // As in Maelstrom, that option overrides all names.
    }
    List<String> names = new ArrayList<>(nodesFile.map(NodesFile::names).orElse(List.of()));
    Optional.ofNullable(given.get(TestOption.NODES)).ifPresent(names::add);
    names.addAll(singleNames);
    if (!names.isEmpty()) {
      test.option(TestOption.NODES, String.join(",", names));
    }
  }
}
