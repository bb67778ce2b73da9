/**
 * Says what a part is. A <em>part</em> is one stage of a Gossip Glomers challenge, such as {@code
 * 3d-broadcast}. Its file, {@code config/application-<part>.properties}, names the solution to run,
 * and gives the options and the performance limits of the official test. The tuning of all parts is
 * in {@code config/application.properties}.
 *
 * <p>The classes in {@code src/main} configure a node. Begin at {@link PartSources}, which finds a
 * part by its name and lists its files. {@code PartProfiles} holds the rules by which a Quarkus
 * profile counts as a part. A {@link Solution} selects the challenge, and {@code
 * SolutionInterceptor} puts that choice into the configuration. {@link PartProperties} and {@link
 * PartConfig} declare the properties of a part's file, so that a node can warn of a misspelled
 * name.
 *
 * <p>The classes in {@code src/workbench} say how a part is tested. Begin at {@code Part}, which
 * the catalog {@code Parts} creates. A test is a workload with a value for each {@code TestOption},
 * and {@code Figures} limit the measurements of its runs. {@code TestProperties} reads both from
 * the properties under {@code glomers.part}. {@code CurrentPart} tells static code which part its
 * thread is simulating.
 *
 * <p>The record {@code OfficialTest} holds the parameters of <em>every</em> test, also of a
 * modified or shrunk test. It keeps its name because users' programs import it. In prose, an
 * "official test" is always a test that a part's file prescribes.
 */
package dev.glomers.part;
