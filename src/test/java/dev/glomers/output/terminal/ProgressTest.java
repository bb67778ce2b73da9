package dev.glomers.output.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.output.terminal.Progress.Position;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what a command shows while its tests are still running. */
class ProgressTest {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @Test
  void pipeGetsALineAfterTenSecondsAndThenAtGrowingIntervals() {
    List<String> log = new ArrayList<>();
    try (Progress progress = new Progress("3b", /* statusLine= */ null, log::add)) {
      progress.show("shrinking");
      for (int second = 1; second <= 60; second++) {
        progress.refresh(Duration.ofSeconds(second));
      }
    }

    assertThat(log)
        .containsExactly(
            "glomers: 3b: shrinking (0:10)",
            "glomers: 3b: shrinking (0:20)",
            "glomers: 3b: shrinking (0:40)");
  }

  @Test
  void longTextIsCutAndLeavesRoomForTheElapsedTime() {
    StatusLine statusLine = new StatusLine(new PrintStream(output, true, UTF_8));
    try (Progress progress = new Progress("3b", statusLine, line -> {})) {
      progress.show("test ".repeat(100));

      progress.refresh(Duration.ofSeconds(61));

      assertThat(output.toString(UTF_8)).endsWith(" (1:01)");
    }
  }

  @Test
  void statusLineMakesWayForOtherOutputAndDisappearsAtTheEnd() {
    PrintStream terminal = new PrintStream(output, true, UTF_8);
    StatusLine statusLine = new StatusLine(terminal);
    PrintStream stdout = new Terminal.FilteredStream(terminal, terminal, statusLine);
    Progress progress = new Progress("3b", statusLine, terminal::println);
    progress.show(Position.of("3 of 10 seeds", 3, 10));

    progress.refresh(Duration.ofSeconds(1));
    stdout.print("a row");
    progress.refresh(Duration.ofSeconds(2));
    stdout.print("\n");
    progress.refresh(Duration.ofSeconds(3));
    progress.close();
    progress.refresh(Duration.ofSeconds(4));

    assertThat(output.toString(UTF_8).replace("\r\033[K", "<erase>"))
        .isEqualTo(
            "<erase>[###-------] 3b: 3 of 10 seeds (0:01)<erase>a row\n"
                + "<erase>[###-------] 3b: 3 of 10 seeds (0:03)<erase>");
  }
}
