package dev.glomers.session.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.session.maelstrom.MaelstromLog.Phase;
import java.nio.file.Path;
import java.util.Collections;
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

  @Test
  void crashIsExplainedOnceAndWithoutStackFrames() {
    String exception =
        """
        clojure.lang.ExceptionInfo: Expected node n5 to respond to an init message
        \tat slingshot.support$stack_trace.invoke(support.clj:201)
        \tat java.base/java.lang.Thread.run(Thread.java:840)
        Caused by: clojure.lang.ExceptionInfo: Client read timeout
        \tat clojure.lang.AFn.run(AFn.java:22) ~[maelstrom.jar:na]
        \t... 27 common frames omitted
        """;
    log.add("INFO [jepsen node n0] maelstrom.db: Tearing down n0");
    log.add("WARN [jepsen test runner] jepsen.core: Test crashed!");
    exception.lines().forEach(log::add);
    log.add("ERROR [main] jepsen.cli: Oh jeez, I'm sorry, Jepsen broke. Here's why:");
    exception.lines().forEach(log::add);

    assertThat(log.lastLines())
        .containsExactly(
            "clojure.lang.ExceptionInfo: Expected node n5 to respond to an init message",
            "Caused by: clojure.lang.ExceptionInfo: Client read timeout");
  }

  @Test
  void longOutputOfACrashedNodeDoesNotDisplaceTheCause() {
    log.add("ERROR [main] jepsen.cli: Oh jeez, I'm sorry, Jepsen broke. Here's why:");
    log.add("clojure.lang.ExceptionInfo: Node n0 crashed with exit status 1.");
    Collections.nCopies(32, "a line of the node").forEach(log::add);

    assertThat(log.lastLines()).first().asString().contains("n0 crashed");
  }
}
