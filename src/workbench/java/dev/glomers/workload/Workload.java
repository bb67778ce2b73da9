package dev.glomers.workload;

import dev.glomers.history.JepsenForm;
import dev.glomers.history.Operation;
import dev.glomers.history.Outcome;
import dev.glomers.protocol.RpcException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Optional;

/**
 * A Maelstrom workload: a generator of client operations, together with the checker for their
 * results. One instance serves one run, and draws all random numbers from its {@link
 * WorkloadContext}. The facts that do not depend on a run are in the workload's {@link
 * dev.glomers.workload.catalog.WorkloadType}.
 *
 * <p>An operation is a record. Most operations send one request, and the record is that request's
 * body. Every operation except a probe implements {@link JepsenForm}.
 *
 * <p>As in Jepsen, operations are run by a fixed number of logical <i>threads</i>, set by the
 * test's {@code concurrency}. Thread <i>i</i> sends its requests to node <i>i</i> modulo the number
 * of nodes. After an operation with the outcome {@link Outcome#INFO}, the thread continues with a
 * new {@link Client} that has a new process number.
 *
 * <p>A run has three phases:
 *
 * <ol>
 *   <li>In the main phase, threads run random operations until the time limit, under faults.
 *   <li>The faults end, the nodes get time to recover, and threads run the <i>final operations</i>,
 *       such as a last read from each node.
 *   <li>Threads run <i>probes</i>: extra operations that Maelstrom's clients do not perform, and
 *       that show whether the nodes still serve every type of request.
 * </ol>
 */
public interface Workload {
  /** Returns how long a client waits for a reply. The default is that of most Maelstrom clients. */
  default Duration timeout() {
    return Duration.ofSeconds(5);
  }

  /**
   * Returns the subset of the idle threads that may run the next operation of the main phase. This
   * method is called just before that operation is drawn, and may draw random numbers itself.
   */
  default BitSet selectThreads(BitSet idleThreads) {
    return idleThreads;
  }

  /**
   * Draws the next operation of the main phase, which the given thread invokes immediately.
   *
   * @param nowNanos the time since the start of the run
   */
  Record nextOperation(int thread, long nowNanos);

  /** Sends a node the requests that precede the first operation, such as {@code topology}. */
  default void setUp(Connection connection) {}

  /** Creates a client that sends its requests over the given connection. */
  Client openClient(Connection connection);

  /**
   * Returns a thread's next final operation, or empty if the thread has no more. Final operations
   * run after the faults have ended for the thread's node and the nodes have had time to recover.
   * An operation that does not implement {@link JepsenForm} counts as a probe even here.
   *
   * @param startedCount the number of final operations that the thread has already started
   */
  default Optional<Record> nextFinalOperation(int thread, int startedCount, long nowNanos) {
    return Optional.empty();
  }

  /**
   * Returns a thread's next probe, or empty if the thread has no more. Probes are extra operations
   * that run after all final operations, must succeed, and do not count in the reported figures.
   *
   * <p>Every type of operation should occur among the probes or the final operations. The default,
   * one more random operation, suits a workload with a single type of operation.
   *
   * @param startedCount the number of probes that the thread has already started
   */
  default Optional<Record> nextProbe(int thread, int startedCount) {
    return startedCount == 0 ? Optional.of(nextOperation(thread, 0)) : Optional.empty();
  }

  /** Returns the number of ordinary operations to which the threads' concurrent probes amount. */
  default int probeLoad(int threadCount) {
    return threadCount;
  }

  /** Makes a thread's probes, from an index on, no larger than the test's own operations. */
  default void shortenProbes(int thread, int firstIndex) {}

  /** Adds the probes that provoke a weakness, which a run otherwise shows only by chance. */
  default void provokeWeaknesses() {}

  /**
   * Returns whether a node may answer a final operation or a probe with any error, as the protocol
   * allows for most requests. The client then retries. Every operation is retried after the errors
   * 11 and 30, which invite a retry.
   */
  default boolean isRetriedAfterAnyError(Record operation) {
    return true;
  }

  /**
   * Returns whether the final operations or the probes expect one node to know another's writes.
   */
  default boolean checksConvergence() {
    return hasFinalOperations();
  }

  /**
   * Returns the mean time between the invocations of two consecutive final operations of a thread.
   * The actual times are uniformly distributed.
   */
  default Duration finalInterval() {
    return Duration.ZERO;
  }

  /**
   * Returns whether the workload has final operations. If it has none, Maelstrom ends its run at
   * the time limit without ending the faults.
   */
  default boolean hasFinalOperations() {
    return false;
  }

  /**
   * Returns the outcome to record for an operation that failed: by default {@link Outcome#FAIL}
   * after a definite error, and otherwise {@link Outcome#INFO}. A workload may record every failed
   * read as {@code FAIL}, because it does not matter whether a read took effect.
   */
  default Outcome outcomeOfFailure(Record operation, RpcException failure) {
    return failure.definite() ? Outcome.FAIL : Outcome.INFO;
  }

  /**
   * Returns whether an operation failed with an error that is a normal result, such as a
   * compare-and-set that found another value. The workload's checker must verify such results.
   */
  default boolean isRegularFailure(Operation operation) {
    return false;
  }

  /**
   * Returns a checker for the history of this workload's run so far. The checker may run on another
   * thread while the run continues, so it must copy any state that the clients go on to modify.
   */
  Checker checker();
}
