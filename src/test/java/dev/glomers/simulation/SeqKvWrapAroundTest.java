package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Anomaly;
import dev.glomers.history.SkippedCheck;
import dev.glomers.part.OfficialTest;
import dev.glomers.runtime.KvClient;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests that a node is not blamed for the reads that Maelstrom's seq-kv serves out of order. */
class SeqKvWrapAroundTest {
  private static final OfficialTest COUNTER =
      OfficialTest.of("g-counter").nodeCount(2).rate(50).timeLimit(5).build();

  record Add(int delta) {}

  record AddOk() {}

  record Read() {}

  record ReadOk(int value) {}

  /**
   * Runs nodes that answer a read with a sequence number in seq-kv, which only n0 writes. That is
   * no counter, but its reads never decrease if the store is sequentially consistent.
   *
   * @param writesPerAdd more than 32 writes let n1 fall out of the store's ring buffer
   * @param toReply computes the value of a reply from the stored number
   */
  private static Run run(int writesPerAdd, IntUnaryOperator toReply) {
    AtomicInteger sequence = new AtomicInteger();
    NodeFactory nodes =
        collaborators ->
            (cluster, on) -> {
              KvClient store = collaborators.store("seq-kv");
              on.request(
                  Add.class,
                  add -> {
                    for (int i = 0; cluster.index() == 0 && i < writesPerAdd; i++) {
                      var unused = store.write("sequence", sequence.incrementAndGet());
                    }
                    return new AddOk();
                  });
              on.request(
                  Read.class,
                  read ->
                      store
                          .read("sequence", Integer.class)
                          .thenApply(stored -> new ReadOk(toReply.applyAsInt(stored.orElse(0)))));
            };
    return Simulation.of(COUNTER, nodes).run(1);
  }

  @Test
  void readsThatWentBackInTheStoreAreNotChecked() {
    Run run = run(100, stored -> stored);
    assertThat(run.anomalies()).extracting(Anomaly::kind).doesNotContain("went-back");
    assertThat(run.unchecked()).anyMatch(reason -> reason.contains("--no-wrap-around"));
    assertThat(run.skippedChecks()).anyMatch(SkippedCheck::leavesVerdictOpen);
  }

  @Test
  void readsThatWentBackOnlyInTheNodeAreAnAnomaly() {
    Run run = run(1, stored -> stored % 10);
    assertThat(run.anomalies()).extracting(Anomaly::kind).contains("went-back");
  }
}
