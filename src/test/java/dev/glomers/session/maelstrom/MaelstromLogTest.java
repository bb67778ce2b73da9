package dev.glomers.session.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MaelstromLogTest {
  private static final String WHOLE_TEST =
      """
      INFO [jepsen test runner] jepsen.core: Running test:
      INFO [jepsen test runner] jepsen.util: Relative time begins now
      INFO [jepsen worker nemesis] jepsen.util: :nemesis :info :start-partition [:isolated {"n1" #{"n0"}}]
      INFO [jepsen test runner] jepsen.core: Run complete, writing
      INFO [jepsen results] jepsen.store: Wrote /a b/?/store/echo/20260314T091502.318+0100/results.edn
      """;

  private static final String CRASH = "ERROR [main] jepsen.cli: Jepsen broke. Here's why:";
  private static final String FRAME = "\tat slingshot.support$stack_trace.invoke(support.clj:201)";
  private static final String WARNING =
      "WARN [2027-01-01 10:00:00,000] n0 stdout - maelstrom.process Error!";
  private static final String TEARDOWN =
      "INFO [2027-01-01 10:00:00,000] jepsen node n0 - maelstrom.db Tearing down n0";
  private static final String BAD_JSON = "clojure.lang.ExceptionInfo: not well-formed JSON:";
  private static final String LATE_REPLY =
      "Assert failed: Invalid dest for message {:id 1, :src \"n0\", :dest \"c7\"}";
  private static final String TIMEOUT = "clojure.lang.ExceptionInfo: Client read timeout";

  private static final String SILENCE = "Maelstrom stopped reading n0. It logged: ";

  private final MaelstromLog log = new MaelstromLog();

  @Test
  void resultsAreInTheDirectoryThatTheOutputNames() {
    WHOLE_TEST.lines().forEach(log::add);

    assertThat(log.runDirectory()).contains(Path.of("store/echo/20260314T091502.318+0100"));
    assertThat(faults()).isEqualTo("partition 1: cut links 1");
    assertThat(log.position(20).text()).isEqualTo("analyzing");
  }

  @Test
  void testThatCrashesDoesNotInheritTheResultsOfTheTestBeforeIt() {
    WHOLE_TEST.lines().forEach(log::add);
    WHOLE_TEST.lines().limit(2).forEach(log::add);

    assertThat(log.runDirectory()).isEmpty();
    assertThat(faults()).isEmpty();
    assertThat(log.position(20).text()).isEqualTo("running");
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

  @Test
  void crashedNodeKeepsItsOwnFrames() {
    String report =
        """
        clojure.lang.ExceptionInfo: Node n0 crashed with exit status 1.

        And to STDERR:

        Exception in thread "main" java.lang.IllegalStateException
        \tat MyNode.main(MyNode.java:4)
        Caused by: java.util.NoSuchElementException
        \tat my.node$init.invoke(node.clj:9)
        \t... 1 more

        Full STDERR logs are available in n0.log
        """;
    add(report, FRAME, CRASH, report, FRAME);

    assertThat(log.lastLines()).isEqualTo(report.lines().toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {WARNING, "WARN\t[n0 stdout] maelstrom.process: Error!"})
  void onlyTheFirstWarningIsQuoted(String warning) {
    for (int node = 0; node < 25; node++) {
      add(warning, BAD_JSON, "INFO starting n" + node, FRAME, "Caused by: a parser", FRAME);
    }
    add(CRASH, TIMEOUT, FRAME);

    assertThat(log.describeSilencedNodes()).contains(SILENCE + BAD_JSON + " INFO starting n0");
  }

  @Test
  void warningAfterInitIsShownToo() {
    WHOLE_TEST.lines().limit(2).forEach(log::add);
    add(WARNING, BAD_JSON, FRAME, CRASH, TIMEOUT);

    assertThat(log.describeSilencedNodes()).contains(SILENCE + BAD_JSON);
  }

  @Test
  void lateReplyIsNotBlamedButAnEmptyDestIs() {
    String error = "Assert failed: Invalid dest for message {:id 1, :src \"n0\", :dest \"%s\"}";
    add(WARNING, error.formatted("c0"), "(get queues (:dest m))", FRAME);
    add(WARNING, error.formatted(""), FRAME, CRASH, TIMEOUT);

    assertThat(log.describeSilencedNodes()).contains(SILENCE + error.formatted(""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", WHOLE_TEST})
  void lineThatTheTeardownCutsIsNotBlamed(String earlierOutput) {
    add(earlierOutput, TEARDOWN, WARNING, BAD_JSON, FRAME, CRASH, TIMEOUT);

    assertThat(log.describeSilencedNodes()).isEmpty();
  }

  @Test
  void teardownsBeforeTheNodesStartHideNoWarning() {
    add(WHOLE_TEST, TEARDOWN);
    add("INFO jepsen.core Running test:", "INFO jepsen.db Tearing down DB");
    add(WARNING, BAD_JSON, FRAME, TEARDOWN, CRASH, TIMEOUT);

    assertThat(log.describeSilencedNodes()).contains(SILENCE + BAD_JSON);
  }

  @Test
  void warningOfAnEarlierTestIsNotBlamed() {
    add(WARNING, BAD_JSON, FRAME, WHOLE_TEST, CRASH, TIMEOUT);

    assertThat(log.describeSilencedNodes()).isEmpty();
  }

  @Test
  void nodesThatWroteToClosedClientsAreNamedTogether() {
    add(WARNING, LATE_REPLY, FRAME, WARNING.replace("n0", "n2"), LATE_REPLY, FRAME);

    assertThat(log.describeSilencedNodes())
        .contains("Maelstrom stopped reading n0, n2 after a message to a client that had closed");
  }

  @Test
  void lineThatAKillCutsSilencesNoNodeButTheNextIncarnationCanBeSilenced() {
    add(TEARDOWN.replace("Tearing down", "Killing"), WARNING, BAD_JSON);
    assertThat(log.describeSilencedNodes()).isEmpty();

    add(TEARDOWN.replace("Tearing down", "Setting up"), WARNING, LATE_REPLY);
    assertThat(log.describeSilencedNodes()).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {WHOLE_TEST, TEARDOWN})
  void warningAfterTheEndOfTheTestSilencesNoNode(String earlierOutput) {
    add(earlierOutput, WARNING, LATE_REPLY);

    assertThat(log.describeSilencedNodes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"'3\t:info\t:read\tnil', 1", "':nemesis\t:info\t:resume\tnil', 0"})
  void silenceMattersOnlyIfAnOperationOfAClientFollows(String nextEvent, int warningCount) {
    add("INFO [jepsen worker 3] jepsen.util: 3\t:invoke\t:read\tnil", WARNING, LATE_REPLY);
    add("INFO [jepsen worker] jepsen.util: " + nextEvent, "INFO jepsen.core Run complete, writing");

    assertThat(log.describeSilencedNodes().stream()).hasSize(warningCount);
  }

  @Test
  void missedInitIsRecordedUnlessTheNodeHasCrashed() {
    add("ExceptionInfo: Expected node n1 to respond to an init message, but");
    assertThat(log.nodesThatMissedInit()).containsExactly("n1");

    add(CRASH, "clojure.lang.ExceptionInfo: Node n1 crashed with exit status 1.");
    assertThat(log.nodesThatMissedInit()).isEmpty();
  }

  private String faults() {
    return log.faultEffects(new MaelstromResults(Path.of("store"), Map.of(), 0)).describe();
  }

  private void add(String... texts) {
    Stream.of(texts).flatMap(String::lines).forEach(log::add);
  }
}
