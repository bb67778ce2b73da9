/**
 * Carries out {@code glomers check}, which leads a learner through the parts. It keeps four rules:
 *
 * <ol>
 *   <li>A problem with the machine, the toolchain or the simulator is no failure of a node.
 *   <li>Only passes are remembered, and a remembered pass is always marked as such.
 *   <li>A remembered pass or a guessed program never changes the answer of a check. The one
 *       exception is {@code Check.isSuperseded}: a plain check keeps the pass of a part whose
 *       program the learner is now changing for the next part.
 *   <li>An interrupt cancels whatever is running.
 * </ol>
 *
 * <p>{@link dev.glomers.check.CheckSession} connects four layers. Each layer is a package that
 * depends only on those below it:
 *
 * <ul>
 *   <li>{@code report} shows the results, once or after each save;
 *   <li>{@code selection} decides which parts to check, and builds their programs;
 *   <li>{@code guess} finds the programs that the user has not named;
 *   <li>{@code ladder} runs the tests of one part.
 * </ul>
 *
 * <p>Begin with {@link dev.glomers.check.selection.Check}.
 */
package dev.glomers.check;
