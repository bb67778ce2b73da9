package dev.glomers.simulation.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartitionTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5, 7, 25})
  void partitionIntoTwoSidesBlocksBothDirections(int size) {
    draw(size).stream()
        .filter(partition -> !partition.description().equals("a ring of majorities"))
        .forEach(
            partition ->
                partition
                    .blockedSenders()
                    .forEach(
                        (receiver, senders) ->
                            senders.forEach(
                                sender ->
                                    assertThat(partition.blockedSenders().get(sender))
                                        .contains(receiver))));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 6, 8, 25})
  void ringPartitionLetsEveryNodeReachAMajorityButNotAllNodes(int size) {
    for (Partition ring : drawWithDescription(size, "a ring of majorities")) {
      assertThat(ring.blockedSenders()).hasSize(size);
      ring.blockedSenders()
          .forEach(
              (node, blockedSenders) -> {
                assertThat(blockedSenders).doesNotContain(node);
                assertThat(size - blockedSenders.size()).isGreaterThan(size / 2);
                assertThat(blockedSenders).isNotEmpty();
              });
    }
  }

  @Test
  void ringPartitionOfFiveNodesGivesEachNodeADifferentMajority() {
    for (Partition ring : drawWithDescription(5, "a ring of majorities")) {
      Set<Set<String>> distinctBlockedSets = new HashSet<>(ring.blockedSenders().values());
      assertThat(distinctBlockedSets).hasSize(5);
    }
  }

  @Test
  void halfOfTheRandomPartitionsOfTwoNodesBlockNoLink() {
    double blockingCount = draw(2).stream().filter(PartitionTest::blocksAnyLink).count();
    assertThat(blockingCount / draw(2).size()).isBetween(0.4, 0.6);
  }

  @Test
  void aQuarterOfTheRandomPartitionsOfThreeNodesBlockNoLink() {
    double blockingCount = draw(3).stream().filter(PartitionTest::blocksAnyLink).count();
    assertThat(blockingCount / draw(3).size()).isBetween(0.65, 0.85);
  }

  @Test
  void partitionOfLessThanAThirdSeparatesEightOfTwentyFiveNodes() {
    for (Partition partition : draw(25)) {
      if (partition.description().startsWith("less than a third")) {
        long smallSideSize =
            partition.blockedSenders().values().stream()
                .filter(blocked -> blocked.size() == 17)
                .count();
        assertThat(smallSideSize).isEqualTo(8);
      }
    }
  }

  @Test
  void oneWayPartitionLeavesTheReverseDirectionOpen() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 100; i++) {
      Map<String, Set<String>> blockedSenders =
          Partition.drawOneWay(nodes(5), random).blockedSenders();
      assertThat(blockedSenders).isNotEmpty();
      blockedSenders.forEach(
          (receiver, senders) ->
              senders.forEach(
                  sender ->
                      assertThat(blockedSenders.getOrDefault(sender, Set.of()))
                          .doesNotContain(receiver)));
    }
  }

  private static boolean blocksAnyLink(Partition partition) {
    return partition.blockedSenders().values().stream()
        .anyMatch(blockedSenders -> !blockedSenders.isEmpty());
  }

  private static List<Partition> drawWithDescription(int size, String description) {
    return draw(size).stream()
        .filter(partition -> partition.description().equals(description))
        .toList();
  }

  private static List<Partition> draw(int size) {
    SplittableRandom random = new SplittableRandom(1);
    List<Partition> drawn = new ArrayList<>();
    for (int i = 0; i < 400; i++) {
      drawn.add(Partition.draw(nodes(size), random));
    }
    return drawn;
  }

  private static List<String> nodes(int size) {
    return IntStream.range(0, size).mapToObj(i -> "n" + i).toList();
  }
}
