package dev.glomers.simulation.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the probes fail no node that copes with the test's own operations. */
class ProbesTest {
  private static final OfficialTest MANY_IDLE_CLIENTS =
      OfficialTest.of("unique-ids").nodeCount(1).concurrency("30").rate(1).timeLimit(5).build();

  record Generate() {}

  record GenerateOk(int id) {}

  record Txn(List<List<Object>> txn) {}

  record TxnOk(List<List<Object>> txn) {}

  @Test
  void slowNodeNeedNotServeAllClientsAtOnce() {
    Run run = Simulation.of(MANY_IDLE_CLIENTS, generator(400, 30)).run(1);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.figures()).doesNotContainKey("timeouts");
  }

  @ParameterizedTest
  @CsvSource({"txn-rw-register, true", "txn-list-append, false"})
  void timeoutsCountOnlyInAWorkloadThatNeedsNoQuorum(String workload, boolean counts) {
    OfficialTest test = OfficialTest.of(workload).nodeCount(1).timeLimit(1).build();
    NodeFactory silent =
        node -> (cluster, on) -> on.request(Txn.class, txn -> new CompletableFuture<TxnOk>());

    assertThat(Simulation.of(test, silent).run(1).figures().containsKey("timeouts"))
        .isEqualTo(counts);
  }

  @Test
  void fastNodeThatDropsAProbeIsReported() {
    Run run = Simulation.of(MANY_IDLE_CLIENTS, generator(2, 29)).run(1);
    assertThat(Tests.anomalyKinds(run)).containsExactly("unanswered");
  }

  @Test
  void slowNodeNeedNotReadAllKeysAtOnce() {
    assertThat(Simulation.of(transactions(4), slowRegisters(64)).run(1).anomalies()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void nodeMayRefuseTransactionsThatAreLongerThanThoseOfTheTest(int maxLength) {
    Run run = Simulation.of(transactions(maxLength), slowRegisters(maxLength)).run(1);
    assertThat(run.anomalies()).isEmpty();
  }

  private static OfficialTest transactions(int maxLength) {
    return OfficialTest.of("txn-rw-register")
        .nodeCount(1)
        .timeLimit(5)
        .with(TestOption.KEY_COUNT, 30)
        .with(TestOption.MAX_TXN_LENGTH, maxLength)
        .build();
  }

  /** A node that queues its requests, and drops a request if its queue is full. */
  private static NodeFactory generator(long millisPerRequest, int capacity) {
    AtomicInteger nextId = new AtomicInteger();
    AtomicInteger queued = new AtomicInteger();
    return collaborators ->
        (cluster, on) ->
            on.request(
                Generate.class,
                request -> {
                  CompletableFuture<GenerateOk> reply = new CompletableFuture<>();
                  if (queued.get() < capacity) {
                    Duration delay = Duration.ofMillis(millisPerRequest * queued.incrementAndGet());
                    Runnable finish =
                        () -> {
                          queued.decrementAndGet();
                          reply.complete(new GenerateOk(nextId.incrementAndGet()));
                        };
                    collaborators.scheduler().after(delay, finish);
                  }
                  return reply.minimalCompletionStage();
                });
  }

  /** A node that needs 200 ms for each step of a transaction, and refuses long transactions. */
  private static NodeFactory slowRegisters(int maxLength) {
    Map<Object, Object> registers = new HashMap<>();
    return collaborators ->
        (cluster, on) ->
            on.request(
                Txn.class,
                request -> {
                  if (request.txn().size() > maxLength) {
                    throw new RpcException(ErrorCode.ABORT, "too long");
                  }
                  TxnOk result = execute(request, registers);
                  CompletableFuture<TxnOk> reply = new CompletableFuture<>();
                  Duration delay = Duration.ofMillis(200L * request.txn().size());
                  collaborators.scheduler().after(delay, () -> reply.complete(result));
                  return reply.minimalCompletionStage();
                });
  }

  private static TxnOk execute(Txn request, Map<Object, Object> registers) {
    List<List<Object>> results = new ArrayList<>();
    for (List<Object> step : request.txn()) {
      Object key = step.get(1);
      if (step.get(0).equals("w")) {
        registers.put(key, step.get(2));
      }
      results.add(Arrays.asList(step.get(0), key, registers.get(key)));
    }
    return new TxnOk(results);
  }
}
