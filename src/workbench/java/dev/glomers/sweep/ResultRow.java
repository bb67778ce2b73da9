package dev.glomers.sweep;

import dev.glomers.part.Figures;
import dev.glomers.spec.TestCase;

/**
 * The result of one test, as a row of the table of results.
 *
 * @param verdict a short label, such as {@code valid} or {@code over the limit}
 * @param passed whether the verdict counts as a success, which decides its color
 * @param figures the measurements, such as messages per operation and latency
 * @param faults a description of the injected faults and their effects; empty if there were none
 */
public record ResultRow(
    TestCase testCase, String verdict, boolean passed, Figures figures, String faults) {}
