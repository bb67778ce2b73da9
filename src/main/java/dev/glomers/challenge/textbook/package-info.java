/**
 * The textbook solutions, which solve the challenges step by step, in the way that the challenges
 * intend. Read these first, together with the walkthroughs in {@code src/docs/course}.
 *
 * <p>Each step is one self-contained class. The steps of a challenge repeat its message records on
 * purpose, so that you can read or copy a single file. A class comment states what the step
 * guarantees and where it is weak, and links to the step that fixes the weakness.
 *
 * <p>The project's {@code README.md} names the class that solves each part. Three further classes
 * are first attempts, which are wrong on purpose: {@link
 * dev.glomers.challenge.textbook.CountingIds}, {@link
 * dev.glomers.challenge.textbook.ReadWriteCounter} and {@link
 * dev.glomers.challenge.textbook.CasCounter}.
 *
 * <p>The option {@code --solution textbook} selects the step that solves a part, and {@code
 * --solution textbook-flooding} selects one step by its name.
 */
package dev.glomers.challenge.textbook;
