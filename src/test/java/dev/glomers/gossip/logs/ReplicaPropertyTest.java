package dev.glomers.gossip.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Arrival.StabilityNotice;
import dev.glomers.protocol.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares a replica with a plain list that has one element for every arrival. */
class ReplicaPropertyTest {
  private static final List<String> LOGS = List.of("n0.1", "n1.1", "n2.1");

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void replicaAnswersAsAPlainListDoes(boolean dropsItems, boolean tracksDurability) {
    for (int seed = 0; seed < 20; seed++) {
      Comparison comparison = new Comparison(new Random(seed), dropsItems, tracksDurability);
      for (int step = 0; step < 100; step++) {
        comparison.change();
        comparison.compare();
      }
    }
  }

  private record Drop(int index, int requiredCount) {}

  private static final class Comparison {
    private final Random random;
    private final boolean dropsItems;
    private final boolean tracksDurability;
    private final Replica replica;
    private final List<Arrival> list = new ArrayList<>();
    private final List<Drop> drops = new ArrayList<>();

    /** The sizes that the list has had between changes. Only these are ever written or acked. */
    private final List<Integer> sizes = new ArrayList<>(List.of(0));

    private int durableCount;

    Comparison(Random random, boolean dropsItems, boolean tracksDurability) {
      this.random = random;
      this.dropsItems = dropsItems;
      this.tracksDurability = tracksDurability;
      replica =
          new Replica(new Incarnations(LOGS.get(0)), () -> dropsItems, /* minSweepThreshold= */ 4);
      if (tracksDurability) {
        replica.trackDurability();
      }
    }

    void change() {
      String log = LOGS.get(random.nextInt(LOGS.size()));
      int length = versionOf(list.size()).length(log);
      int choice = random.nextInt(10);
      if (choice < 4 || length == 0) {
        add(log, length, dropsItems && random.nextInt(4) == 0 ? random.nextInt(5) : 0);
      } else if (choice == 4) {
        int end = 1 + random.nextInt(length);
        boolean isNew = end > versionOf(list.size()).stableLength(log);
        assertThat(replica.markStable(log, end)).isEqualTo(isNew);
        if (isNew) {
          list.add(new StabilityNotice(log, end));
        }
      } else if (choice == 5 && tracksDurability) {
        int count = drawSize(list.size());
        assertThat(replica.markDurable(count)).isEqualTo(count > durableCount);
        durableCount = Math.max(durableCount, count);
      } else if (dropsItems) {
        int position = Math.max(1, length - random.nextInt(4));
        replica.drop(log, position);
        drops.add(new Drop(indexOf(log, position), list.size()));
      } else {
        assertThat(replica.addIfNew(new Item(log, length, Json.of("again")))).isFalse();
      }
      sizes.add(list.size());
      durableCount = tracksDurability ? durableCount : list.size();
      for (Drop drop : drops) {
        Arrival item = list.get(drop.index());
        if (drop.requiredCount() <= durableCount) {
          list.set(drop.index(), new Item(item.log(), item.end(), Json.NULL));
        }
      }
    }

    private void add(String log, int length, int gap) {
      for (int i = 1; i <= gap; i++) {
        list.add(new Item(log, length + i, Json.NULL));
      }
      Item item = new Item(log, length + gap + 1, Json.of(list.size()));
      list.add(item);
      assertThat(replica.addIfNew(item)).isTrue();
    }

    void compare() {
      VersionVector all = versionOf(list.size());
      VersionVector durable = versionOf(durableCount);
      assertThat(replica.arrivalCount()).isEqualTo(list.size());
      assertThat(replica.durableCount()).isEqualTo(durableCount);
      assertThat(replica.encodeDurableVersion()).isEqualTo(Encoding.encodeVersion(durable));
      assertThat(replica.holds(all)).isTrue();

      int start = drawSize(durableCount);
      assertThat(replica.arrivalsAfter(start)).isEqualTo(needed(start, list.size(), all));
      if (list.get(random.nextInt(list.size())) instanceof Item item) {
        boolean isDropRequested =
            drops.stream().anyMatch(drop -> item.equals(list.get(drop.index())));
        Item afterDrops = isDropRequested ? new Item(item.log(), item.end(), Json.NULL) : item;
        assertThat(replica.isReplaced(item)).isEqualTo(isObsolete(afterDrops, all));
        if (!isObsolete(item, all)) {
          assertThat(replica.indexOfItem(item.log(), item.end())).isEqualTo(list.indexOf(item));
        }
      }
      compareAnswersToAPeer(start, durable);
      compareAck(start, Math.max(start, drawSize(durableCount)), durable);
    }

    private void compareAnswersToAPeer(int start, VersionVector durable) {
      VersionVector peer = versionOf(drawSize(list.size()));
      peer.include(list.get(random.nextInt(list.size())));
      List<Arrival> missing = new ArrayList<>(needed(start, durableCount, durable));
      missing.removeIf(peer::contains);
      assertThat(replica.missingFrom(peer, start)).isEqualTo(missing);
      assertThat(replica.endOfPayload(peer, start)).isEqualTo(durableCount);

      int firstLacked =
          IntStream.range(start, durableCount)
              .filter(index -> !peer.contains(list.get(index)))
              .findFirst()
              .orElse(durableCount);
      int firstNeeded = missing.isEmpty() ? durableCount : list.indexOf(missing.get(0));
      assertThat(replica.firstMissingIndex(peer, start)).isBetween(firstLacked, firstNeeded);
    }

    private void compareAck(int start, int end, VersionVector durable) {
      VersionVector acked = versionOf(start);
      replica.includeIn(acked, start, end);
      assertThat(versionOf(end).dominates(acked)).isTrue();
      assertThat(needed(start, end, durable).stream().allMatch(acked::contains)).isTrue();
    }

    private int drawSize(int max) {
      List<Integer> candidates = sizes.stream().filter(size -> size <= max).toList();
      return candidates.get(random.nextInt(candidates.size()));
    }

    private int indexOf(String log, int position) {
      return IntStream.range(0, list.size())
          .filter(i -> list.get(i) instanceof Item item && item.log().equals(log))
          .filter(i -> list.get(i).end() == position)
          .findFirst()
          .orElseThrow();
    }

    private VersionVector versionOf(int count) {
      VersionVector version = new VersionVector();
      list.subList(0, count).forEach(version::include);
      return version;
    }

    private List<Arrival> needed(int start, int end, VersionVector scope) {
      return list.subList(start, end).stream().filter(each -> !isObsolete(each, scope)).toList();
    }

    private static boolean isObsolete(Arrival arrival, VersionVector scope) {
      boolean isLiveItem = arrival instanceof Item item && !item.value().isNull();
      return !isLiveItem && arrival.end() < scope.countFor(arrival);
    }
  }
}
