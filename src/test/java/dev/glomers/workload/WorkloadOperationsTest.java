package dev.glomers.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static us.bpsm.edn.Keyword.newKeyword;

import dev.glomers.history.JepsenForm;
import dev.glomers.history.Outcome;
import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.MessageType;
import dev.glomers.protocol.RpcException;
import dev.glomers.workload.counter.CounterWorkload;
import dev.glomers.workload.linkv.LinKvWorkload;
import dev.glomers.workload.listappend.ListAppendWorkload;
import dev.glomers.workload.rwregister.RwRegisterWorkload;
import dev.glomers.workload.set.BroadcastWorkload;
import dev.glomers.workload.set.SetWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import us.bpsm.edn.Keyword;

/**
 * Tests, across workloads, which operations clients perform and how failed operations are recorded.
 * Probes are the extra operations that follow the final operations at the end of a run.
 */
class WorkloadOperationsTest {
  private static final int THREAD_COUNT = 6;
  private static final int MAX_KEYS_PER_PROBE = 64;

  /** A limit that keeps a test from looping forever if a workload never runs out of probes. */
  private static final int MAX_PROBES = 1000;

  private static final Keyword READ = newKeyword("r");

  private final WorkloadContext context = settingWithLatency(150);
  private final RpcException refusal = new RpcException(ErrorCode.TEMPORARILY_UNAVAILABLE, "busy");
  private final RpcException timeout = new RpcException(ErrorCode.TIMEOUT, "no reply");

  @Test
  void transactionProbesReadEveryUsedKeyAndThenWriteAFreshKeyOncePerNode() {
    assertProbesReadAndThenWrite(new RwRegisterWorkload(context), "w");
    assertProbesReadAndThenWrite(new ListAppendWorkload(context), "append");
  }

  private static void assertProbesReadAndThenWrite(Workload workload, String writeFunction) {
    int highestKey = drawTransactionsAndFindHighestKey(workload);
    List<Record> probes = probes(workload, 2);
    int last = probes.size() - 1;
    int keyCount = assertReadsConsecutiveKeys(probes.subList(0, last));
    assertThat(keyCount).isBetween(highestKey + 1, highestKey + 3);
    int freshKey = keyCount + 2;
    assertThat(microOperations(probes.get(last)))
        .containsExactly(
            List.of(newKeyword(writeFunction), freshKey, 1), Arrays.asList(READ, freshKey, null));
    assertThat(microOperations(workload.nextProbe(2, last).orElseThrow()))
        .as("a retry of the write")
        .startsWith(List.of(newKeyword(writeFunction), freshKey, 2));
    assertThat(probes(workload, 3)).isEmpty();
    assertThat(workload.hasFinalOperations()).isFalse();
  }

