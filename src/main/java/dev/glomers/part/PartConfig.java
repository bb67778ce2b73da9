package dev.glomers.part;

import dev.glomers.config.required.NeverDeferred;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The properties under {@code glomers.part}, which say how a part is tested and judged.
 *
 * <p>The options of the official test, such as {@code glomers.part.rate}, have the same prefix but
 * are read separately. If a part has a second official test, the options in which that test differs
 * from the first have the prefix {@code glomers.part.again}.
 */
@ConfigMapping(prefix = PartConfig.PREFIX)
public interface PartConfig extends NeverDeferred {
  String PREFIX = "glomers.part";

  /** The full name of the property {@link #workload}. */
  String WORKLOAD = PREFIX + ".workload";

  /**
   * The name of the Maelstrom workload that tests the part, such as {@code broadcast}. A part
   * without a workload runs only as a node and in a {@code TestCluster}.
   */
  Optional<String> workload();

  /** The name of the challenge that {@code --solution textbook} selects for this part. */
  Optional<String> textbook();

  /**
   * The faults that the part's tuned solution tolerates. For Glomers' own tuned solutions, the
   * default also has {@code kill}.
   *
   * <p>{@code glomers simulate --swarm} injects a random subset of these faults in each run, even
   * if {@code --solution} selects another solution. The default has {@code kill} only with the
   * durability and the acknowledgement level that a solution ships with.
   */
  @WithDefault(
      "partition,one-way,loss,duplication,reordering,latency,clock,pause,slow-services,service-loss,"
          + "${crash-faults.${crash-faults.key:}:}")
  List<String> withstands();

  /**
   * The consistency models that the solution guarantees although the official test requires only a
   * weaker model.
   *
   * <p>The simulator checks these models in addition to the official one, unless {@code --solution}
   * selects another solution.
   */
  Optional<List<String>> keeps();

  /** The performance limits of the official challenge. A run that reaches a limit fails. */
  Bounds limit();

  /**
   * The performance goals that this project sets for its own solution, beyond the official limits.
   * They do not apply if {@code --solution} selects another solution.
   */
  Bounds goal();

  /** The demands beyond the official test, which only {@code glomers check} looks at. */
  Check check();

  /** The settings of {@code glomers check} for one part. */
  interface Check {
    /**
     * The faults under which the part's statement requires correctness, although its official test
     * has none.
     *
     * <p>{@code glomers check} repeats the official test with these faults and without the limits.
     */
    Optional<List<String>> requiredFaults();

    /**
     * The faults that the statement does not mention, and under which a failure is a weakness in
     * {@code glomers check}.
     */
    Optional<List<String>> advisedFaults();

    /**
     * The store that the statement asks the nodes to use. {@code glomers check} says so if they do
     * not.
     */
    Optional<String> store();

    /**
     * The time within which the statement wants a value to reach every node, although its official
     * test has no such limit. A slower value is a weakness in {@code glomers check}.
     */
    Optional<Duration> advisedLatency();
  }

  /** Upper bounds on the measurements of a run. An absent value means that there is no bound. */
  interface Bounds {
    /**
     * The bound on the number of messages between nodes, and to and from services, per client
     * operation.
     */
    OptionalDouble msgsPerOp();

    /** The bound on the median latency. */
    Optional<Duration> latencyMedian();

    /** The bound on the maximum latency. */
    Optional<Duration> latencyMax();

    /** The bound on the time for which an acknowledged write may stay invisible to readers. */
    Optional<Duration> worstLag();
  }
}
