package dev.glomers.guest.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.network.JsonLinesTrace;
import dev.glomers.simulation.network.RandomStreams;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.world.CoverageTracker;
import dev.glomers.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StderrTailTest {
  @Test
  void reportsTheNodesShareOfItsLatestOwnLinesAfterTheRunAndNotToTraceFiles() {
    List<String> kept = new ArrayList<>();
    List<String> traceFile = new ArrayList<>();
    Trace collector =
        new Trace() {
          @Override
          public void keptStderr(long timeNanos, String node, String line) {
            kept.add(line);
          }
        };
    World world =
        new World(
            IntStream.range(0, 100).mapToObj(index -> "n" + index).toList(),
            unused -> 0,
            new Clock(),
            new RandomStreams(1),
            new CoverageTracker(/* enabled= */ false),
            Trace.all(collector, new JsonLinesTrace(traceFile::add)));
    StderrTail tail = new StderrTail("n0", world);

    IntStream.range(0, 300).forEach(number -> tail.add("line " + number));
    tail.add("");
    tail.add("2026/01/01 00:00:00 Sent {\"src\":\"n0\"}");
    assertThat(kept).isEmpty();
    tail.report();

    assertThat(kept).hasSize(200).startsWith("n0: line 100").endsWith("n0: line 299");
    assertThat(traceFile).isEmpty();
  }
}
