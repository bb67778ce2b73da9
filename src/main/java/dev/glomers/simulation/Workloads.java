package dev.glomers.simulation;

import static java.util.Map.entry;

import dev.glomers.support.text.Spelling;
import dev.glomers.workload.Workload;
import dev.glomers.workload.counter.CounterWorkload;
import dev.glomers.workload.echo.EchoWorkload;
import dev.glomers.workload.kafka.KafkaWorkload;
import dev.glomers.workload.linkv.LinKvWorkload;
import dev.glomers.workload.listappend.ListAppendWorkload;
import dev.glomers.workload.rwregister.RwRegisterWorkload;
import dev.glomers.workload.set.BroadcastWorkload;
import dev.glomers.workload.set.SetWorkload;
import dev.glomers.workload.uniqueids.UniqueIdsWorkload;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeSet;

/** The registry of all workloads, under the names that {@code maelstrom test -w} accepts. */
final class Workloads {
  private static final Map<String, Workload.Factory> BY_NAME =
      Map.ofEntries(
          entry("broadcast", BroadcastWorkload::new),
          entry("echo", EchoWorkload::new),
          entry("kafka", KafkaWorkload::new),
          entry("lin-kv", LinKvWorkload::new),
          entry("g-set", SetWorkload::new),
          entry("g-counter", setting -> new CounterWorkload(setting, true)),
          entry("pn-counter", setting -> new CounterWorkload(setting, false)),
          entry("txn-rw-register", RwRegisterWorkload::new),
          entry("txn-list-append", ListAppendWorkload::new),
          entry("unique-ids", setting -> new UniqueIdsWorkload()));

  private Workloads() {}

  /**
   * Returns the factory of the named workload.
   *
   * @throws NoSuchElementException if no workload has this name
   */
  static Workload.Factory named(String name) {
    Workload.Factory factory = BY_NAME.get(name);
    if (factory == null) {
      Set<String> names = new TreeSet<>(BY_NAME.keySet());
      String hint =
          Spelling.closestMatch(name, names)
              .map(suggestion -> "; did you mean " + suggestion + "?")
              .orElse("; the workloads are " + String.join(", ", names));
      throw new NoSuchElementException("glomers.part.workload: no workload " + name + hint);
    }
    return factory;
  }
}
