package dev.glomers.gossip.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VersionVectorTest {
  @Test
  void itRisesAndDoesNotFall() {
    VersionVector version = new VersionVector(Map.of("n1.1", 2));
    version.raise(new VersionVector(Map.of("n1.1", 1, "n2.1", 3)));
    assertThat(version.ends()).isEqualTo(Map.of("n1.1", 2, "n2.1", 3));
    version.raise(new Arrival("n1.1", 5));
    assertThat(version.length("n1.1")).isEqualTo(5);
    assertThat(version.length("n9.1")).isZero();
  }

  @Test
  void howMuchIsStableIsCountedBesides() {
    VersionVector version = new VersionVector(Map.of("n1.1", 2));
    version.raise(Arrival.stable("n1.1", 1));
    assertThat(version.length("n1.1")).isEqualTo(2);
    assertThat(version.length("=n1.1")).isEqualTo(1);
    List<String> lives = new ArrayList<>();
    version.forEachLife((life, length) -> lives.add(life));
    assertThat(lives).containsExactly("n1.1");
    assertThat(version.ends()).isEqualTo(Map.of("n1.1", 2, "=n1.1", 1));
    assertThat(Arrival.stable("n1.1", 1).life()).isEqualTo("n1.1");
  }

  @Test
  void itCoversWhatIsNowhereBeyondIt() {
    VersionVector version = new VersionVector(Map.of("n1.1", 2, "n2.1", 3));
    assertThat(version.covers(new VersionVector(Map.of()))).isTrue();
    assertThat(version.covers(new VersionVector(Map.of("n1.1", 2)))).isTrue();
    assertThat(version.covers(new VersionVector(Map.of("n2.1", 3, "n1.1", 3)))).isFalse();
    assertThat(version.covers(new VersionVector(Map.of("n3.1", 1)))).isFalse();
  }
}
