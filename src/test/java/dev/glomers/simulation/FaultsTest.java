package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.history.Operation;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.fault.NodeKind;
import dev.glomers.simulation.network.JsonLinesTrace;
import dev.glomers.simulation.network.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each fault of the nemesis has its intended effect on a simulated cluster. */
class FaultsTest {
  /**
   * Broadcast nodes that also write to seq-kv and to their disks, so that every fault affects them.
   */
  private static final NodeFactory BUSY_NODES =
      collaborators ->
          (cluster, on) -> {
            StarBroadcast.nodes(0, 50).create(collaborators).start(cluster, on);
            Storage disk = collaborators.storage().get();
            disk.open(cluster.self(), record -> {});
            collaborators
                .scheduler()
                .every(
                    Duration.ofMillis(100),
                    () -> {
                      collaborators
                          .store("seq-kv")
                          .write(cluster.self(), collaborators.scheduler().now().toNanos());
                      disk.append(List.of(Json.NULL));
                    });
          };

  /**
   * The stored name of one effect of each fault. A damaged record needs a kill, and its own test.
   */
  private static final Map<Fault, String> EFFECTS =
      Map.ofEntries(
          Map.entry(Fault.PARTITION, "partition: dropped"),
          Map.entry(Fault.ONE_WAY, "one-way: dropped"),
          Map.entry(Fault.KILL, "kill: killed"),
          Map.entry(Fault.PAUSE, "pause: paused"),
          Map.entry(Fault.LOSS, "loss: dropped"),
          Map.entry(Fault.DUPLICATION, "duplication: duplicated"),
          Map.entry(Fault.REORDERING, "reordering: delayed"),
          Map.entry(Fault.LATENCY, "latency: delayed"),
          Map.entry(Fault.CLOCK, "clock: jumped"),
          Map.entry(Fault.SLOW_SERVICES, "slow-services: delayed"),
          Map.entry(Fault.SERVICE_LOSS, "service-loss: dropped"),
          Map.entry(Fault.SLOW_DISK, "slow-disk: delayed"),
          Map.entry(Fault.FAILING_SYNC, "failing-sync: ended a process"),
          Map.entry(Fault.FULL_DISK, "full-disk: refused"));

  static Stream<Fault> faultsThatActAlone() {
    return Stream.of(Fault.values())
        .filter(fault -> fault.worksOn(NodeKind.JAVA) && fault != Fault.DAMAGED_RECORD);
  }

  @ParameterizedTest
  @MethodSource("faultsThatActAlone")
  void eachFaultHasAnEffectThatTheRunReports(Fault fault) {
    assertThat(EFFECTS).as("the effects that this test expects").containsKey(fault);
    Run run = run(fault.id());
    assertThat(run.effects().get(fault.id() + ": started")).isPositive();
    assertThat(run.effects().get(EFFECTS.get(fault))).isPositive();
  }

  @Test
  void damagedJournalRecordIsEitherDiscardedOrKeepsTheNodeDownPermanently() {
    Set<String> effects = new TreeSet<>();
    List<String> log = new ArrayList<>();
    Simulation simulation =
        Simulation.of(Tests.of("broadcast", "kill", "slow-disk", "damaged-record"), BUSY_NODES);
    for (long seed = 0; seed < 20; seed++) {
      Run run = simulation.run(seed);
      effects.addAll(run.effects().keySet());
      log.addAll(run.log());
      boolean reachesFinalPhase = !run.effects().containsKey("damaged-record: lost a node");
      assertThat(run.history().orElseThrow().operations().stream().anyMatch(Operation::isFinal))
          .isEqualTo(reachesFinalPhase);
    }
    assertThat(effects).contains("damaged-record: cut off", "damaged-record: lost a node");
    assertThat(log).anyMatch(line -> line.contains("the journal is damaged"));
    assertThat(log).anyMatch(line -> line.contains("truncating the journal"));
  }

