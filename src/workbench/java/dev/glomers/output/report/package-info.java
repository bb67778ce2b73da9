/**
 * Prints reports for people: the results of tests, and the {@linkplain
 * dev.glomers.output.report.ConfigReport configuration of a part}.
 *
 * <p>Begin with {@link dev.glomers.output.report.SweepReport}, through which {@code simulate},
 * {@code test} and {@code merge} all report. It prints a {@link
 * dev.glomers.output.report.ResultTable} and the {@link dev.glomers.output.report.SweepNotes} below
 * it. A {@link dev.glomers.output.report.FailureReport} follows for each test that did not pass,
 * and {@link dev.glomers.output.report.ExplanationPrinter} lays out the explanation in it.
 */
package dev.glomers.output.report;