  @Test
  void setWorkloadsEndWithOneFinalReadAndThenAddAFreshElement() {
    for (Workload workload : List.of(new SetWorkload(context), new BroadcastWorkload(context))) {
      List<Record> drawn =
          IntStream.range(0, 100).mapToObj(i -> workload.nextOperation(0, 0)).toList();
      assertThat(new HashSet<>(drawn)).hasSizeBetween(35, 65);
      assertThat(describe(workload.nextFinalOperation(4, 0, 0).orElseThrow())).isEqualTo("read");
      assertThat(workload.nextFinalOperation(4, 1, 0)).isEmpty();

      List<Record> probes = List.of(probes(workload, 4).get(0), probes(workload, 5).get(0));
      // Elements are numbered from 0, and all reads together count as one distinct operation.
      long nextElement = drawn.stream().distinct().count() - 1;
      String add = workload instanceof SetWorkload ? "add " : "broadcast ";
      assertThat(describeAll(probes)).containsExactly(add + nextElement, add + (nextElement + 1));
      assertThat(workload.hasFinalOperations()).isTrue();
      assertThat(probes.get(0)).isInstanceOf(JepsenForm.class);
    }
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, -5"})
  void counterWorkloadsDrawSmallAddsAndEndWithOneFinalReadAndAnAddOfZero(
      boolean growOnly, int minDelta) {
    Workload workload = new CounterWorkload(context, growOnly);
    Set<String> expected = new HashSet<>(Set.of("read"));
    IntStream.rangeClosed(minDelta, 4).forEach(delta -> expected.add("add " + delta));
    List<Record> drawn =
        IntStream.range(0, 500).mapToObj(i -> workload.nextOperation(0, 0)).toList();
    assertThat(describeAll(drawn)).hasSameElementsAs(expected);
    assertThat(describe(workload.nextFinalOperation(4, 0, 0).orElseThrow())).isEqualTo("read");
    assertThat(workload.nextFinalOperation(4, 1, 0)).isEmpty();
    assertThat(describeAll(probes(workload, 4))).containsExactly("add 1");
  }

  @Test
  void linKvProbesWriteCasAndReadAFreshKeyOncePerNode() {
    Workload workload = new LinKvWorkload(context);
    assertThat(describeAll(probes(workload, 2)))
        .containsExactly("write [3, 0]", "cas [3, [0, 1]]", "read [3, null]");
    assertThat(probes(workload, 3)).isEmpty();
    assertThat(workload.hasFinalOperations()).isFalse();
  }

  @Test
  void linKvReservesHalfOfTheThreadsForReadsAndPicksThemHalfOfTheTime() {
    Workload workload = new LinKvWorkload(context);
    for (int thread = 0; thread < THREAD_COUNT; thread++) {
      assertThat(describe(workload.nextOperation(thread, 0)).startsWith("read"))
          .isEqualTo(thread < 3);
    }
    int reader = 1;
    int writer = 5;
    BitSet idleThreads = new BitSet();
    idleThreads.set(reader);
    idleThreads.set(writer);
    int readerPicks = 0;
    for (int i = 0; i < 100; i++) {
      BitSet picked = workload.selectThreads(idleThreads);
      assertThat(picked.cardinality()).isEqualTo(1);
      readerPicks += picked.get(reader) ? 1 : 0;
    }
    assertThat(readerPicks).isBetween(30, 70);
  }

  @Test
  void linKvTimeoutIsTenTimesTheNetworkLatencyButAtLeastOneSecond() {
    assertThat(new LinKvWorkload(settingWithLatency(150)).timeout())
        .isEqualTo(Duration.ofMillis(1500));
    assertThat(new LinKvWorkload(settingWithLatency(99)).timeout())
        .isEqualTo(Duration.ofSeconds(1));
  }

  @Test
  void refusalIsRecordedAsFailForTransactionsButAsUnknownForSetsAndCounters() {
    Record request = new RwRegisterWorkload(context).nextOperation(0, 0);
    assertThat(new RwRegisterWorkload(context).outcomeOfFailure(request, refusal))
        .isEqualTo(Outcome.FAIL);
    assertThat(new RwRegisterWorkload(context).outcomeOfFailure(request, timeout))
        .isEqualTo(Outcome.INFO);
    assertThat(new SetWorkload(context).outcomeOfFailure(request, refusal)).isEqualTo(Outcome.INFO);
    assertThat(new CounterWorkload(context, true).outcomeOfFailure(request, refusal))
        .isEqualTo(Outcome.INFO);
  }

  @Test
  void timedOutReadIsRecordedAsFailButTimedOutWriteAsUnknown() {
    Workload broadcast = new BroadcastWorkload(context);
    Record read = broadcast.nextFinalOperation(0, 0, 0).orElseThrow();
    Record add = broadcast.nextProbe(0, 0).orElseThrow();
    assertThat(broadcast.outcomeOfFailure(read, timeout)).isEqualTo(Outcome.FAIL);
    assertThat(broadcast.outcomeOfFailure(add, timeout)).isEqualTo(Outcome.INFO);
    assertThat(broadcast.outcomeOfFailure(add, refusal)).isEqualTo(Outcome.FAIL);

    // In lin-kv, thread 0 only reads and thread 5 only writes.
    Workload linKv = new LinKvWorkload(context);
    assertThat(linKv.outcomeOfFailure(linKv.nextOperation(0, 0), timeout)).isEqualTo(Outcome.FAIL);
    assertThat(linKv.outcomeOfFailure(linKv.nextOperation(5, 0), timeout)).isEqualTo(Outcome.INFO);
    assertThat(linKv.outcomeOfFailure(linKv.nextOperation(5, 0), refusal)).isEqualTo(Outcome.FAIL);
  }

  private static WorkloadContext settingWithLatency(int latencyMillis) {
    OfficialTest test =
        OfficialTest.of("kafka")
            .nodeCount(3)
            .concurrency(String.valueOf(THREAD_COUNT))
            .latency(latencyMillis)
            .build();
    return new WorkloadContext(List.of("n0", "n1", "n2"), test, new SplittableRandom(1));
  }

  private static List<Record> probes(Workload workload, int thread) {
    List<Record> probes = new ArrayList<>();
    Optional<Record> next = workload.nextProbe(thread, 0);
    while (next.isPresent() && probes.size() < MAX_PROBES) {
      probes.add(next.get());
      next = workload.nextProbe(thread, probes.size());
    }
    return probes;
  }

  /** Draws enough transactions that the keys in use do not fit in a single probe. */
  private static int drawTransactionsAndFindHighestKey(Workload workload) {
    return Stream.generate(() -> workload.nextOperation(0, 0))
        .limit(2000)
        .flatMap(transaction -> microOperations(transaction).stream())
        .mapToInt(microOperation -> (Integer) microOperation.get(1))
        .max()
        .orElseThrow();
  }

  /**
   * Asserts that the transactions only read, cover the keys 0, 1, 2 and so on in order, and are as
   * few as the size limit of a probe allows. Returns the number of keys that they read.
   */
  private static int assertReadsConsecutiveKeys(List<Record> transactions) {
    int keyCount = 0;
    for (Record transaction : transactions) {
      List<List<?>> microOperations = microOperations(transaction);
      assertThat(microOperations).hasSizeLessThanOrEqualTo(MAX_KEYS_PER_PROBE);
      for (List<?> microOperation : microOperations) {
        assertThat(microOperation).isEqualTo(Arrays.asList(READ, keyCount, null));
        keyCount++;
      }
    }
    assertThat(transactions).hasSize((keyCount + MAX_KEYS_PER_PROBE - 1) / MAX_KEYS_PER_PROBE);
    return keyCount;
  }

  /** Returns a transaction's reads and writes as Jepsen's triples of function, key and value. */
  private static List<List<?>> microOperations(Record transaction) {
    List<?> triples =
        (List<?>) Objects.requireNonNull(((JepsenForm) transaction).invocationValue());
    return triples.stream().<List<?>>map(triple -> (List<?>) triple).toList();
  }

  /** Returns a request's type, followed by its value in a Jepsen history if it has one. */
  private static String describe(Record request) {
    Object value = ((JepsenForm) request).invocationValue();
    return MessageType.of(request.getClass()) + (value == null ? "" : " " + value);
  }

  private static List<String> describeAll(List<Record> requests) {
    return requests.stream().map(WorkloadOperationsTest::describe).toList();
  }
}
