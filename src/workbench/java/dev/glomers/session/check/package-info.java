/**
 * Carries out {@code glomers check}, which leads a learner through the parts. It keeps four rules:
 *
 * <ol>
 *   <li>A problem with the machine, the toolchain or the simulator is no failure of a node.
 *   <li>Only passes are remembered, and a remembered pass is always marked as such.
 *   <li>A check of named parts gives the answer of a check without any remembered results.
 *   <li>An interrupt cancels whatever is running.
 * </ol>
 *
 * <p>Begin with {@link dev.glomers.session.check.selection.Check}. The classes form three layers:
 *
 * <ul>
 *   <li><b>Which parts run.</b> {@code Check} takes the parts' programs from an {@code Assignment},
 *       and passes them to the {@code BuildPipeline}. {@code RememberedPasses} says which tests are
 *       unnecessary. This layer reaches the machine only through a {@code Builder} and a {@code
 *       PartTester}.
 *   <li><b>How one part is tested.</b> {@code LadderClimb} runs the trials of a {@code Ladder} with
 *       a {@code TrialRunner}, and {@code FailureExplainer} makes a {@code Finding} of a failure.
 *   <li><b>What the user sees.</b> {@code CheckSession} prints a {@code CheckReport}, or starts the
 *       {@code WatchLoop}, which prints a {@code WatchScreen} after each save.
 * </ul>
 */
package dev.glomers.session.check;
