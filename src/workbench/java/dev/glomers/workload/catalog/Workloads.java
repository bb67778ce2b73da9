package dev.glomers.workload.catalog;

import dev.glomers.part.InvalidOptionException;
import dev.glomers.part.OfficialTest;
import dev.glomers.support.error.UserFacing;
import dev.glomers.support.text.Spelling;
import dev.glomers.workload.catalog.WorkloadType.Results;
import dev.glomers.workload.counter.CounterChecker;
import dev.glomers.workload.counter.CounterWorkload;
import dev.glomers.workload.echo.EchoChecker;
import dev.glomers.workload.echo.EchoWorkload;
import dev.glomers.workload.kafka.KafkaAnomalies;
import dev.glomers.workload.kafka.KafkaWorkload;
import dev.glomers.workload.linkv.LinKvChecker;
import dev.glomers.workload.linkv.LinKvWorkload;
import dev.glomers.workload.listappend.ListAppendWorkload;
import dev.glomers.workload.rwregister.RwRegisterWorkload;
import dev.glomers.workload.set.BroadcastWorkload;
import dev.glomers.workload.set.SetChecker;
import dev.glomers.workload.set.SetStatistics;
import dev.glomers.workload.set.SetWorkload;
import dev.glomers.workload.transaction.TransactionAnomalies;
import dev.glomers.workload.uniqueids.UniqueIdsChecker;
import dev.glomers.workload.uniqueids.UniqueIdsWorkload;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;

/** The registry of all workloads. */
public final class Workloads {
  private static final String NO_SAMPLE_REQUEST = "";

  private static final List<WorkloadType> ALL =
      List.of(
          new WorkloadType(
              "echo",
              EchoWorkload::new,
              EchoChecker.ANOMALIES,
              Set.of(Trait.NO_SHARED_STATE),
              "{\"type\":\"echo\",\"echo\":\"Please echo 1\"}",
              Set.of("echo_ok"),
              Map.of(),
              Results.NONE),
          new WorkloadType(
              "unique-ids",
              unused -> new UniqueIdsWorkload(),
              UniqueIdsChecker.ANOMALIES,
              Set.of(Trait.NO_SHARED_STATE, Trait.REUSES_CLIENTS),
              "{\"type\":\"generate\"}",
              Set.of("generate_ok"),
              // The history has each ID as JSON, and the checker indexes them all.
              Map.of(Retained.OPERATION, 350.0),
              UniqueIdsWorkload::addResults),
          new WorkloadType(
              "broadcast",
              BroadcastWorkload::new,
              SetChecker.ANOMALIES,
              Set.of(Trait.TOPOLOGY, Trait.OWN_LATENCY, Trait.LOSS_IS_A_LATER_PART),
              "{\"type\":\"topology\",\"topology\":{\"n0\":[]}}",
              Set.of("topology_ok"),
              Map.of(Retained.READ_VALUE, 0.03, Retained.FINAL_READ_VALUE, 3.0),
              SetStatistics::addResults),
          new WorkloadType(
              "g-set",
              SetWorkload::new,
              SetChecker.ANOMALIES,
              Set.of(Trait.OWN_LATENCY),
              NO_SAMPLE_REQUEST,
              Set.of("add_ok", "\"value\":\\["),
              Map.of(Retained.READ_VALUE, 0.03, Retained.FINAL_READ_VALUE, 3.0),
              SetStatistics::addResults),
          new WorkloadType(
              "g-counter",
              context -> new CounterWorkload(context, /* growOnly= */ true),
              CounterChecker.ANOMALIES,
              Set.of(),
              "{\"type\":\"add\",\"delta\":1}",
              Set.of("add_ok", "\"value\":-?\\d"),
              Map.of(),
              CounterWorkload::addResults),
          new WorkloadType(
              "pn-counter",
              context -> new CounterWorkload(context, /* growOnly= */ false),
              CounterChecker.ANOMALIES,
              Set.of(),
              NO_SAMPLE_REQUEST,
              Set.of("add_ok", "\"value\":-?\\d"),
              Map.of(),
              CounterWorkload::addResults),
          new WorkloadType(
              "kafka",
              KafkaWorkload::new,
              KafkaAnomalies.ANOMALIES,
              Set.of(Trait.KEY_POOL, Trait.COMMITTED_OFFSETS, Trait.RETRIES_FINAL_OPERATIONS),
              "{\"type\":\"send\",\"key\":\"1\",\"msg\":1}",
              Set.of("send_ok|poll_ok"),
              Map.of(Retained.POLLED_ENTRY, 26.0, Retained.REPLICA, 200.0),
              KafkaWorkload::addResults),
          new WorkloadType(
              "lin-kv",
              LinKvWorkload::new,
              LinKvChecker.ANOMALIES,
              Set.of(Trait.NEEDS_QUORUM, Trait.NEEDS_ROUND_TRIP, Trait.REUSES_CLIENTS),
              NO_SAMPLE_REQUEST,
              Set.of("write_ok|cas_ok"),
              // A whole operation was measured at about 670 bytes, with three nodes.
              Map.of(Retained.OPERATION, 150.0),
              Results.NONE),
          new WorkloadType(
              "txn-rw-register",
              RwRegisterWorkload::new,
              TransactionAnomalies.ANOMALIES,
              Set.of(
                  Trait.TRANSACTIONS,
                  Trait.KEY_POOL,
                  Trait.REUSES_CLIENTS,
                  Trait.VERSIONED_REGISTERS),
              "{\"type\":\"txn\",\"txn\":[[\"w\",1,1],[\"r\",1,null]]}",
              Set.of("\"r\",\\d+,\\d"),
              Map.of(),
              Results.NONE),
          new WorkloadType(
              "txn-list-append",
              ListAppendWorkload::new,
              TransactionAnomalies.ANOMALIES,
              Set.of(Trait.TRANSACTIONS, Trait.KEY_POOL, Trait.REUSES_CLIENTS, Trait.NEEDS_QUORUM),
              NO_SAMPLE_REQUEST,
              Set.of("\"r\",\\d+,\\["),
              Map.of(Retained.LIST_ELEMENT, 3.0),
              Results.NONE));

  private Workloads() {}

  public static List<WorkloadType> all() {
    return ALL;
  }

  /**
   * Returns the workload with a name.
   *
   * @throws NoSuchElementException if no workload has this name
   */
  public static WorkloadType named(String name) {
    return ALL.stream()
        .filter(type -> type.name().equals(name))
        .findFirst()
        .orElseThrow(() -> unknown(name));
  }

  /** Returns the workload of a test. */
  public static WorkloadType of(OfficialTest test) {
    return named(test.workload());
  }

  private static NoSuchElementException unknown(String name) {
    List<String> names = ALL.stream().map(WorkloadType::name).sorted().toList();
    String hint =
        Spelling.closestMatch(name, names)
            .map(suggestion -> "; did you mean " + suggestion + "?")
            .orElse("; the workloads are " + String.join(", ", names));
    return new UnknownWorkloadException(
        new InvalidOptionException("workload", name, "no workload " + name + hint));
  }

  private static final class UnknownWorkloadException extends NoSuchElementException
      implements UserFacing {
    private static final long serialVersionUID = 1L;

    UnknownWorkloadException(InvalidOptionException cause) {
      super(cause.getMessage());
      initCause(cause);
    }
  }
}
