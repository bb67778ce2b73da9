package dev.glomers.session.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.session.maelstrom.MaelstromLog.Phase;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class MaelstromLogTest {
  private static final String WHOLE_TEST =
      """
      INFO [jepsen test runner] jepsen.core: Running test:
      INFO [jepsen test runner] jepsen.util: Relative time begins now
      INFO [jepsen worker nemesis] jepsen.util: :nemesis :info :start [:isolated {"n1" #{"n0"}}]
      INFO [jepsen test runner] jepsen.core: Run complete, writing
      INFO [jepsen results] jepsen.store: Wrote /a b/?/store/echo/20260314T091502.318+0100/results.edn
      """;

  private final MaelstromLog log = new MaelstromLog();

  @Test
  void resultsAreInTheDirectoryThatTheOutputNames() {
    WHOLE_TEST.lines().forEach(log::add);

    assertThat(log.runDirectory()).contains(Path.of("store/echo/20260314T091502.318+0100"));
    assertThat(log.partitions()).isOne();
    assertThat(log.phase()).isEqualTo(Phase.ANALYZING);
  }

  @Test
  void testThatCrashesDoesNotInheritTheResultsOfTheTestBeforeIt() {
    WHOLE_TEST.lines().forEach(log::add);
    WHOLE_TEST.lines().limit(2).forEach(log::add);

    assertThat(log.runDirectory()).isEmpty();
    assertThat(log.partitions()).isZero();
    assertThat(log.phase()).isEqualTo(Phase.RUNNING);
  }
}
