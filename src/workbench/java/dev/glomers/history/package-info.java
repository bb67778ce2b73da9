/**
 * The types in which a run reports what its clients did and what was wrong with the replies. The
 * workloads and their checkers are in the package {@code workload}.
 *
 * <p>A {@link dev.glomers.history.History} lists each {@link dev.glomers.history.Operation} with
 * its {@code Outcome}; {@code OperationText} and {@code JepsenForm} write an operation for people
 * and for Jepsen's tools. An {@link dev.glomers.history.Anomaly} is a violation with its {@code
 * Evidence}. {@code SkippedCheck}, {@code Latency} and {@code MaelstromVerdict} are the other
 * results of the checks.
 */
package dev.glomers.history;
