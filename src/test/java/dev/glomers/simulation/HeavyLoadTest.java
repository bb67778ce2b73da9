package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Operation;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.workload.Padding;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the options {@code --burst} and {@code --padding}. */
class HeavyLoadTest {
  private static Run run(String partName, TestOption<Integer> option, int value, Trace trace) {
    Part part = Parts.find().get(partName);
    OfficialTest official = part.tests().get(0);
    OfficialTest test =
        official.but().timeLimit(2).rate(30).nemesis(List.of()).with(option, value).build();
    return Simulation.of(part, test).run(1, trace);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lin-kv", "txn-list-append"})
  void paddedValuesTravelInBothDirectionsAndPassTheChecker(String part) {
    List<String> sendersOfLargeValues = new ArrayList<>();
    Trace trace =
        new Trace() {
          @Override
          public void sent(long timeNanos, Packet packet) {
            if (packet.involvesClient() && packet.line().length > 1000) {
              sendersOfLargeValues.add(packet.src().substring(0, 1));
            }
          }
        };
    assertThat(run(part, TestOption.PADDING, 1000, trace).anomalies()).isEmpty();
    assertThat(sendersOfLargeValues).contains("c", "n");
  }

  @Test
  void valueThatHasLostPartOfItsPaddingIsNoNumber() {
    Padding padding = new Padding("  ");
    assertThat(padding.unpad(Json.of("3  "))).isEqualTo(Json.of(3));
    assertThat(padding.unpad(Json.of("3 "))).isEqualTo(Json.of("3 "));
  }

  @Test
  void operationsOfABurstBeginAtTheSameInstant() {
    List<Long> times = new ArrayList<>();
    Trace trace =
        new Trace() {
          @Override
          public void invoked(long timeNanos, Operation operation) {
            times.add(timeNanos);
          }
        };
    assertThat(run("txn-list-append", TestOption.BURST, 10, trace).anomalies()).isEmpty();
    assertThat(times.subList(0, 10)).containsOnly(times.get(0));
    assertThat(times.get(10)).isGreaterThan(times.get(0));
  }
}
