package dev.glomers.simulation.workload;

import dev.glomers.protocol.RpcException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Optional;

/**
 * A Maelstrom workload: the requests that clients make and the checks of the answers. One object
 * serves one run; all of its randomness comes from the generator that its {@link Factory} was
 * given.
 *
 * <p>An operation is a record; most are the body of the one request that they make. Threads are
 * Jepsen's: there are {@code concurrency} of them, and thread <i>i</i> talks to node <i>i</i>
 * modulo the number of nodes. A thread whose operation ended {@link Outcome#INFO} continues as a
 * new process, with a new {@link Client}. Each operation except a probe is a {@link JepsenForm}.
 */
public interface Workload {
  /** How long clients wait for a reply: as long as most of Maelstrom's. */
  default Duration timeout() {
    return Duration.ofSeconds(5);
  }

  /** Which of the free threads may carry out the next operation. Called just before it is drawn. */
  default BitSet candidates(BitSet free) {
    return free;
  }

  /** The next operation of a free thread, so long after the start of the run; begins at once. */
  Record next(int thread, long nowNanos);

  /** Sends a node the requests that come before the first operation. */
  default void setUp(Connection connection) {}

  /** A client for a new process. */
  Client open(Connection connection);

  /**
   * The next final operation of a free thread, once the time limit has passed, the faults have
   * ended for its node and the nodes have had time to recover; empty if the thread is done.
   *
   * @param done how many final operations the thread has begun
   */
  default Optional<Record> nextFinal(int thread, int done, long nowNanos) {
    return Optional.empty();
  }

  /**
   * The next probe of a free thread, once all threads have done their final operations. Maelstrom's
   * clients have no probes: these are for our checker alone, and count in no figure. Each kind of
   * operation occurs among the probes or the final operations, and all of them must succeed. Where
   * there is but one kind, it is one more.
   *
   * @param done how many probes the thread has begun
   */
  default Optional<Record> nextProbe(int thread, int done) {
    return done == 0 ? Optional.of(next(thread, 0)) : Optional.empty();
  }

  /** Whether a final operation is a probe. */
  default boolean isProbe(Record operation) {
    return false;
  }

  /** The mean of the times, drawn uniformly, from one final operation of a thread to its next. */
  default Duration finalInterval() {
    return Duration.ZERO;
  }

  /**
   * Whether there are final operations. If not, Maelstrom's part of a run ends at the time limit,
   * with the faults as they are.
   */
  default boolean hasFinal() {
    return false;
  }

  /**
   * The outcome that the history records for a failed operation. For an idempotent one, such as a
   * read, it does not matter whether it happened: it is a {@link Outcome#FAIL} at worst.
   */
  default Outcome failed(Record operation, RpcException failure) {
    return failure.definite() ? Outcome.FAIL : Outcome.INFO;
  }

  /**
   * Whether a client goes on after an operation of unknown outcome. If not, Jepsen closes it when
   * its thread's next operation begins, and a node must not answer it any more.
   */
  default boolean reusesClients() {
    return false;
  }

  /**
   * Whether a correct node must exchange messages with another server before it can answer an
   * operation, as linearizability requires.
   */
  default boolean needsRoundTrip() {
    return false;
  }

  /**
   * Whether an operation failed with an error that is a regular result, such as a compare-and-set
   * that found another value. The workload's checker must verify such results.
   */
  default boolean isRegularFailure(Operation operation) {
    return false;
  }

  Checker checker();

  interface Factory {
    Workload create(Setting setting);
  }
}
