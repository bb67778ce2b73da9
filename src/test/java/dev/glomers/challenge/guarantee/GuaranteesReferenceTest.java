package dev.glomers.challenge.guarantee;

import static java.util.stream.Collectors.joining;

import dev.glomers.manual.GeneratedSection;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Generates the manual's table of {@link Guarantee}s. */
class GuaranteesReferenceTest {
  private static final List<Failure> COLUMNS =
      List.of(
          Failure.ONE_CRASHES,
          Failure.ALL_CRASH,
          Failure.ONE_LOSES_JOURNAL,
          Failure.ONE_NEVER_RETURNS);

  @Test
  void manualShowsTheTableThatTheScenariosCheck() throws IOException {
    String header =
        """
        | Durability | Level | One node crashes | All nodes crash \
        | One journal is lost | One node never returns |
        | --- | --- | --- | --- | --- | --- |
        """;
    String rows = Guarantee.TABLE.stream().map(GuaranteesReferenceTest::row).collect(joining());
    new GeneratedSection("solutions.md", "guarantees").assertIsUpToDate(header + rows);
  }

  private static String row(Guarantee guarantee) {
    return "| %s | %s | %s |\n"
        .formatted(
            values(guarantee.durabilities()),
            values(guarantee.levels()),
            COLUMNS.stream().map(failure -> survival(guarantee, failure)).collect(joining(" | ")));
  }

  private static String values(List<? extends Enum<?>> constants) {
    return constants.stream().map(Settings::spell).collect(joining("`, `", "`", "`"));
  }

  private static String survival(Guarantee guarantee, Failure failure) {
    if (failure.losesJournals() && !guarantee.usesJournal()) {
      return "no journal";
    }
    return switch (guarantee.survives(failure)) {
      case YES -> "safe";
      case IF_CONNECTED -> "safe if connected";
      case NO -> "**at risk**";
    };
  }
}
