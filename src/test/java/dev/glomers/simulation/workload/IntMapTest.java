package dev.glomers.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IntMapTest {
  @Test
  void everyNumberKeepsItsOwnValue() {
    int[] numbers = {0, 16, -1, 1 << 20, (1 << 20) - 1, Integer.MIN_VALUE, Integer.MAX_VALUE, 1};
    IntMap<String> map = new IntMap<>();
    for (int number : numbers) {
      assertThat(map.get(number)).isNull();
      map.put(number, "of " + number);
    }
    for (int number : numbers) {
      assertThat(map.computeIfAbsent(number, any -> "none")).isEqualTo("of " + number);
    }
  }
}
