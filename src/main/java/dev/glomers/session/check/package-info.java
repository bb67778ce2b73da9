/**
 * Carries out {@code glomers check}, which leads a learner through the parts. It composes the
 * building, running and explaining of the sessions {@code simulate} and {@code process}.
 *
 * <ul>
 *   <li>{@link dev.glomers.session.check.CheckSession} decides which parts to test; begin there.
 *   <li>{@link dev.glomers.session.check.Workspace} builds a part's program, and reuses the result
 *       of an unchanged one.
 *   <li>{@link dev.glomers.session.check.PartChecker} takes one part's {@link
 *       dev.glomers.session.check.Nodes} up the {@link dev.glomers.session.check.Ladder} of tests.
 *   <li>{@link dev.glomers.session.check.Discovery} works out which program solves which part.
 *   <li>{@link dev.glomers.session.check.WatchLoop} repeats the session after each save.
 * </ul>
 */
package dev.glomers.session.check;