  @Test
  void canceledTimerDoesNotFireEvenIfItBecameDueDuringAPause() {
    List<String> firedTimers = new ArrayList<>();
    NodeFactory nodes =
        collaborators ->
            (cluster, on) -> {
              BUSY_NODES.create(collaborators).start(cluster, on);
              Scheduler scheduler = collaborators.scheduler();
              // The timers are 1 ms apart, so a pause usually makes both overdue at once.
              scheduler.every(
                  Duration.ofMillis(10),
                  () -> {
                    Scheduler.Timer second =
                        scheduler.after(Duration.ofMillis(6), () -> firedTimers.add("second"));
                    scheduler.after(
                        Duration.ofMillis(5),
                        () -> {
                          second.cancel();
                          firedTimers.add("first");
                        });
                  });
            };
    Run run = Simulation.of(Tests.of("broadcast", "pause"), nodes).run(1);
    assertThat(run.effects().get("pause: paused")).isPositive();
    assertThat(firedTimers).contains("first").doesNotContain("second");
  }

  @ParameterizedTest
  @ValueSource(strings = {"partition", "one-way", "loss"})
  void faultsThatDropMessagesLoseBroadcastsIfNodesNeverRetransmit(String fault) {
    assertThat(Tests.anomalyKinds(run(fault))).contains("lost");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"pause", "duplication", "reordering", "latency", "clock", "slow-services"})
  void faultsThatDropNoMessagesCauseNoAnomalyEvenWithoutRetransmission(String fault) {
    assertThat(Tests.anomalyKinds(run(fault))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"ONE, 1, 1", "MINORITY, 1, 2", "ALL, 3, 5"})
  void victimsOptionLimitsHowManyDistinctNodesARunKills(
      Victims victims, int minKilled, int maxKilled) {
    Simulation simulation =
        Simulation.of(Tests.of("broadcast", 5, 1, 20, "kill"), StarBroadcast.nodes(0, 500))
            .killing(victims);
    Set<String> killedInAnyRun = new TreeSet<>();
    for (long seed = 0; seed < 20; seed++) {
      Set<String> killed = new TreeSet<>();
      Trace trace =
          new Trace() {
            @Override
            public void changed(long timeNanos, String node, String transition) {
              if (transition.equals("killed")) {
                killed.add(node);
              }
            }
          };
      assertThat(simulation.run(seed, trace).effects()).containsKey("kill: killed");
      assertThat(killed).hasSizeBetween(minKilled, maxKilled);
      killedInAnyRun.addAll(killed);
    }
    assertThat(killedInAnyRun).hasSize(5);
  }

  @Test
  void runWithoutFaultsReportsNoFaultEffects() {
    assertThat(run().effects()).isEmpty();
  }

  @Test
  void allFaultsCanBeInjectedInTheSameRun() {
    Run run = run(Fault.idsFor(NodeKind.JAVA).toArray(String[]::new));
    assertThat(run.effects().keySet())
        .containsAll(Fault.idsFor(NodeKind.JAVA).stream().map(name -> name + ": started").toList());
  }

  @ParameterizedTest
  @CsvSource({
    "kill, killed",
    "kill, started",
    "pause, paused",
    "pause, resumed",
    "loss, dropped",
    "clock, fault-started",
    "clock, fault-ended",
  })
  void jsonTraceContainsTheEventsThatAFaultCauses(String fault, String event) {
    List<String> lines = new ArrayList<>();
    Simulation.of(Tests.of("broadcast", fault), BUSY_NODES).run(1, new JsonLinesTrace(lines::add));
    assertThat(lines).anyMatch(line -> line.contains("\"event\":\"" + event + "\""));
  }

  @Test
  void unknownFaultNameIsRejected() {
    assertThatThrownBy(() -> run("weather"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("glomers.part.nemesis")
        .hasMessageContaining("weather");
  }

  @Test
  void unknownWorkloadNameIsRejected() {
    assertThatThrownBy(() -> Simulation.of(Tests.of("chess"), BUSY_NODES))
        .isInstanceOf(NoSuchElementException.class)
        .hasMessageContaining("chess");
  }

  @Test
  void convergenceIsNotRequiredIfTheFaultsNeverEnd() {
    Simulation simulation = Simulation.of(Tests.of("broadcast", "partition"), BUSY_NODES);
    assertThat(simulation.run(1).valid()).isFalse();
    assertThat(simulation.healing(Heal.NONE).run(1).anomalies()).isEqualTo(List.of());
  }

  private static Run run(String... faults) {
    return Simulation.of(Tests.of("broadcast", faults), BUSY_NODES).run(1);
  }
}
