package dev.glomers.support.text;

import java.util.List;
import java.util.stream.Stream;

/**
 * The names that Glomers itself declares. They are listed, and not looked up in the class index,
 * because the index of a clone also has a learner's beans and properties, and is slow to read.
 *
 * <p>{@code ShippedReferenceTest} generates the lists. Do not edit them by hand.
 */
public final class Shipped {
  /** The names of the challenges. */
  public static final List<String> CHALLENGES =
      words(
          """
          broadcast counter echo g-set kafka lin-kv list-append textbook-atomic-txn
          textbook-batching textbook-cas-counter textbook-counting-ids textbook-echo
          textbook-flooding textbook-fresh-read-counter textbook-local-broadcast textbook-local-log
          textbook-local-txn textbook-owned-log textbook-read-write-counter textbook-replicated-txn
          textbook-retries textbook-shared-log textbook-unique-ids txn unique-ids
          """);

  /** The properties of the tuning that are durations, without the prefix {@code glomers.}. */
  public static final List<String> DURATIONS =
      words(
          """
          consensus.interval consensus.short-interval drain-timeout gossip.ack-delay
          gossip.catch-up-delay gossip.guard gossip.interval gossip.retry-interval
          gossip.store-delay textbook.batch-delay textbook.retry-delay txn.catch-up-timeout
          """);

  /**
   * The names of the workbench's {@code TestOption} constants. A node ignores their values, but
   * needs the names to warn of a misspelled property.
   */
  public static final List<String> TEST_OPTIONS =
      words(
          """
          assign-every availability burst concurrency consistency-models faults heal jitter
          key-count latency latency-dist max-txn-length max-writes-per-key nemesis nemesis-interval
          new-clients no-wrap-around node-count nodes operations padding rate recovery
          simple-outages stalls startup time-limit topology victims
          """);

  /** All other properties, without the prefix {@code glomers.}. */
  private static final List<String> OTHER_PROPERTIES =
      words(
          """
          challenge consensus.durability consensus.snapshot-bytes data-dir durability
          gossip.acknowledge gossip.durability gossip.topology kafka.max-poll-entries
          kafka.offset-block part.check.advised-faults part.check.advised-latency
          part.check.required-faults part.check.store part.goal.latency-max part.goal.latency-median
          part.goal.msgs-per-op part.goal.worst-lag part.keeps part.limit.latency-max
          part.limit.latency-median part.limit.msgs-per-op part.limit.worst-lag part.textbook
          part.withstands part.workload solution
          """);

  private Shipped() {}

  /** Returns the names of all properties, without the prefix {@code glomers.}. */
  public static Stream<String> properties() {
    return Stream.concat(
        Stream.concat(DURATIONS.stream(), OTHER_PROPERTIES.stream()),
        TEST_OPTIONS.stream().flatMap(name -> Stream.of("part." + name, "part.again." + name)));
  }

  private static List<String> words(String text) {
    return List.of(text.replace('\n', ' ').split(" "));
  }
}
