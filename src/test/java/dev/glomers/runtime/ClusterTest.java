package dev.glomers.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterTest {
  private final Cluster cluster = new Cluster("n2", List.of("n1", "n2", "n3"));

  @Test
  void clusterReportsItsSizeTheNodesIndexAndItsPeers() {
    assertThat(cluster.size()).isEqualTo(3);
    assertThat(cluster.index()).isEqualTo(1);
    assertThat(cluster.peers()).containsExactly("n1", "n3");
  }

  @Test
  void clusterRejectsANodeListThatLacksTheNodeItself() {
    assertThatThrownBy(() -> new Cluster("n4", List.of("n1")))
        .hasMessage("node_ids: n4 is not among [n1]");
  }
}
