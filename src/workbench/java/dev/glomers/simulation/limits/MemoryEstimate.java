package dev.glomers.simulation.limits;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.workload.catalog.Retained;
import dev.glomers.workload.catalog.Trait;
import dev.glomers.workload.catalog.WorkloadType;
import dev.glomers.workload.catalog.Workloads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An estimate of the Java heap that one run needs, as a sum of costs. Each cost is a number of
 * things that stay in memory, times the bytes that one of them takes.
 *
 * <p>The bytes are measured as the peak of live memory in a run that makes one cost large, and are
 * rounded up. {@code SizeLimitsIT} checks them, by running the largest tests that they allow in a
 * small heap.
 */
public final class MemoryEstimate {
  /** The heap that the tester needs for the smallest run. */
  private static final double BASE_BYTES = 24e6;

  /** The garbage collector needs free space in proportion to the live objects. */
  private static final double COLLECTOR_HEADROOM = 1.25;

  private static final String NODES = "--node-count";
  private static final String CLIENTS = "--concurrency";
  private static final String OPERATIONS = "--rate or --time-limit";

  /**
   * One term of the estimate.
   *
   * @param options the command-line options that make this cost smaller
   */
  private record Cost(String options, double bytes) {}

  private final List<Cost> costs = new ArrayList<>();
  private final WorkloadType workload;
  private final double nodes;
  private final double operations;

  /** The number of reads and writes in all operations. Only a transaction has more than one. */
  private final double steps;

  private MemoryEstimate(OfficialTest test) {
    workload = Workloads.of(test);
    nodes = test.nodeCount();
    operations = test.rate() * test.timeLimit();
    steps = operations * (workload.has(Trait.TRANSACTIONS) ? (1.0 + test.maxTxnLength()) / 2 : 1);
  }

  /** Estimates a run whose nodes are processes or WebAssembly guests, and so use no Java heap. */
  public static MemoryEstimate ofTester(OfficialTest test) {
    MemoryEstimate estimate = new MemoryEstimate(test);
    estimate.addClientsAndHistory(test);
    return estimate;
  }

  /**
   * Estimates a run whose nodes are Java objects. The estimate assumes that the nodes need as much
   * memory as this project's tuned solution for the part.
   */
  public static MemoryEstimate ofTesterAndNodes(Part part, OfficialTest test) {
    MemoryEstimate estimate = ofTester(test);
    estimate.addNodes(part);
    return estimate;
  }

  private void addClientsAndHistory(OfficialTest test) {
    double clients = test.clients();
    // The init message of each node lists all nodes.
    add(NODES, nodes * nodes, 40);
    if (workload.has(Trait.TOPOLOGY) && test.topology().equals("total")) {
      // The topology message of each node lists all nodes as the neighbors of every node.
      add(NODES, nodes * nodes * nodes, 15);
    }
    add(CLIENTS, clients, 1_500);
    add(OPERATIONS, operations, 400);
    // Each fault is on for one interval and off for the next, and may affect every node.
    double faults = test.nemesis().size() * (test.timeLimit() / (2 * test.nemesisInterval()));
    // The timers of a killed Java node keep its state in memory until they are due.
    double recentKills =
        test.nemesis().contains("kill") ? faults * Math.min(1, 60.0 / test.timeLimit()) : 0;
    add("--time-limit, raise --nemesis-interval", faults * nodes, 500);
    add("--node-count, raise --nemesis-interval", recentKills * nodes, 1_500);
    if (workload.has(Trait.TRANSACTIONS)) {
      add("--max-txn-length, " + OPERATIONS, steps, 160);
    }
    add(OPERATIONS, operations, bytesOf(Retained.OPERATION));
    add(OPERATIONS, operations * operations, bytesOf(Retained.READ_VALUE));
    add(CLIENTS, clients * operations, bytesOf(Retained.FINAL_READ_VALUE));
    add(CLIENTS + " or --time-limit", clients * operations, bytesOf(Retained.POLLED_ENTRY));
    double listLength = Math.min(steps, test.maxWritesPerKey());
    add("--max-writes-per-key", steps * listLength, bytesOf(Retained.LIST_ELEMENT));
  }

  private double bytesOf(Retained thing) {
    return workload.retainedBytes().getOrDefault(thing, 0.0);
  }

  private void addNodes(Part part) {
    if (workload.has(Trait.NO_SHARED_STATE)) {
      return;
    }
    // Each node tracks its peers, and has a replica of all data.
    add(NODES, nodes * nodes, 600);
    double replicaBytes = workload.retainedBytes().getOrDefault(Retained.REPLICA, 80.0);
    add(NODES + ", " + OPERATIONS, nodes * steps, replicaBytes);
    if (part.property("glomers.gossip.topology", String.class, "star").equals("mesh")) {
      // Each node of a mesh tracks, for each peer, how much the peer has of each node's data.
      add(NODES, nodes * nodes * nodes, 70);
    }
  }

  private void add(String options, double count, double bytesEach) {
    costs.add(new Cost(options, count * bytesEach));
  }

  /** Returns the size of the heap that the run needs. */
  public double bytes() {
    return BASE_BYTES + COLLECTOR_HEADROOM * costs.stream().mapToDouble(Cost::bytes).sum();
  }

  /** Names the command-line options that make the greatest cost smaller. */
  String costliestOptions() {
    return costs.stream().max(Comparator.comparingDouble(Cost::bytes)).orElseThrow().options();
  }
}
