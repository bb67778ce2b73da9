package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.output.terminal.Terminal;
import dev.glomers.part.CurrentPart;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.search.DeterminismCheck;
import io.quarkus.logging.Log;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jboss.logging.MDC;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Tests that what a simulated node logs reaches that node's log, as the part configures it. */
@Isolated("changes the root logger and stdout")
class LoggingTest {
  private static final String FORMAT = "quarkus.log.console.format";
  private static final String LEVEL = "quarkus.log.level";
  private static final OfficialTest TEST =
      OfficialTest.of("unique-ids").nodeCount(1).rate(100).timeLimit(3).build();

  record Generate() {}

  record GenerateOk(long id) {}

  private static Part partWith(Map<String, String> properties) {
    return Parts.find().get("1-echo").with(properties);
  }

  /** Returns the log of a node that runs the given code when it starts. */
  private static List<String> logOf(Map<String, String> properties, Runnable code) {
    return CurrentPart.callWith(
        partWith(properties),
        () -> new TestCluster<Challenge>(1, node -> (cluster, on) -> code.run()).logged());
  }

  private static void logAtEachLevel(String category) {
    org.jboss.logging.Logger logger = org.jboss.logging.Logger.getLogger(category);
    logger.trace(category + " trace");
    logger.debug(category + " debug");
    logger.info(category + " info");
  }

  @Test
  void everyLoggingApiReachesTheNodesLog() {
    List<String> log =
        logOf(
            Map.of(),
            () -> {
              Log.infof("Log %d", 1);
              org.jboss.logging.Logger.getLogger("a").warnv("JBoss {0}", 2);
              Logger.getLogger("b").log(Level.INFO, "JUL {0}", 3);
              System.getLogger("c").log(System.Logger.Level.INFO, "System {0}", 4);
              LoggerFactory.getLogger("d").error("SLF4J {}", 5);
            });
    assertThat(log)
        .containsExactly(
            "n0: INFO  [dev.glo.sim.LoggingTest] Log 1",
            "n0: WARN  [a] JBoss 2",
            "n0: INFO  [b] JUL 3",
            "n0: INFO  [c] System 4",
            "n0: ERROR [d] SLF4J 5");
  }

  @Test
  void constructorLogsToItsOwnNodeWithoutAPart() {
    TestCluster<Challenge> cluster =
        new TestCluster<>(
            2,
            node -> {
              logAtEachLevel("a");
              return (members, on) -> {};
            });
    assertThat(cluster.logged()).containsExactly("n0: INFO  [a] a info", "n1: INFO  [a] a info");
  }

  @Test
  void categoryOverridesTheRootLevelButNotTheMinimumLevel() {
    Map<String, String> properties =
        Map.of(FORMAT, "%s", LEVEL, "warn", "quarkus.log.category.\"a.b\".level", "TRACE");
    List<String> log =
        logOf(properties, () -> List.of("a", "a.b.c", "a.bc").forEach(LoggingTest::logAtEachLevel));
    assertThat(log).containsExactly("n0: a.b.c debug", "n0: a.b.c info");
  }

  @Test
  void unknownLevelIsRefusedWithItsProperty() {
    assertThatThrownBy(() -> logOf(Map.of(LEVEL, "LOUD"), () -> {}))
        .hasMessageContaining("quarkus.log.level: LOUD is not a log level");
  }

