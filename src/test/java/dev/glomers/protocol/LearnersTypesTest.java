package dev.glomers.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.type.TypeReference;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the types that a learner writes first, expecting them to work as they do with Jackson. */
class LearnersTypesTest {
  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "kind")
  sealed interface Change {}

  record Put(long key) implements Change {}

  record Changes(List<Change> changes) {}

  record Step(String function, long key, Long value) implements Tuple {}

  @Test
  void listThatWasReadCanGrow() {
    List<Long> log = Json.of(List.of(1L)).as(new TypeReference<List<Long>>() {});

    log.add(2L);

    assertThat(log).containsExactly(1L, 2L);
  }

  @Test
  void sealedTypeNeedsNoListOfItsSubtypes() {
    Changes changes = new Changes(List.of(new Put(1)));

    assertThat(Json.of(changes).as(Changes.class)).isEqualTo(changes);
  }

  @Test
  void nullInATupleNamesTheComponentAndTheCure() {
    assertThatThrownBy(() -> Json.of(List.of("r", 1, Json.NULL)).as(Step.class))
        .hasMessageContainingAll("Step.value", "Optional or Json");
  }
}
