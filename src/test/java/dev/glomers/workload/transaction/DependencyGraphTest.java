package dev.glomers.workload.transaction;

import static dev.glomers.workload.transaction.Edge.Type.RW;
import static dev.glomers.workload.transaction.Edge.Type.SESSION;
import static dev.glomers.workload.transaction.Edge.Type.WR;
import static dev.glomers.workload.transaction.Edge.Type.WW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the topological sort and the {@link CycleSearch} on a graph. */
class DependencyGraphTest {
  private static final int RANDOM_GRAPH_SIZE = 30;
  private static final Set<Edge.Type> WR_AND_WW = EnumSet.of(WR, WW);

  @ParameterizedTest
  @ValueSource(ints = {10, 20, 30, 40, 60, 100})
  void searchFindsDisjointCyclesExactlyWhenARandomGraphHasNoTopologicalOrder(int edgeCount) {
    for (long seed = 0; seed < Suite.choose(40, 200); seed++) {
      DependencyGraph graph = randomGraph(edgeCount, new SplittableRandom(seed));
      List<List<Edge>> cyclesWithWr = CycleSearch.find(graph, WR, WR_AND_WW);
      List<List<Edge>> cyclesOfWw = CycleSearch.find(graph, WW, Set.of(WW));
      boolean foundCycle = !cyclesWithWr.isEmpty() || !cyclesOfWw.isEmpty();
      assertThat(foundCycle).isEqualTo(graph.hasCycle(WR_AND_WW));
      assertThat(cyclesWithWr).allMatch(DependencyGraphTest::isCycleOfWrAndWw);
      assertThat(cyclesWithWr.stream().flatMap(List::stream).map(Edge::from))
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void searchFindsAVeryLongCycleWithoutOverflowingTheStack() {
    int size = 100_000;
    DependencyGraph graph = ring(size, WR);
    List<Edge> cycle = CycleSearch.find(graph, WR, WR_AND_WW).get(0);
    assertThat(cycle)
        .hasSize(size)
        .allMatch(
            edge -> edge.equals(new Edge(edge.from(), (edge.from() + 1) % size, WR, edge.from())));
  }

  @Test
  void topologicalOrderOmitsVerticesOnCyclesOfTheGivenEdgeTypes() {
    DependencyGraph graph = ring(3000, WR);
    assertThat(graph.topologicalOrder(WR_AND_WW)).isEmpty();
    assertThat(graph.topologicalOrder(Set.of(SESSION))).hasSize(3000);
  }

  @Test
  void searchReturnsAtMostEightCycles() {
    DependencyGraph graph = new DependencyGraph(40);
    for (int vertex = 0; vertex < 40; vertex += 2) {
      graph.add(new Edge(vertex, vertex + 1, WR, 0));
      graph.add(new Edge(vertex + 1, vertex, WR, 0));
    }
    assertThat(CycleSearch.find(graph, WR, WR_AND_WW)).hasSize(8);
  }

  @Test
  void searchSpendsNoAttemptsOnVerticesThatLackTheRequiredFirstEdge() {
    DependencyGraph graph = ring(1000, WW);
    graph.add(new Edge(900, 899, RW, 5));
    assertThat(CycleSearch.find(graph, RW, Set.of(WW)))
        .containsExactly(List.of(new Edge(900, 899, RW, 5), new Edge(899, 900, WW, 899)));
  }

  @Test
  void nonadjacentSearchIgnoresCyclesWithTwoConsecutiveRwEdges() {
    DependencyGraph graph = ring(3, RW);
    assertThat(CycleSearch.find(graph, RW, Set.of(RW))).hasSize(1);
    assertThat(CycleSearch.findWithNonadjacentRw(graph, WR_AND_WW)).isEmpty();
    graph.add(new Edge(1, 2, WR, 7));
    // The rw edges from 2 to 0 and from 0 to 1 are still consecutive.
    assertThat(CycleSearch.findWithNonadjacentRw(graph, WR_AND_WW)).isEmpty();
    graph.add(new Edge(2, 0, WW, 8));
    assertThat(CycleSearch.findWithNonadjacentRw(graph, WR_AND_WW))
        .containsExactly(
            List.of(new Edge(0, 1, RW, 0), new Edge(1, 2, WR, 7), new Edge(2, 0, WW, 8)));
  }

  @Test
  void edgeFromATransactionToItselfIsIgnored() {
    DependencyGraph graph = new DependencyGraph(1);
    graph.add(new Edge(0, 0, WR, 0));
    assertThat(CycleSearch.find(graph, WR, WR_AND_WW)).isEmpty();
    assertThat(graph.topologicalOrder(WR_AND_WW)).containsExactly(0);
  }

  /** Returns a graph that is one cycle through all vertices. An edge's key is its source vertex. */
  private static DependencyGraph ring(int size, Edge.Type type) {
    DependencyGraph graph = new DependencyGraph(size);
    for (int vertex = 0; vertex < size; vertex++) {
      graph.add(new Edge(vertex, (vertex + 1) % size, type, vertex));
    }
    return graph;
  }

  private static boolean isCycleOfWrAndWw(List<Edge> edges) {
    int vertex = edges.get(edges.size() - 1).to();
    for (Edge edge : edges) {
      if (edge.from() != vertex || !WR_AND_WW.contains(edge.type())) {
        return false;
      }
      vertex = edge.to();
    }
    return true;
  }

  private static DependencyGraph randomGraph(int edgeCount, SplittableRandom random) {
    List<Edge.Type> types = List.of(SESSION, WR, WW);
    DependencyGraph graph = new DependencyGraph(RANDOM_GRAPH_SIZE);
    for (int key = 0; key < edgeCount; key++) {
      int from = random.nextInt(RANDOM_GRAPH_SIZE);
      int to = random.nextInt(RANDOM_GRAPH_SIZE);
      graph.add(new Edge(from, to, types.get(random.nextInt(types.size())), key));
    }
    return graph;
  }
}