  static final class LogsAtEachLevel implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {
      logAtEachLevel("started");
    }
  }

  @Test
  void clusterWithAWiringHasTheLevelsOfTheWiringsPart() {
    Part part = Parts.find().get("1-echo").with(Map.of(FORMAT, "%s", LEVEL, "DEBUG"));
    var cluster = new TestCluster<>(1, Wiring.of(part, LogsAtEachLevel.class));
    cluster.node(0).kill();
    cluster.node(0).start();
    assertThat(cluster.logged()).filteredOn(line -> line.endsWith("started debug")).hasSize(2);
  }

  @Test
  void partsThatRunAtTheSameTimeKeepTheirOwnLevels() {
    List<String> verboseLog = new ArrayList<>();
    Runnable logAroundAnotherPart =
        () -> {
          Map<String, String> verbose = Map.of(FORMAT, "%s", LEVEL, "DEBUG");
          verboseLog.addAll(
              CompletableFuture.supplyAsync(() -> logOf(verbose, () -> logAtEachLevel("b")))
                  .join());
          logAtEachLevel("a");
        };
    assertThat(logOf(Map.of(FORMAT, "%s"), logAroundAnotherPart)).containsExactly("n0: a info");
    assertThat(verboseLog).containsExactly("n0: b debug", "n0: b info");
  }

  @Test
  void processKeepsItsLevelsAndSeesNoRecordOfANode() {
    List<String> published = new ArrayList<>();
    Handler console =
        new Handler() {
          @Override
          public void publish(LogRecord record) {
            if (isLoggable(record)) {
              published.add(record.getMessage());
            }
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        };
    Logger root = Logger.getLogger("");
    Level originalLevel = root.getLevel();
    root.setLevel(Level.INFO);
    root.addHandler(console);
    try {
      List<String> log =
          logOf(
              Map.of(FORMAT, "%s", LEVEL, "DEBUG"),
              () -> {
                logAtEachLevel("node");
                CompletableFuture.runAsync(() -> logAtEachLevel("process")).join();
              });
      assertThat(log).containsExactly("n0: node debug", "n0: node info");
      assertThat(published).containsExactly("process info");
      assertThat(root.getLevel()).isEqualTo(Level.INFO);
      assertThat(console.getFilter()).isNull();
    } finally {
      root.removeHandler(console);
      root.setLevel(originalLevel);
    }
  }

  @Test
  void formatShowsTheSimulatedTimeAndAConstantThread() {
    assertThat(logOf(Map.of(FORMAT, "%d{yyyy-MM-dd HH:mm} (%t) %F %s%n"), () -> Log.info("hi")))
        .singleElement()
        .asString()
        .matches("n0: 2026-01-01 00:00 \\(main\\) \\w+\\.java hi");
  }

  @Test
  void stackTraceEndsWithTheNodesOwnCode() {
    List<String> log =
        logOf(
            Map.of(FORMAT, "%s%e%n"),
            () ->
                Log.error("failed", new IllegalStateException("a", new ArithmeticException("b"))));
    assertThat(log)
        .startsWith("n0: failed: java.lang.IllegalStateException: a")
        .contains("n0: Caused by: java.lang.ArithmeticException: b")
        .filteredOn(line -> line.contains("\tat "))
        .isNotEmpty()
        .allMatch(line -> line.contains("(LoggingTest.java:"));
  }

  @Test
  void recordThatCannotBeFormattedDoesNotFailTheNode() {
    Throwable unprintable =
        new IllegalStateException() {
          @Override
          public String getMessage() {
            throw new UnsupportedOperationException();
          }
        };
    assertThat(logOf(Map.of(), () -> Log.error("failed", unprintable)))
        .singleElement()
        .asString()
        .startsWith("n0: cannot format the log message \"failed\"");
  }

  @Test
  void levelOffSilencesTheNodeButNotTheProcess() {
    Runnable code =
        () -> {
          Log.error("hidden");
          assertThat(Logger.getLogger("").isLoggable(Level.SEVERE)).isTrue();
        };
    assertThat(logOf(Map.of(LEVEL, "OFF"), code)).isEmpty();
  }

  @Test
  void eachNodeHasItsOwnDiagnosticContext() {
    List<String> log =
        CurrentPart.callWith(
            partWith(Map.of(FORMAT, "%X{self}")),
            () -> {
              TestCluster<Challenge> cluster =
                  new TestCluster<>(
                      2,
                      node ->
                          (members, on) -> {
                            MDC.put("self", members.self());
                            node.scheduler().after(Duration.ZERO, () -> Log.info("timer"));
                          });
              cluster.run(Duration.ZERO);
              return cluster.logged();
            });
    assertThat(log).containsExactly("n0: n0", "n1: n1");
    assertThat(MDC.get("self")).isNull();
  }

  @Test
  void commandsDirectPrintedTextToTheNodesLog() {
    Terminal terminal = Terminal.installFilter();
    try {
      Runnable print =
          () -> {
            System.out.print("caf\u00e9 ");
            System.out.println(1);
            System.err.print("unfinished");
          };
      assertThat(logOf(Map.of(), print)).containsExactly("n0: caf\u00e9 1", "n0: unfinished");
    } finally {
      terminal.close();
    }
  }

  /** A node that logs a value that differs in every run, and fails at its 200th request. */
  private static Challenge verboseNode() {
    long[] requestCount = {0};
    return (cluster, on) ->
        on.request(
            Generate.class,
            request -> {
              Log.info(System.nanoTime());
              if (++requestCount[0] == 200) {
                throw new IllegalStateException("bug");
              }
              return new GenerateOk(requestCount[0]);
            });
  }

  @Test
  void verboseNodeDoesNotHideAFailure() {
    List<String> log = Simulation.of(TEST, node -> verboseNode()).run(1).log();
    assertThat(log).hasSize(101).first().asString().contains("handler failed");
  }

  @Test
  void logLinesDoNotFailTheDeterminismCheck() {
    assertThat(DeterminismCheck.findDivergence(Simulation.of(TEST, node -> verboseNode()), 1))
        .isEmpty();
  }

  @Test
  void partIsTheCurrentPartOnlyDuringItsRun() {
    Part part = partWith(Map.of());
    Set<String> currentParts = new HashSet<>();
    Trace trace =
        new Trace() {
          @Override
          public void changed(long timeNanos, String node, String change) {
            currentParts.add(String.valueOf(CurrentPart.get()));
          }
        };
    Simulation.of(part, part.tests().get(0)).marking().run(1, trace);
    assertThat(currentParts).containsExactly("1-echo");
    assertThat(CurrentPart.get()).isNull();
  }
}
