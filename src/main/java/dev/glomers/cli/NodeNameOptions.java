package dev.glomers.cli;

import dev.glomers.cli.sweep.UserError;
import dev.glomers.part.TestOption;
import dev.glomers.part.TextFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
    List<String> names = new ArrayList<>(file == null ? List.of() : read(file));
    testOptions.givenValue(TestOption.NODES).ifPresent(names::add);
    names.addAll(singleNames);
    if (!names.isEmpty()) {
      testOptions.replace(TestOption.NODES, String.join(",", names));
    }
  }

  private static List<String> read(Path file) {
    try (BufferedReader reader = new BufferedReader(TextFiles.open(file))) {
      List<String> names = reader.lines().map(String::strip).filter(n -> !n.isEmpty()).toList();
      UserError.throwUnless(!names.isEmpty(), "--nodes-file: " + file + " contains no names");
      return names;
    } catch (IOException | UncheckedIOException e) {
      throw new UserError("--nodes-file: cannot read " + e.getMessage());
    }
  }
}
