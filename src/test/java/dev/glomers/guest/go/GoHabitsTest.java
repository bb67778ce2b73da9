package dev.glomers.guest.go;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.Habit;
import dev.glomers.guest.HabitBench;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the simulator against real processes, on what ordinary Go programs do. */
@Requires({Tool.GO, Tool.NODE})
class GoHabitsTest {
  private static HabitBench bench;

  @BeforeAll
  static void build() throws IOException {
    bench = new HabitBench(Path.of("src/test/go/habits"), GoPackage::new);
  }

  @AfterAll
  static void close() {
    bench.close();
  }

  @ParameterizedTest
  @MethodSource("dev.glomers.guest.Habit#ofGo")
  void simulatorGivesTheNativeVerdictOrNone(Habit habit) throws IOException {
    bench.assertAgreement(habit);
  }
}
