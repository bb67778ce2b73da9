package dev.glomers.workload.set;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopologiesTest {
  @ParameterizedTest(name = "{0} of {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          grid  | 9 | 0:31 1:420 2:51 3:604 4:7153 5:824 6:37 7:486 8:57
          grid  | 5 | 0:31 1:420 2:1 3:04 4:13
          grid  | 4 | 0:21 1:30 2:03 3:12
          grid  | 1 | 0:
          line  | 3 | 0:1 1:02 2:1
          total | 3 | 0:12 1:02 2:01
          tree  | 6 | 0:12 1:034 2:05 3:1 4:1 5:2
          tree2 | 3 | 0:12 1:0 2:0
          tree3 | 5 | 0:123 1:04 2:0 3:0 4:1
          tree4 | 6 | 0:1234 1:05 2:0 3:0 4:0 5:1
          """)
  void neighborsMatchMaelstromsTopologies(String topology, int nodes, String expected) {
    assertThat(describeNeighbors(topology, nodes)).isEqualTo(expected);
  }

  @Test
  void unknownTopologyIsRejectedWithTheListOfValidNames() {
    assertThatThrownBy(() -> describeNeighbors("ring", 3))
        .hasMessageContaining("unknown topology ring; the topologies are grid, line");
  }

  /** Returns text such as {@code 0:1 1:02 2:1}, in which node 1 has the neighbors 0 and 2. */
  private static String describeNeighbors(String topology, int count) {
    List<String> nodes = IntStream.range(0, count).mapToObj(String::valueOf).toList();
    Map<String, List<String>> neighbors = Topologies.neighbors(topology, nodes);
    return neighbors.keySet().stream()
        .map(node -> node + ":" + String.join("", neighbors.getOrDefault(node, List.of())))
        .collect(Collectors.joining(" "));
  }
}
