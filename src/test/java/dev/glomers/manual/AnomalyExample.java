package dev.glomers.manual;

import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.catalog.AnomalyKinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One example of the file {@code anomaly-examples.md}.
 *
 * @param kinds the kinds in the example's heading; the example shows the first of them
 * @param type the words after {@code text} in the opening fence, which select how to run the lines
 */
record AnomalyExample(List<AnomalyKind> kinds, String type, List<String> lines) {
  static final Path FILE = Path.of("src/test/resources/anomaly-examples.md");

  private static final Pattern CODE_SPAN = Pattern.compile("`([^`]+)`");
  private static final Pattern EXAMPLE =
      Pattern.compile("(?s)### ([^\n]+)\n+```text ([^\n]+)\n(.+?)```");

  static List<AnomalyExample> all() throws IOException {
    List<AnomalyExample> examples = new ArrayList<>();
    for (String section : Files.readString(FILE).replace("\r\n", "\n").split("\n## ", -1)) {
      Matcher example = EXAMPLE.matcher(section);
      while (example.find()) {
        AnomalyCatalog catalog = catalogWithTitle(section.substring(0, section.indexOf('\n')));
        List<AnomalyKind> kinds =
            CODE_SPAN
                .matcher(example.group(1))
                .results()
                .map(span -> kindOf(catalog, span.group(1)))
                .toList();
        examples.add(
            new AnomalyExample(kinds, example.group(2), example.group(3).lines().toList()));
      }
    }
    return examples;
  }

  private static AnomalyCatalog catalogWithTitle(String title) {
    return AnomalyKinds.catalogs().stream()
        .filter(catalog -> catalog.title().equals(title))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no workload has a catalog with the title " + title));
  }

  private static AnomalyKind kindOf(AnomalyCatalog catalog, String name) {
    return catalog
        .find(name)
        .orElseThrow(() -> new AssertionError(catalog.title() + " declares no kind " + name));
  }

  /** Returns the kind of anomaly that the example must cause. */
  AnomalyKind shownKind() {
    return kinds.get(0);
  }

  @Override
  public String toString() {
    return shownKind() + " (" + type + ")";
  }
}
