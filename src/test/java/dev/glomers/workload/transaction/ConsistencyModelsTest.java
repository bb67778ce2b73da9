package dev.glomers.workload.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.workload.AnomalyKind;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsistencyModelsTest {
  private static final List<String> KINDS =
      List.of(
          "G0", "G1a", "G1c", "internal", "lost-update", "G-single", "G-nonadjacent", "G2-item");

  @ParameterizedTest
  @CsvSource({
    "read-uncommitted, G0",
    "PL-1, G0",
    "read-committed, G0 G1a G1c",
    "monotonic-atomic-view, G0 G1a G1c",
    "cursor-stability, G0 G1a G1c lost-update",
    "consistent-view, G0 G1a G1c lost-update G-single",
    "repeatable-read, G0 G1a G1c lost-update G-single G-nonadjacent G2-item",
    "read-atomic, G0 G1a G1c internal",
    "causal-cerone, G0 G1a G1c internal",
    "snapshot-isolation, G0 G1a G1c internal lost-update G-single G-nonadjacent",
    "serializable, G0 G1a G1c internal lost-update G-single G-nonadjacent G2-item",
    "linearizable, "
  })
  void eachModelForbidsTheSameAnomaliesAsInElle(String model, @Nullable String forbiddenKinds) {
    ConsistencyModels models = ConsistencyModels.of(List.of(model));
    assertThat(KINDS.stream().filter(name -> models.forbids(kind(name))))
        .isEqualTo(forbiddenKinds == null ? List.of() : List.of(forbiddenKinds.split(" ", -1)));
  }

  @ParameterizedTest
  @CsvSource({
    "serializable, false, false",
    "strong-session-serializable, true, false",
    "strict-serializable, true, true",
    "PL-SS, true, true"
  })
  void onlyStrongModelsForbidCyclesThroughSessionOrRealTimeOrder(
      String model, boolean requiresSessionOrder, boolean requiresRealTimeOrder) {
    ConsistencyModels models = ConsistencyModels.of(List.of(model));
    assertThat(Stream.of("G0", "G1c", "G-single", "G2-item"))
        .allMatch(name -> models.forbids(kind(name + "-process")) == requiresSessionOrder)
        .allMatch(name -> models.forbids(kind(name + "-realtime")) == requiresRealTimeOrder);
  }

  @Test
  void combinedModelsForbidEveryAnomalyThatEitherModelForbids() {
    ConsistencyModels combined = ConsistencyModels.of(List.of("read-atomic", "repeatable-read"));
    assertThat(List.of("internal", "G2-item")).allMatch(name -> combined.forbids(kind(name)));
  }

  @Test
  void defaultModelIsStrictSerializability() {
    assertThat(ConsistencyModels.of(List.of()).forbids(kind("G2-item-realtime"))).isTrue();
  }

  @Test
  void unknownModelIsRejectedWithAListOfKnownModels() {
    assertThatThrownBy(() -> ConsistencyModels.of(List.of("serialisable")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("glomers.part.consistency-models: unknown model serialisable; ")
        .hasMessageContaining(" serializable,");
  }

  private static AnomalyKind kind(String name) {
    return TransactionAnomalies.ANOMALIES.find(name).orElseThrow();
  }
}
