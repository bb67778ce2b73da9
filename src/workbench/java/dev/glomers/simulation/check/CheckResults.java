package dev.glomers.simulation.check;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Latency;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.SkippedCheck;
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
