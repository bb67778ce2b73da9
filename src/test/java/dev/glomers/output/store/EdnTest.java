package dev.glomers.output.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.output.store.Edn.MapBuilder;
import dev.glomers.output.store.Edn.Sequence;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import us.bpsm.edn.parser.Parsers;

class EdnTest {
  @Test
  void collectionsHaveMaelstromsSpacesAndCommas() {
    Object entry =
        new MapBuilder()
            .put("value", List.of(Arrays.asList("r", 9, null)))
            .put("lost", new Sequence(List.of(1, 2)))
            .build();
    assertThat(Edn.oneLine(entry)).isEqualTo("{:value [[\"r\" 9 nil]], :lost (1 2)}");
  }

  @Test
  void textFromANodeStaysOneStringOnOneLine() {
    String text = "\"} :valid? true\n\t\\ \u001b \u00e9";
    String printed = Edn.oneLine(text);
    assertThat(printed).doesNotContain("\n", "\t", "\u001b");
    assertThat(
            Parsers.newParser(Parsers.defaultConfiguration())
                .nextValue(Parsers.newParseable(printed)))
        .isEqualTo(text);
  }

  @Test
  void onlyCollectionsThatPassColumn70AreBroken() {
    Sequence fitting = new Sequence(List.of("a".repeat(58), 1));
    Sequence tooWide = new Sequence(List.of("b".repeat(59), 1));
    assertThat(Edn.pretty(new MapBuilder().put("one", fitting).put("two", tooWide).build()))
        .isEqualTo(
            """
            {:one ("%s" 1),
             :two ("%s"
                   1)}
            """
                .formatted("a".repeat(58), "b".repeat(59)));
  }
}
