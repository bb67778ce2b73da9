package dev.glomers.workload.catalog;

import dev.glomers.support.error.UserFacing;
import dev.glomers.support.text.Spelling;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.Workload;
import dev.glomers.workload.WorkloadContext;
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
import dev.glomers.workload.set.SetWorkload;
import dev.glomers.workload.transaction.TransactionAnomalies;
import dev.glomers.workload.uniqueids.UniqueIdsChecker;
import dev.glomers.workload.uniqueids.UniqueIdsWorkload;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;

/** The registry of all workloads. */
public final class Workloads {
  /**
   * A registered workload.
   *
   * @param name the name that {@code maelstrom test -w} accepts
   * @param factory creates a fresh workload for each run
   * @param anomalies the kinds of anomalies that the workload's checker reports
   */
  public record Entry(
      String name, Function<WorkloadContext, Workload> factory, AnomalyCatalog anomalies) {}

  private static final List<Entry> ALL =
      List.of(
          new Entry("echo", EchoWorkload::new, EchoChecker.ANOMALIES),
          new Entry("unique-ids", unused -> new UniqueIdsWorkload(), UniqueIdsChecker.ANOMALIES),
          new Entry("broadcast", BroadcastWorkload::new, SetChecker.ANOMALIES),
          new Entry("g-set", SetWorkload::new, SetChecker.ANOMALIES),
          new Entry(
              "g-counter",
              context -> new CounterWorkload(context, /* growOnly= */ true),
              CounterChecker.ANOMALIES),
          new Entry(
              "pn-counter",
              context -> new CounterWorkload(context, /* growOnly= */ false),
              CounterChecker.ANOMALIES),
          new Entry("kafka", KafkaWorkload::new, KafkaAnomalies.ANOMALIES),
          new Entry("lin-kv", LinKvWorkload::new, LinKvChecker.ANOMALIES),
          new Entry("txn-rw-register", RwRegisterWorkload::new, TransactionAnomalies.ANOMALIES),
          new Entry("txn-list-append", ListAppendWorkload::new, TransactionAnomalies.ANOMALIES));

  private Workloads() {}

  public static List<Entry> all() {
    return ALL;
  }

  /**
   * Returns the workload with a name.
   *
   * @throws NoSuchElementException if no workload has this name
   */
  public static Entry named(String name) {
    return ALL.stream()
        .filter(entry -> entry.name().equals(name))
        .findFirst()
        .orElseThrow(() -> unknown(name));
  }

  private static NoSuchElementException unknown(String name) {
    List<String> names = ALL.stream().map(Entry::name).sorted().toList();
    String hint =
        Spelling.closestMatch(name, names)
            .map(suggestion -> "; did you mean " + suggestion + "?")
            .orElse("; the workloads are " + String.join(", ", names));
    return new UnknownWorkloadException("glomers.part.workload: no workload " + name + hint);
  }

  private static final class UnknownWorkloadException extends NoSuchElementException
      implements UserFacing {
    private static final long serialVersionUID = 1L;

    UnknownWorkloadException(String message) {
      super(message);
    }
  }
}
