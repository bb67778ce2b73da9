/**
 * Says what a part is. A <em>part</em> is one stage of a Gossip Glomers challenge, such as {@code
 * 3d-broadcast}. Its file, {@code config/application-<part>.properties}, names the solution to run,
 * and gives the options and the performance limits of the official test. The tuning of all parts is
 * in {@code config/application.properties}.
 *
 * <p>Begin at {@link dev.glomers.part.Part}. The other classes answer three questions.
 *
 * <ul>
 *   <li><b>Which parts exist?</b> {@link dev.glomers.part.Parts} finds a part by its name, and
 *       {@code PartProfiles} holds the rules by which a Quarkus profile counts as a part. {@link
 *       dev.glomers.part.CurrentPart} tells static code which part its thread is simulating.
 *   <li><b>What do a part's nodes run?</b> A {@link dev.glomers.part.Solution} selects the
 *       challenge, and {@code SolutionInterceptor} puts that choice into the configuration.
 *   <li><b>How is a part tested?</b> A test is a workload with a value for each {@link
 *       dev.glomers.part.TestOption}, and {@link dev.glomers.part.Figures} limit the measurements
 *       of its runs. {@link dev.glomers.part.PartProperties} reads both from the properties under
 *       {@code glomers.part}, which {@link dev.glomers.part.PartConfig} describes.
 * </ul>
 *
 * <p>The record {@link dev.glomers.part.OfficialTest} holds the parameters of <em>every</em> test,
 * also of a modified or shrunk test. It keeps its name because users' programs import it. In prose,
 * an "official test" is always a test that a part's file prescribes.
 */
package dev.glomers.part;
