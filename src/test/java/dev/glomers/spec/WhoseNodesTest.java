package dev.glomers.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.support.index.ClassIndex;
import jakarta.inject.Named;
import org.junit.jupiter.api.Test;

/** Tests that the list of our challenges is complete. */
class WhoseNodesTest {
  @Test
  void everyPartRunsOurTunedSolution() {
    assertThat(Parts.find().matching(PartSelector.ALL))
        .map(Part::challenge)
        .allMatch(WhoseNodes::isOurs, "is listed in WhoseNodes");
  }

  @Test
  void everyTextbookSolutionIsOurs() {
    assertThat(ClassIndex.annotatedBy(Named.class))
        .filteredOn(type -> type.getPackageName().equals("dev.glomers.challenge.textbook"))
        .map(type -> type.getAnnotation(Named.class).value())
        .isNotEmpty()
        .allMatch(WhoseNodes::isOurs, "is listed in WhoseNodes");
  }
}
