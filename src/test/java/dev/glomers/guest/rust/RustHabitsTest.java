package dev.glomers.guest.rust;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.Habit;
import dev.glomers.guest.HabitBench;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the simulator against real processes, on what ordinary Rust programs do. */
@Requires({Tool.RUST, Tool.NODE_WITH_THREADS})
class RustHabitsTest {
  private static HabitBench bench;

  @BeforeAll
  static void build(@TempDir Path cache) throws IOException {
    bench =
        new HabitBench(
            Path.of("src/test/rust/habits"), source -> new CargoProject(source, null, cache));
  }

  @AfterAll
  static void close() {
    bench.close();
  }

  @ParameterizedTest
  @MethodSource("dev.glomers.guest.Habit#ofRust")
  void simulatorGivesTheNativeVerdictOrNone(Habit habit) throws IOException {
    bench.assertAgreement(habit);
  }
}
