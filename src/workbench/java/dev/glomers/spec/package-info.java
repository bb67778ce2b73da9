/**
 * Says what to test. Begin with {@link dev.glomers.spec.TestSpec}, which holds a whole test as one
 * value: the part, the solution or {@linkplain dev.glomers.spec.UserProgram program}, the options,
 * the properties, the modes and the seed.
 *
 * <p>A test has three written forms, and each form has one class that both reads and writes it:
 *
 * <ul>
 *   <li>{@link dev.glomers.spec.ReplayCommand}, the shell command that the output suggests and that
 *       sweep lines store;
 *   <li>{@link dev.glomers.spec.SavedFailure}, the JSON file of {@code --replay};
 *   <li>{@code output.page.RunAddress}, the fragment of a link to the visualizer.
 * </ul>
 *
 * <p>Users keep all three forms, so every later version must be able to read them.
 *
 * <p>A spec becomes runnable in two steps. {@link dev.glomers.spec.PartSelector} finds the parts
 * that the spec names, and applies the spec's <em>properties</em> to them. {@link
 * dev.glomers.spec.TestCase} then applies the spec's <em>options</em> to each official test of such
 * a part. The session that runs the test cases obeys the spec's <em>modes</em>.
 *
 * <p>The simulator in the browser uses {@code TestSpec} too, so that class must stay within TeaVM's
 * subset of the JDK.
 */
package dev.glomers.spec;
