package dev.glomers.simulation.check;

import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.Latency;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.SkippedCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The result of all checks of a run. {@code Run} documents the components. */
public record CheckResults(
    List<Anomaly> anomalies,
    List<SkippedCheck> skippedChecks,
    Map<String, Number> figures,
    Optional<Latency> latency,
    int operationCount,
    double availability,
    MaelstromVerdict maelstrom) {}
