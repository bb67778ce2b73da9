/**
 * The configuration of each part, and the Maelstrom test that a part must pass. A <em>part</em> is
 * one stage of a Gossip Glomers challenge, such as {@code 3d-broadcast}, and is defined by the file
 * {@code config/application-<part>.properties}. That file names the solution to run, tunes the
 * solution, and gives the options and the performance limits of the official test.
 *
 * <p>Begin reading at {@link dev.glomers.part.Parts}, which finds the parts, and at {@link
 * dev.glomers.part.Part}, which reads one. An {@link dev.glomers.part.OfficialTest} is a workload
 * with a value for each {@link dev.glomers.part.TestOption}. {@link dev.glomers.part.Figures} holds
 * the measurements of a run, or the limits on those measurements.
 *
 * <p>A part is a Quarkus configuration profile. {@code ConfigFiles} reads the files, and {@code
 * Profiles} decides which profiles are active. The resulting sources reach a real node through
 * {@link dev.glomers.startup.PartConfigCustomizer}, and a simulated node through {@code
 * QuarkusConfigBuilder}.
 *
 * <p>Every node process loads its configuration through this package before it can reply to {@code
 * init}. Code on that path avoids the {@link dev.glomers.support.index.ClassIndex} and other slow
 * steps.
 */
package dev.glomers.part;
