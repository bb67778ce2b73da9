package dev.glomers.cli;

import dev.glomers.manual.CodeBlock;
import dev.glomers.manual.ManualPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the commands that the manual prints, and compares their output with the manual's. Pages that
 * list source files need a Maven build first, so {@link OwnProjectIT} covers those pages.
 */
@Tag("long")
class ManualIT {
  @TempDir Path directory;

  static Stream<ManualPage> pagesWithCommands() throws IOException {
    return ManualPage.all().stream()
        .filter(page -> page.codeBlocks().stream().anyMatch(CodeBlock::isRunByTests))
        .filter(page -> !page.listsFiles());
  }

  @ParameterizedTest
  @MethodSource("pagesWithCommands")
  void commandsBehaveAsThePageSays(ManualPage page) throws Exception {
    // The manual calls the reader's own program my-node. An echo node stands in for that program.
    Path myNode = directory.resolve("my-node");
    Files.writeString(myNode, "#!/bin/sh\nexec glomers node 1\n");
    myNode.toFile().setExecutable(true);

    new ManualReader(directory).runCommands(page);
  }
}
