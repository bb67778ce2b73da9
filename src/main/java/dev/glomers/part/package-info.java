/**
 * Says what a part is. A <em>part</em> is one stage of a Gossip Glomers challenge, such as {@code
 * 3d-broadcast}. Its file, {@code config/application-<part>.properties}, names the solution to run,
 * tunes that solution, and gives the options and the performance limits of the official test.
 *
 * <p>Begin at {@link dev.glomers.part.Part}. {@link dev.glomers.part.Parts} finds a part by its
 * name, and {@code PartProfiles} holds the rules by which a Quarkus profile counts as a part. The
 * package {@link dev.glomers.config} reads the files, and {@link dev.glomers.part.PartConfig} and
 * {@link dev.glomers.part.PartProperties} give their properties a meaning.
 *
 * <p>The other classes are the things that a part has:
 *
 * <ul>
 *   <li>a {@link dev.glomers.part.Solution}, which selects the challenge that its nodes run;
 *   <li>an {@link dev.glomers.part.OfficialTest}, which is a workload with a value for each {@link
 *       dev.glomers.part.TestOption};
 *   <li>{@link dev.glomers.part.Figures}, which limit the measurements of a run.
 * </ul>
 *
 * <p>{@link dev.glomers.part.CurrentPart} tells static code which part its thread is simulating.
 */
package dev.glomers.part;
