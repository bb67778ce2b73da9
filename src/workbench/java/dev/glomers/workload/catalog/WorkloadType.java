package dev.glomers.workload.catalog;

import dev.glomers.history.History;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.Workload;
import dev.glomers.workload.WorkloadContext;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The facts about a workload that do not depend on a run. Code outside the package {@code workload}
 * asks for these facts, and never tests the workload's name.
 *
 * @param name the name that {@code maelstrom test -w} accepts
 * @param factory creates a fresh workload for each run
 * @param anomalies the kinds of anomalies that the workload's checker reports
 * @param sampleRequest the body of a request that no other challenge has, or an empty text if the
 *     workload belongs to no challenge
 * @param replyPatterns regular expressions that identify a program that implements the workload.
 *     Each must occur in at least one reply to a client, ignoring spaces. Several workloads share
 *     the request types {@code read}, {@code add} or {@code txn}, so their patterns also match the
 *     type of a value.
 * @param retainedBytes the measured bytes of heap for each thing that a run retains
 */
public record WorkloadType(
    String name,
    Function<WorkloadContext, Workload> factory,
    AnomalyCatalog anomalies,
    Set<Trait> traits,
    String sampleRequest,
    Set<String> replyPatterns,
    Map<Retained, Double> retainedBytes,
    Results results) {
  /** The entries that Maelstrom's checker for the workload adds to {@code results.edn}. */
  public interface Results {
    Results NONE = (results, history, figures) -> {};

    /** Adds the entries of a finished run, in Maelstrom's order. */
    void addTo(Map<String, Object> results, History history, Map<String, Number> figures);
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }
}
