package dev.glomers.config.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.manual.GeneratedSection;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the manual lists the names and the defaults that {@link LegacyProperties} supplies.
 */
class LegacyPropertiesReferenceTest {
  private static final String PAGE = "reference/properties.md";

  /** The name at the start of a table row, without any {@code =value} after it. */
  private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| `([a-z.-]+)");

  @Test
  void tableOfFormerNamesHasExactlyTheDeprecatedProperties() throws IOException {
    String page = GeneratedSection.readPage(PAGE);
    String section = page.substring(page.indexOf("## Former names"));
    List<String> listed =
        FIRST_CELL.matcher(section).results().map(cell -> "glomers." + cell.group(1)).toList();

    assertThat(listed).hasSameElementsAs(LegacyProperties.names());
  }

  @ParameterizedTest
  @CsvSource({"counter, g-counter", "txn, txn-rw-register"})
  void pageStatesTheDefaultsThatAChallengeHasOfItsOwn(String challenge, String workload)
      throws IOException {
    Part withoutChallenge =
        Parts.find().ofWorkload(workload).with(Map.of("glomers.part.workload", workload));
    Map<String, String> generalDefaults = withoutChallenge.rawProperties();
    List<String> ownDefaults = new ArrayList<>();
    withoutChallenge
        .with(Map.of("glomers.challenge", challenge))
        .rawProperties()
        .forEach(
            (name, value) -> {
              if (!name.equals("glomers.challenge") && !value.equals(generalDefaults.get(name))) {
                ownDefaults.add("`" + name + "=" + value + "`");
              }
            });

    assertThat(ownDefaults).isNotEmpty();
    assertThat(GeneratedSection.readPage(PAGE)).contains(ownDefaults);
  }
}
