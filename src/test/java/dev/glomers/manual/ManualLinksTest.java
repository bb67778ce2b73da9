package dev.glomers.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that everything to which the manual refers exists in the repository. {@code PackageIT}
 * checks the links in the package.
 */
class ManualLinksTest {
  private static final String ALL_PAGES = "dev.glomers.manual.ManualPage#all";
  private static final ManualPage README = new ManualPage(Path.of("README.md"));

  @ParameterizedTest
  @MethodSource(ALL_PAGES)
  void pageHasNoDeadLinks(ManualPage page) {
    assertThat(page.deadLinks()).isEmpty();
  }

  @Test
  void linksToMissingFilesImagesAndHeadingsAreDead(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("other.md"), "## The `lin-kv` store, in short\n");
    String markdown =
        """
        # Title

        [a](other.md) [b](other.md#the-lin-kv-store-in-short) [c](#title) [d](https://example.org)
        [e](missing.md) [f](#missing) ![g](missing.png)

        | Column |
        | --- |
        | [h](other.md#missing) |
        """;
    ManualPage page = new ManualPage(Files.writeString(directory.resolve("page.md"), markdown));

    assertThat(page.deadLinks())
        .containsExactlyInAnyOrder("missing.md", "#missing", "missing.png", "other.md#missing");
  }

  @ParameterizedTest
  @MethodSource(ALL_PAGES)
  void repositoryPathsInCodeFontExistUnlessThePageTellsTheReaderToCreateThem(ManualPage page) {
    List<String> createdByReader =
        page.codeBlocks().stream().flatMap(block -> block.listedFile().stream()).toList();

    assertThat(page.inlineCode())
        .filteredOn(code -> code.matches("(src|config|docker|\\.github|\\.ci)/[\\w./-]*"))
        .filteredOn(path -> !createdByReader.contains(path))
        .allSatisfy(path -> assertThat(Path.of(path)).exists());
  }

  @Test
  void readmeLinksToEveryPage() throws IOException {
    List<String> pages =
        ManualPage.all().stream()
            .map(page -> page.file().toString())
            .filter(path -> path.startsWith("src/docs/"))
            .toList();

    assertThat(README.relativeLinks()).containsAll(pages);
  }

  @Test
  void pagesQuoteFilesAsTheyAre() throws IOException {
    List<CodeBlock> quotations =
        ManualPage.all().stream()
            .flatMap(page -> page.codeBlocks().stream())
            .filter(block -> block.quotedFile().isPresent())
            .toList();

    assertThat(quotations).isNotEmpty();
    for (CodeBlock quotation : quotations) {
      Path file = Path.of(quotation.quotedFile().orElseThrow());
      List<String> lines = Files.readAllLines(file).stream().map(String::strip).toList();
      assertThat(quotation.text().lines().filter(line -> !lines.contains(line.strip())))
          .as("the manual quotes outdated lines; copy the current ones from %s", file)
          .isEmpty();
    }
  }

  @Test
  void continuousIntegrationRunsTheTestCommandOfTheReadme() throws IOException {
    String command = "./mvnw verify";

    assertThat(README.codeBlocks()).map(block -> block.text().strip()).contains(command);
    assertThat(Files.readAllLines(Path.of(".ci/run"))).anyMatch(line -> line.startsWith(command));
  }
}
