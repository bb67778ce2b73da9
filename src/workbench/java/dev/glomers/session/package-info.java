/**
 * Carries out the commands. A <em>session</em> takes a {@link dev.glomers.spec.TestSpec}, runs it,
 * explains its failures, and prints the results. Sessions know nothing of picocli, so one command
 * can compose several of them. Each has a subpackage:
 *
 * <ul>
 *   <li>{@code nodes} builds the code under test, for all the sessions below;
 *   <li>{@code simulate} runs tests in the simulator; begin reading there;
 *   <li>{@code process} runs tests as real processes;
 *   <li>{@code project} and {@code course} read a learner's settings and tasks;
 *   <li>{@code watch} serves simulated runs to the visualizer;
 *   <li>{@code maelstrom} runs the official tests on the real Maelstrom;
 *   <li>{@code merge} combines the results that other sessions have printed as JSON.
 * </ul>
 *
 * <p>The sessions {@code simulate} and {@code process} take the same four steps:
 *
 * <ol>
 *   <li><b>Plan.</b> The spec selects parts, and each part yields one or more {@linkplain
 *       dev.glomers.spec.TestCase test cases}.
 *   <li><b>Run.</b> The runs of one test case are added up in a {@link dev.glomers.sweep.Sweep}.
 *   <li><b>Report.</b> A table, or a line of JSON for each run, goes to stdout.
 *   <li><b>Explain.</b> One failed run of each sweep is shrunk and explained on stdout.
 * </ol>
 *
 * <p>Stderr carries only what a pipe should not receive: a {@link dev.glomers.support.text.Notice},
 * the {@link dev.glomers.output.terminal.Progress} of a slow step, and the output of compilers and
 * nodes.
 *
 * <p>This package holds what simulated and real runs share. {@link
 * dev.glomers.session.WorkloadDetector} finds out which workloads a user's program implements, by
 * running short tests in a {@link dev.glomers.session.TestPool}. {@link
 * dev.glomers.session.RunProgress} estimates how far a run has come. {@link
 * dev.glomers.session.NodeLauncher} writes the command line with which a tester starts a node of a
 * part.
 */
package dev.glomers.session;
