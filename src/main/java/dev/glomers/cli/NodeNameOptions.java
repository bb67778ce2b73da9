package dev.glomers.cli;

import dev.glomers.part.TestOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code maelstrom test} names nodes, in addition to {@code --nodes}. */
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
  void addTo(TestOptions testOptions) {
    Optional<NodesFile> nodesFile = Optional.ofNullable(file).map(NodesFile::read);
    if (testOptions.isGiven(TestOption.NODE_COUNT)) {
      return; // As in Maelstrom, that option overrides all names.
    }
    List<String> names = new ArrayList<>(nodesFile.map(NodesFile::names).orElse(List.of()));
    testOptions.givenValue(TestOption.NODES).ifPresent(names::add);
    names.addAll(singleNames);
    if (!names.isEmpty()) {
      testOptions.replace(TestOption.NODES, String.join(",", names));
    }
  }
}
