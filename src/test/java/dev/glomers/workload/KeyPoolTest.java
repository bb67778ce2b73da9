package dev.glomers.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class KeyPoolTest {
  private final Map<Integer, List<Integer>> writesByKey = new HashMap<>();
  private final Set<Integer> drawnKeys = new HashSet<>();
  private final KeyPool pool = new KeyPool(3, 4, new SplittableRandom(1));

  private void draw(int count) {
    for (int i = 0; i < count; i++) {
      KeyPool.Access access = pool.next();
      drawnKeys.add(access.key());
      if (access.isWrite()) {
        writesByKey.computeIfAbsent(access.key(), unused -> new ArrayList<>()).add(access.value());
      }
    }
  }

  @Test
  void keyIsReplacedAfterItsMaximumNumberOfConsecutivelyNumberedWrites() {
    assertThat(pool.usedKeyCount()).isEqualTo(3);
    draw(1000);
    assertThat(pool.usedKeyCount()).isBetween(100, 150);
    assertThat(drawnKeys).allMatch(key -> key >= 0 && key < pool.usedKeyCount());
    assertThat(writesByKey.values())
        .allSatisfy(
            writes -> assertThat(List.of(1, 2, 3, 4)).startsWith(writes.toArray(Integer[]::new)));
    assertThat(writesByKey.values().stream().filter(writes -> writes.size() < 4).count())
        .isLessThanOrEqualTo(3);
  }

  @Test
  void halfOfTheAccessesAreWritesAndEachKeyIsTwiceAsLikelyAsThePreviousKey() {
    KeyPool fixedKeys = new KeyPool(3, Integer.MAX_VALUE, new SplittableRandom(1));
    int[] accessCountByKey = new int[3];
    int writes = 0;
    for (int i = 0; i < 7000; i++) {
      KeyPool.Access access = fixedKeys.next();
      accessCountByKey[access.key()]++;
      writes += access.isWrite() ? 1 : 0;
    }
    assertThat(writes).isBetween(3400, 3600);
    assertThat(accessCountByKey[0]).isBetween(900, 1100);
    assertThat(accessCountByKey[1]).isBetween(1850, 2150);
    assertThat(accessCountByKey[2]).isBetween(3800, 4200);
  }
}
