package dev.glomers.gossip.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Arrival.StabilityNotice;
import dev.glomers.protocol.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VersionVectorTest {
  private static VersionVector vector(Map<String, Integer> lengths) {
    VersionVector version = new VersionVector();
    lengths.forEach(version::includeItems);
    return version;
  }

  @Test
  void mergeAndIncludeRaiseLengthsButNeverLowerThem() {
    VersionVector version = vector(Map.of("n1.1", 2));
    version.merge(vector(Map.of("n1.1", 1, "n2.1", 3)));
    assertThat(version.lengths()).isEqualTo(Map.of("n1.1", 2, "n2.1", 3));
    version.include(new Item("n1.1", 5, Json.NULL));
    assertThat(version.length("n1.1")).isEqualTo(5);
    assertThat(version.length("n9.1")).isZero();
  }

  @Test
  void stableLengthIsCountedSeparatelyFromLength() {
    VersionVector version = vector(Map.of("n1.1", 2));
    version.include(new StabilityNotice("n1.1", 1));
    assertThat(version.lengths()).isEqualTo(Map.of("n1.1", 2));
    assertThat(version.stableLength("n1.1")).isEqualTo(1);
    assertThat(version.contains(new StabilityNotice("n1.1", 2))).isFalse();
  }

  @Test
  void vectorDominatesAnotherOnlyIfNoCountIsSmaller() {
    VersionVector version = vector(Map.of("n1.1", 2, "n2.1", 3));
    assertThat(version.dominates(vector(Map.of()))).isTrue();
    assertThat(version.dominates(vector(Map.of("n1.1", 2)))).isTrue();
    assertThat(version.dominates(vector(Map.of("n2.1", 3, "n1.1", 3)))).isFalse();
    assertThat(version.dominates(vector(Map.of("n3.1", 1)))).isFalse();
    VersionVector withNotice = vector(Map.of("n1.1", 2));
    withNotice.include(new StabilityNotice("n1.1", 1));
    assertThat(version.dominates(withNotice)).isFalse();
  }
}
