/**
 * The textbook solutions, which solve the challenges step by step, in the way that the challenges
 * intend. Read these first, together with the walkthroughs in {@code src/docs/course}.
 *
 * <p>Each step is one self-contained class. The steps of a challenge repeat its message records on
 * purpose, so that you can read or copy a single file. A class comment states what the step
 * guarantees and where it is weak, and links to the step that fixes the weakness.
 *
 * <ol>
 *   <li>{@link dev.glomers.challenge.textbook.Echo}
 *   <li>{@link dev.glomers.challenge.textbook.CountingIds}
 *   <li>{@link dev.glomers.challenge.textbook.LocalBroadcast}
 *   <li>{@link dev.glomers.challenge.textbook.ReadWriteCounter}
 *   <li>{@link dev.glomers.challenge.textbook.LocalLog}
 *   <li>{@link dev.glomers.challenge.textbook.LocalTxn}
 * </ol>
 *
 * <p>The list above names the first step of each challenge. The option {@code --solution textbook}
 * selects the step that solves a part, and {@code --solution textbook-flooding} selects one step by
 * its name.
 */
package dev.glomers.challenge.textbook;
