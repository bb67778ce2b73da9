package dev.glomers.simulation.limits;

import static dev.glomers.simulation.limits.LargestTests.greatestValue;

import dev.glomers.manual.GeneratedSection;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Generates the manual's examples of the largest tests that fit a heap. */
class SizeLimitsReferenceTest {
  private static final long HEAP_BYTES = 4_000_000_000L;

  @Test
  void tableIsUpToDate() throws IOException {
    StringBuilder table =
        new StringBuilder(
            """
            | In a heap of 4 GB | Largest `--node-count` | Largest `--rate` |
            | --- | --: | --: |
            """);
    for (String part : List.of("1-echo", "3b-broadcast", "3d-broadcast", "5c-kafka", "6c-txn")) {
      table.append(
          String.format(
              Locale.ROOT,
              "| `%s` | %,d | %,d |\n",
              part,
              roundDown(greatestValue(part, "node-count", HEAP_BYTES)),
              roundDown(greatestValue(part, "rate", HEAP_BYTES))));
    }
    new GeneratedSection("reference/commands.md", "size limits").assertIsUpToDate(table.toString());
  }

  /** Keeps two significant digits, because the limits are estimates. */
  private static long roundDown(long value) {
    return value < 100 ? value : 10 * roundDown(value / 10);
  }
}
